// The parts of the course that open in Write your own. The course page lists them and its search finds them.
// They are described here so that neither has to load the programs.

export const PROGRAMS_CHAPTER = {
  key: "write-your-own",
  title: "Write your own",
  about: "Implement Raft in JavaScript, and step through two more protocols next to their code.",
  reading:
    "Raft paper (extended version), Figure 2; Viewstamped Replication Revisited, §4; Practical Byzantine Fault Tolerance, §4",
};

/** `part` is the entry's address within write.html, and `note` appears where a lesson shows its length. */
export const PROGRAM_ENTRIES = [
  {
    part: "workshop/elect",
    name: "Workshop: write Raft from an empty file",
    note: "5 stages",
    summary: "Implement leader election and log replication, then survive crashes, partitions and retries.",
    keywords: ["workshop", "implement Raft", "write your own", "JavaScript", "code", "lab", "exercise"],
  },
  {
    part: "lesson/viewstamped-view-change",
    name: "A view change in Viewstamped Replication",
    note: "with code",
    summary: "The servers take turns as primary, and a view change carries the log over to the next one.",
    keywords: ["Viewstamped Replication", "VR", "VSR", "view change", "primary"],
  },
  {
    part: "lesson/pbft-lying-primary",
    name: "PBFT survives a lying primary",
    note: "with code",
    summary: "The primary tells the backups different things, and the honest servers still don't diverge.",
    keywords: ["PBFT", "BFT", "Byzantine fault tolerance", "equivocation", "malicious"],
  },
  {
    part: "lesson/pbft-three-servers",
    name: "Why PBFT needs 3f + 1 servers",
    note: "with code",
    summary: "Three servers tolerate one crash, but it takes four to tolerate a server that lies.",
    keywords: ["PBFT", "BFT", "Byzantine fault tolerance", "3f+1"],
  },
];
