//! Tests of `consensus assign` and `consensus grade` with class lists.

use crate::consensus::{run, run_on};

const PUZZLE: &str = "make-two-leaders-at-once";
const GAME: &str = "https://playground.example/#build-paxos-3=2.3.2.1.3.1.2.1.3.2";

/// Returns the output's lines without their padding.
fn rows(out: &str) -> Vec<String> {
    out.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn a_name_and_a_link_are_found_in_any_kind_of_list() {
    let (start, end) = GAME.split_at(GAME.len() - 8);
    for list in [
        format!("Di Ng {GAME}"),
        format!("Di Ng,{GAME}."),
        format!("\u{feff}\"Di Ng\";\"{GAME}\";\r\n"),
        format!("Di Ng\t{GAME}\t3"),
        format!("{GAME},Di Ng"),
        format!("- Di Ng: <{GAME}>"),
        format!("> Di Ng {start}\n> {end}"),
        format!("Di Ng [my game]({GAME})"),
        format!("Di Ng,=HYPERLINK(\"{GAME}\")"),
        format!("Name   Link\nDi Ng  {GAME}"),
        format!("name,link\nDi Ng,{GAME}\n,\n"),
        format!("sep=;\nLab 2;;\n\nLink;Name\n\" {GAME} \";Di Ng"),
        format!("Timestamp,Last name,First name,Your game\n\"1/2/2027, 10:00\",Ng,Di,\"Done!\n{GAME}\""),
        format!("| Student | Link |\n| --- | --- |\n| Di Ng | {GAME} |"),
    ] {
        let (code, out, err) = run_on(&["grade", "build-paxos", "-"], &list);
        let expected = vec!["✓ Di Ng 10 of 10 rules, 0 wrong cards".to_owned()];
        assert_eq!((code, rows(&out)), (0, expected), "{list}\n{err}");
    }
}

#[test]
fn a_row_that_cannot_be_graded_says_why() {
    let list = "name,link\nAnn,\nBob,#build-paxos-99=2.\nCy,#build-paxos-3=dare\n";
    let (code, out, _) = run_on(&["grade", "build-paxos", "-"], list);
    let rows = rows(&out);
    assert_eq!((code, rows[0].as_str()), (1, "✗ Ann no link"));
    assert!(rows[1].starts_with("✗ Bob this link was made by a newer version"), "{out}");
    assert_eq!(rows[2], "✗ Cy this link only starts the game and holds no progress");
}

#[test]
fn a_puzzle_is_found_by_the_address_of_its_page() {
    let assign = |puzzle: &str| run_on(&["assign", puzzle, "-", "--secret", "owl"], "Ann\n");
    let expected = assign(PUZZLE);
    assert_eq!(expected.0, 0);

    assert_eq!(assign(&format!("https://example.org/lessons/{PUZZLE}.html")), expected);
}

#[test]
fn assign_refuses_a_phrase_that_the_shell_has_split() {
    let assign = |words: &[&str]| run_on(&[&["assign", PUZZLE], words].concat(), "Ann\n");
    for (line, cause) in [
        ("Ann --secret 'amber owl 41'", "the secret “'amber” has an unmatched quote"),
        ("- --secret “amber owl”", "the secret ““amber” has an unmatched quote"),
        ("Ann --secret amber owl 41", "“owl” could be a student or the rest of the secret"),
        ("--secret=amber owl -", "“owl” could be a student or the rest of the secret"),
        ("'Ann Lee' --secret owl", "the student “'Ann” has an unmatched quote"),
        ("- --column Student ID --secret owl", "“ID” was given as a student along with the class list"),
    ] {
        let (code, out, err) = assign(&line.split(' ').collect::<Vec<_>>());
        assert!(code == 2 && out.is_empty() && err.starts_with(cause), "{line}: {out}{err}");
    }

    for secret in ["O'Brien", "'O'Brien'", "students'", "'tis the season"] {
        assert_eq!(assign(&["Ann", "--secret", secret]).0, 0, "{secret}");
    }
    assert_eq!(assign(&["--secret", "amber owl", "Ann"]).0, 0);
}

#[test]
fn assign_takes_a_quoted_name_along_with_a_list() {
    let assign =
        |words: &[&str], list| run_on(&[&["assign", PUZZLE, "--secret", "amber owl"], words].concat(), list);
    let both = assign(&["-", "Eve Fox"], "Ann\n");
    assert_eq!((both.0, &both), (0, &assign(&["-"], "Ann\nEve Fox\n")));
    assert_eq!(assign(&["-", "Eve", "Fox"], "Ann\n").0, 2);
}

#[test]
fn grade_still_uses_half_a_secret_and_warns_about_it() {
    let (code, out, err) = run(&["grade", PUZZLE, "--secret", "'amber", GAME]);
    assert!(code == 1 && out.starts_with('✗'), "{out}{err}");
    assert!(err.starts_with("warning: the secret “'amber” has an unmatched quote"), "{err}");
}

#[test]
fn a_column_without_a_class_list_gets_a_warning() {
    let (code, out, _) = run(&["assign", PUZZLE, "Ann", "--secret", "owl"]);
    let warning = "warning: --column has no effect without a class list\n".to_owned();
    assert_eq!(run(&["assign", PUZZLE, "Ann", "--secret", "owl", "--column", "ID"]), (code, out, warning));
}

/// Returns the link and the solution for each student.
fn assigned(list: &str, flags: &[&str]) -> Vec<(String, String)> {
    let arguments = [&["assign", PUZZLE, "-", "--secret", "owl", "--solutions"], flags].concat();
    let (code, out, err) = run_on(&arguments, list);
    assert!(
        code == 0 && out.trim_start_matches('\u{feff}').starts_with("name,link,solution\n"),
        "{out}{err}"
    );
    let links = |line: &str| {
        let mut cells = line.rsplit(',').map(str::to_owned);
        let solution = cells.next()?;
        Some((cells.next()?, solution))
    };
    out.lines().skip(1).filter_map(links).collect()
}

#[test]
fn a_variant_is_graded_on_the_engine_that_it_was_assigned_with() {
    // From version 8, ZAB's followers take longer than this to notice a partition.
    let puzzle = "consensus 1\nprotocol zab\nrun 1s\nsubmit c1 set x=1\nrun 300ms\n\
                  goal \"Get a new leader.\" until leader.term == 2 within 2 moves\n\
                  partition leader\nuntil leader.term == 2 within 400ms\n";
    let solution = |puzzle: &str| {
        let (_, out, err) = run_on(&["assign", "-", "Ann", "--secret", "owl", "--solutions"], puzzle);
        out.trim().rsplit_once(',').unwrap_or_else(|| panic!("{err}")).1.to_owned()
    };
    let earlier = solution(&puzzle.replace("zab\n", "zab\nengine 7\n"));
    let newest = solution(&puzzle.replace("400ms", "5s"));
    let grade = |links: &[&str]| run_on(&[&["grade", "-", "--secret", "owl"], links].concat(), puzzle);

    let (code, out, err) = grade(&[&newest, &earlier]);
    let expected = ["✗ 1 not a variant of this puzzle", "✓ Ann own variant, 2 moves (par 2)"];
    assert_eq!((code, rows(&out)), (1, expected.map(str::to_owned).to_vec()), "{err}");

    let (code, _, err) = grade(&[&newest]);
    assert!(code == 2 && err.contains("variants need a solution"), "{err}");
}

#[test]
fn only_a_solution_to_the_students_own_variant_passes() {
    let links = assigned("Ann\nLee, Bob\nCy\n007\n", &["--page", "https://playground.example/"]);
    let [(_, ann), (_, bob), (untouched, _), (_, numbered)] = &links[..] else { panic!("{links:?}") };
    assert!(ann.starts_with("https://playground.example/#ann-"), "{ann}");
    let frozen = include_str!("../../../../tests/data/frozen/links/solutions.txt");
    let published =
        frozen.lines().find(|line| line.starts_with(&format!(",#{PUZZLE}"))).expect("it's frozen");
    let (start, end) = numbered.split_at(70);
    let list = format!("ann <{ann}>\nDi {bob}\nCy {untouched}\n7 {start}\n{end}\nEve{published}\n{bob}\n");
    let (code, out, err) = run_on(&["grade", PUZZLE, "-", "--secret", "owl"], &list);
    let expected = [
        "✓ ann own variant, 2 moves (par 2)",
        "✗ Di this is Lee, Bob's variant, and that name isn't in the list",
        "✗ Cy own variant, but not attempted or with changed settings",
        "✓ 7 own variant, 2 moves (par 2)",
        "✗ Eve this is the original puzzle, not the student's variant",
        "✓ Lee, Bob own variant, 2 moves (par 2)",
    ];
    assert_eq!((code, rows(&out), err.as_str()), (1, expected.map(str::to_owned).to_vec(), ""));

    let (code, _, err) = run(&["grade", PUZZLE, ann, "--secret", "fox"]);
    assert!(code == 1 && err.contains("same puzzle and secret"), "{err}");
    assert_eq!(run(&["grade", PUZZLE, ann]).0, 1, "a variant doesn't solve the original puzzle");
}

#[test]
fn accents_may_be_composed_or_decomposed() {
    assert_eq!(assigned("Jos\u{e9}", &[]), assigned("Jose\u{301}", &[]));
}

#[test]
fn a_column_can_identify_the_students() {
    let table = "Name;Nr.\nAnn Lee;17\nAnn Lee;18\n";
    assert_eq!(assigned(table, &["--column", "nr"]), assigned("17\n18\n", &[]));
    let (code, out, err) = run_on(&["assign", PUZZLE, "-", "--secret", "owl"], table);
    assert_eq!((code, out.as_str()), (2, ""));
    assert!(err.starts_with("standard input:3: “Ann Lee” is also listed at standard input:2"), "{err}");
}

fn assign(list: &str) -> (i32, String, String) {
    run_on(&["assign", PUZZLE, "-", "--secret", "owl"], list)
}

fn grade(list: &str) -> (i32, Vec<String>, String) {
    let (code, out, err) = run_on(&["grade", PUZZLE, "-", "--secret", "owl"], list);
    (code, rows(&out), err)
}

/// Returns the link to the solution of a student's variant.
fn solution(name: &str) -> String {
    assigned(&format!("Name,Group\n\"{name}\",A"), &[]).remove(0).1
}

/// Returns the first cell of each student's row in the output of `assign`, as it was written.
fn name_cells(out: &str) -> Vec<&str> {
    out.lines().skip(1).filter_map(|line| Some(line.split_once(",#")?.0)).collect()
}

#[test]
fn names_stay_text_in_a_spreadsheet_and_are_read_back() {
    let names =
        ["=1+1", "=HYPERLINK(\"http://x.invalid\",\"Bo\")", "+44", "@Al", "-2", "Cy;=2", "# 9", "Zoë"];
    let (_, out, _) =
        run(&[&["assign", PUZZLE, "--secret", "owl", "--solutions", "--"][..], &names].concat());
    let link = "\"'=HYPERLINK(\"\"http://x.invalid\"\",\"\"Bo\"\")\"";
    assert_eq!(name_cells(&out), ["'=1+1", link, "'+44", "'@Al", "'-2", "\"Cy;=2\"", "\"# 9\"", "Zoë"]);
    assert!(out.starts_with("\u{feff}name,"), "Excel needs a byte order mark for accents");
    assert!(assign("Ann").1.starts_with("name,"), "ASCII needs no byte order mark");

    let (_, again, _) = run_on(&["assign", PUZZLE, "-", "--secret", "owl", "--solutions"], &out);
    assert_eq!(again, out);
    let (code, graded, _) = grade(&out.replacen("link,solution", "puzzle,link", 1));
    let remark = "this row has 2 possible solutions, and only the one under “link” is graded";
    assert_eq!(
        (code, graded),
        (0, names.map(|name| format!("✓ {name} own variant, 2 moves (par 2); {remark}")).to_vec())
    );
}

#[test]
fn headings_select_the_students_names() {
    for (list, expected) in [
        ("First,Last,Section\nAnn,Lee,A", "Ann Lee"),
        ("Vorname;Nachname;Matrikelnummer\nAnn;Lee;20417", "Ann Lee"),
        ("Name;Vorname\nLee;Ann", "Ann Lee"),
        ("Nom\tPrénom\nLee\tAnn", "Ann Lee"),
        ("Timestamp,What is your name?,Team name\n2026/12/01 10:15:00,Ann Lee,Owls", "Ann Lee"),
        ("Time,\"Your full name\n(as on your card)\"\n10:15,Ann Lee", "Ann Lee"),
        ("Students\n\nName,Section\nAnn Lee,A\nTotal,1", "Ann Lee"),
        ("Students\nAnn Lee", "Ann Lee"),
        ("Quiz,Student\n10,Points Possible\n7,Ann Lee", "Ann Lee"),
        ("Matrikelnummer\n20417", "20417"),
        // A standard heading takes precedence, so that the list keeps its variants.
        ("First,Last,Email\nAnn,Lee,ann@example.org", "ann@example.org"),
        ("First,Last,Name\nAnn,Lee,Annie Lee", "Annie Lee"),
    ] {
        let (_, out, err) = assign(list);
        assert_eq!(name_cells(&out), [expected], "{list}\n{err}");
    }
}

#[test]
fn a_gradebooks_own_rows_are_skipped_and_reported() {
    let list = "Student,ID,SIS Login ID,Quiz (101)\n,,,Manual Posting\n    Points Possible,,,#REF!\n\n\
                \"Lee, Ann\",11,alee,\nBob Ray,,,\n\"Student, Test\",13,abc,\n";
    let (code, out, err) = assign(list);
    assert_eq!((code, name_cells(&out)), (0, vec!["\"Lee, Ann\"", "Bob Ray"]));
    let skipped = [(2, "Manual Posting"), (3, "Points Possible"), (7, "Student, Test")]
        .map(|(line, label)| format!("standard input:{line}: skipped “{label}”, which isn't a student"));
    assert_eq!(rows(&err), skipped);
}

#[test]
fn spaces_after_the_commas_are_ignored() {
    let canvas = "Student, ID, SIS Login ID, Quiz (101)\n, , , Manual Posting\n    Points Possible, , , 10\n\
                  \"Lee, Ann\", 11, alee, \n\"Student, Test\", 13, abc, \n";
    for list in [canvas, "ID, Student, Section\n11, \"Lee, Ann\", A\n"] {
        let (code, out, err) = assign(list);
        assert_eq!((code, name_cells(&out)), (0, vec!["\"Lee, Ann\""]), "{list}\n{err}");
    }
}

#[test]
fn the_averages_row_of_a_quiz_export_is_not_graded() {
    let list = format!(
        "Last name,First name,Grade/10.00,Response 1\nNg,Di,Not yet graded,{GAME}\n\
         -,Group average,,\nOverall average,,-,\n"
    );
    let (code, out, err) = run_on(&["grade", "build-paxos", "-"], list);
    assert_eq!((code, rows(&out).len()), (0, 1), "{out}");
    assert!(err.contains("standard input:4: skipped “Overall average”"), "{err}");
}

#[test]
fn a_student_who_handed_in_nothing_is_not_blamed_for_a_damaged_link() {
    for (username, notes) in [
        ("#dng4", ""),
        ("#di-ng", ""),
        ("#di.ng.exchange.2027", ""),
        ("", "#owls"),
        ("", "https://raft.example/"),
    ] {
        let list = format!(
            "OrgDefinedId,Username,Last Name,First Name,Notes,Puzzle <Text>,End-of-Line Indicator\n\
             #17,{username},Ng,Di,{notes},,#\n"
        );
        assert_eq!(grade(&list).1, ["✗ Di Ng no link"], "{list}");
    }
}

#[test]
fn an_unfamiliar_header_is_listed_instead_of_becoming_a_student() {
    for (list, headings) in [
        ("Imię,Nazwisko\nAnn,Lee\nBob,Ray", "“Imię”, “Nazwisko”."),
        ("Lab 2, spring\n\nKto;Numer\nAnn Lee;20417", "“Kto”, “Numer”."),
        ("Kennung\n20417\n20418", "“Kennung”."),
    ] {
        let (code, out, err) = assign(list);
        assert_eq!((code, out.as_str()), (2, ""), "{list}");
        assert!(err.contains(headings) && err.contains("--column"), "{err}");
    }
    let table = "Nazwisko,Imię\nLee,Ann";
    assert_eq!(assigned(table, &["--column", "Imię,Nazwisko"]), assigned("Ann Lee", &[]));
    let (code, _, err) = run_on(&["assign", PUZZLE, "-", "--secret", "owl", "--column", "Kto"], table);
    assert!(code == 2 && err.contains("its headings are “Nazwisko”, “Imię”"), "{err}");

    let (code, graded, err) = grade(&format!("Czas,Kto,Praca\n10:15,Ann Lee,{}", solution("Ann Lee")));
    assert!(code == 2 && graded.is_empty() && err.contains("“Czas”, “Kto”, “Praca”."), "{err}");
}

#[test]
fn the_first_line_of_a_list_without_a_header_is_a_student() {
    for list in
        ["Lee, Ann, Jr.\nRay, Bob", "Ann,Lee,A\nBob,Last,B", "Ann;20417\nBob;20418", "Ann,Red\nBob,Red"]
    {
        let (_, out, err) = assign(list);
        assert_eq!(name_cells(&out).len(), 2, "{list}\n{err}");
    }
    for missing in ["", "-", "Not handed in", "off sick"] {
        let (code, out, _) =
            run_on(&["grade", "build-paxos", "-"], format!("Ann,Lee,{missing}\nDi,Ng,{GAME}"));
        assert_eq!((code, out.lines().count()), (1, 2), "{out}");
    }
}

#[test]
fn a_variant_may_have_been_assigned_to_any_identifier_in_its_row() {
    let whole = solution("Ann;Lee;20417");
    let number = solution("20418");
    let list =
        format!("Vorname;Nachname;Matrikelnummer;Abgabe\nAnn;Lee;20417;{whole}\nBob;Ray;20418;{number}");
    let expected = ["Ann Lee 20417", "20418"].map(|name| format!("✓ {name} own variant, 2 moves (par 2)"));
    assert_eq!(grade(&list), (0, expected.to_vec(), String::new()));
    assert_eq!(grade(&format!("Imię;Nazwisko;Numer;Praca\nAnn;Lee;20417;{whole}")).1, expected[..1]);

    let comment = grade(&format!("Name,Comment,Link\nCy,20418,{number}"));
    assert_eq!(comment.0, 1, "other cells don't identify a student: {comment:?}");
}

#[test]
fn a_differently_spelled_name_is_distinguished_from_a_copied_link() {
    let link = solution("Zoë Miller");
    let numbered = solution("20417");
    let spellings = ["Miller Zoë", "Zoe Miller", "Zoë M. Miller", "Z. Miller", "Zoë Millre"];
    let list = spellings.map(|name| format!("{name} {link}\n")).concat();
    let (code, graded, _) = grade(&format!("{list}Bob Miller {link}\n20418 {numbered}"));
    let differs = |name| format!("? {name} the name differs: assigned to “Zoë Miller”, 2 moves (par 2)");
    assert_eq!((code, &graded[..5]), (1, &spellings.map(differs)[..]));
    assert_eq!(graded[5], "✗ Bob Miller this is Zoë Miller's variant, and that name isn't in the list");
    assert!(graded[6].starts_with("✗ 20418 this is 20417's variant"), "{graded:?}");

    let (_, graded, _) = grade(&format!("Zoe Miller {link}\nZoë Miller {link}"));
    assert_eq!(graded[0], "✗ Zoe Miller this is Zoë Miller's variant");
}

#[test]
fn a_name_with_the_last_name_first_is_the_same_student() {
    let passed = |name: &str| format!("✓ {name} own variant, 2 moves (par 2)");
    let (gradebook, quiz) = (solution("Lee, Ann"), solution("Bob Ray"));
    let (_, graded, _) = grade(&format!("Ann Lee {gradebook}\nRay, Bob {quiz}\nEve Fox {gradebook}"));
    assert_eq!(
        graded,
        [passed("Lee, Ann"), passed("Bob Ray"), "✗ Eve Fox this is Lee, Ann's variant".to_owned()]
    );

    // The variant could belong to either of these two.
    let (_, graded, _) = grade(&format!("Ann Lee {gradebook}\nLee Ann"));
    assert!(graded[0].starts_with("? Ann Lee the name differs"), "{graded:?}");
}

#[test]
fn the_solution_is_found_among_a_rows_other_links() {
    let link = solution("Ann Lee");
    let paper = "https://raft.example/paper.html#section-5-4-2";
    for list in [
        format!("Name,Sources,Your work\nAnn Lee,{paper},{link}"),
        format!("Name,URL,Your work\nAnn Lee,https://ann.example/,{link}"),
        format!("Name,Team,Your work\nAnn Lee,#owls,{link}"),
        format!("Team,Name,Your work\n# 3,Ann Lee,{link}\n# a comment"),
        format!("Name,Your work,Game\nAnn Lee,\"I read {paper} first.\n{link}\",{GAME}"),
        format!("Name,Link,Copy\nAnn Lee,{link},{link}"),
        format!("Ann Lee {paper} {link}"),
    ] {
        assert_eq!(grade(&list).1, ["✓ Ann Lee own variant, 2 moves (par 2)"], "{list}");
    }

    let cut = &link[..link.len() - 9];
    for list in
        [format!("Name,Sources,Work\nAnn Lee,{paper},{cut}"), format!("Name,Key,Link\nAnn Lee,{link},{cut}")]
    {
        assert!(grade(&list).1[0].contains("truncated"), "{list}");
    }
}

#[test]
fn a_row_with_several_solutions_says_which_one_was_graded() {
    let (own, other) = (solution("Ann"), solution("Bob"));
    let graded = "✓ Ann own variant, 2 moves (par 2); this row has 2 possible solutions, and only";
    assert_eq!(
        grade(&format!("Name,Draft,Link\nAnn,{other},{own}")).1,
        [format!("{graded} the one under “Link” is graded")]
    );
    assert_eq!(grade(&format!("Ann {own} {other}")).1, [format!("{graded} the first is graded")]);
}

#[test]
fn a_damaged_or_oversized_list_is_refused() {
    for (list, expected) in [
        ("Name,Group\n\n\"Ann,A\nBob,B\n".to_owned(), "standard input:3: this row has a quotation mark"),
        ("Ann\n".repeat(1_000_001), "standard input: this file is too large; the limit is 4 MB"),
    ] {
        let (code, _, err) = assign(&list);
        assert!(code == 2 && err.starts_with(expected), "{err}");
    }
}

#[test]
fn assign_rejects_what_it_cannot_vary() {
    for (puzzle, student, expected) in [
        ("build-raft", "Ann", "only puzzles have variants"),
        ("no-such-puzzle", "Ann", "there is no puzzle `no-such-puzzle`"),
        ("tests/data/narration/22-actions.scenario", "Ann", "it has no goal"),
        (PUZZLE, "missing.csv", "missing.csv: no such file"),
        (PUZZLE, "?", "at least one letter or digit"),
        (PUZZLE, "-", "there are no students"),
    ] {
        let (code, _, err) = run(&["assign", puzzle, student, "--secret", "owl"]);
        assert!(code == 2 && err.contains(expected), "{puzzle} {student}: {err}");
    }
}
