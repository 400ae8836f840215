//! Parsing: what people type, paste and send, and the plans they've already stored.

use crate::{assert_contains, read, study};
use plan::{Plan, PlanFile};

#[track_caller]
fn assert_reads_as(cases: &[(&str, &str)]) {
    for (text, canonical) in cases {
        assert_eq!(read(text).canonical_text(), *canonical, "{text}");
        assert_eq!(read(canonical).canonical_text(), *canonical);
    }
}

fn warnings(text: &str) -> String {
    study(text, 0).answer().warnings.join(" ")
}

#[test]
fn the_canonical_form_omits_defaults_and_has_a_fixed_order() {
    assert_reads_as(&[
        ("", "etcd/virginia=3"),
        ("plan/etcd/virginia=1,virginia=2/timeout=1s", "etcd/virginia=3"),
        ("etcd/leader=2,backup=1/leader=backup/rtt=5", "etcd/leader=2,backup=1/leads=backup/rtt=5"),
        ("etcd/paris=2,london=1/rtt=auto", "etcd/paris=2,london=1"),
        ("consul/multiplier=1", "consul/virginia=3/multiplier=1"),
        ("raft/rtt=23.5/dc1=2/dc2=1", "raft/dc1=2,dc2=1/rtt=23.5"),
        ("etcd/leads=eu-west-1/pause=1s/paris=2/ireland", "etcd/paris=2,ireland=1/pause=1s/leads=ireland"),
    ]);
}

#[test]
fn a_bare_number_is_a_number_of_servers() {
    assert_reads_as(&[
        ("etcd 5", "etcd/virginia=5"),
        ("etcd timeout=1500 5", "etcd/virginia=5/timeout=1.5s"),
        ("etcd paris 2 london 1", "etcd/paris=2,london=1"),
        ("etcd 2 paris 1 london", "etcd/paris=2,london=1"),
        ("etcd eastus 2", "etcd/eastus=2"),
    ]);
}

#[test]
fn ordinary_spellings_are_accepted() {
    assert_reads_as(&[
        ("Consul Virginia=3", "consul/virginia=3"),
        ("RKE2 US-EAST-1 = 3", "k3s/us-east-1=3"),
        ("etcd Hong Kong=2 São Paulo leads=sao paulo", "etcd/hong-kong=2,sao-paulo=1/leads=sao-paulo"),
        ("etcd East US 2=2, West Europe=1", "etcd/eastus2=2,westeurope=1"),
        ("etcd us-east-1 us-east-2 us-west-2", "etcd/us-east-1=1,us-east-2=1,us-west-2=1"),
        ("etcd oregon mumbai europe-west1", "etcd/oregon=1,mumbai=1,europe-west1=1"),
        ("consul timeout=2s", "consul/virginia=3/multiplier=2"),
        ("etcd stall=.5s", "etcd/virginia=3/pause=0.5s"),
    ]);
    for timeout in ["1500", "1500MS", "1500 ms", "1,500ms", "1 500 ms", "1.5 s", "1,5 s", "1.5 seconds"] {
        assert_eq!(
            read(&format!("etcd timeout={timeout}")).canonical_text(),
            "etcd/virginia=3/timeout=1.5s",
            "{timeout}"
        );
    }
}

#[test]
fn a_ping_summary_gives_its_average() {
    for summary in [
        "rtt=22.9/23.4/24.1/0.4",
        "rtt min/avg/max/mdev = 22.900/23.400/24.100/0.400 ms",
        "rtt=rtt min/avg/max/mdev = 22.900/23.400/24.100/0.400 ms",
        "round-trip min/avg/max/stddev = 22.9/23.4/24.1/0.4 ms",
        "rtt=round-trip min/avg/max = 22.9/23.4/24.1 ms",
        "rtt=Minimum = 22ms, Maximum = 24ms, Average = 23.4ms",
    ] {
        assert_eq!(
            read(&format!("etcd a=2 b=1 {summary}")).canonical_text(),
            "etcd/a=2,b=1/rtt=23.4",
            "{summary}"
        );
    }
    assert_reads_as(&[
        ("etcd/a,b,c/rtt=10,22.9/23.4/24.1/0.4 ms,30/pause=1s", "etcd/a=1,b=1,c=1/pause=1s/rtt=10,23.4,30"),
        ("etcd/paris,oslo,c/rtt=auto,22.9/23.4/24.1/0.4 ms,3", "etcd/paris=1,oslo=1,c=1/rtt=auto,23.4,3"),
        ("etcd/c,paris,oslo/rtt=3,22.9/23.4/24.1/0.4 ms,auto", "etcd/c=1,paris=1,oslo=1/rtt=3,23.4,auto"),
        ("etcd a b c rtt=23 80 75", "etcd/a=1,b=1,c=1/rtt=23,80,75"),
    ]);
}

#[test]
fn a_link_survives_escaping_and_punctuation() {
    assert_reads_as(&[
        ("<https://example.org/#plan/etcd/paris=3/timeout=1.5s>.", "etcd/paris=3/timeout=1.5s"),
        ("etcd/virginia%3D2%2Cireland%3D1", "etcd/virginia=2,ireland=1"),
    ]);
}

#[test]
fn clouds_and_zones_are_separate_failure_domains() {
    for plan in ["etcd us-east-1=2 eastus=2 us-east4=1", "etcd us-east-1a us-east-1b us-east-1c"] {
        let places = study(plan, 0).answer().places;
        assert!(places.len() == 3 && places.iter().all(|place| !place.is_vital), "{plan}: {places:?}");
    }
    assert_contains(&warnings("etcd us-east-1=2 eastus=1"), "assumes 2 ms between us-east-1 and eastus");
    assert_contains(&warnings("etcd us-east-1=2 us-east-2=1"), "Chicago for us-east-2");
    assert_contains(
        &study("etcd us-east-1a us-east-1b us-east-1c", 0).answer().hint,
        "all zones of us-east-1",
    );
}

#[test]
fn doubtful_plans_still_open_with_a_warning() {
    for (text, canonical, warning) in [
        ("etcd/virg", "etcd/virg=1", "Did you mean virginia?"),
        ("etcd/5=1", "etcd/5=1", "not a number of servers"),
        ("etcd/1/2/3/rtt=5,6,7", "etcd/1=1,2=1,3=1/rtt=5,6,7", "not a number of servers"),
        ("etcd/virginia=2,us-east-1=1", "etcd/virginia=3", "counted as one region"),
        ("etcd/us-east-1,eastus,paris/rtt=80", "etcd/virginia=2,paris=1/rtt=80", "one failure domain"),
        (
            "etcd/eastus-1,eastus-2,eastus-3,uksouth-1,uksouth-2,paris",
            "etcd/eastus=3,uksouth=2,paris=1",
            "at most 5 regions or zones",
        ),
    ] {
        assert_reads_as(&[(text, canonical)]);
        assert_contains(&warnings(text), warning);
    }
    assert_eq!(warnings("etcd/dc1=3") + &warnings("etcd/virginia=2,ireland=1"), "");
}

#[test]
fn a_mistake_is_named_and_leaves_a_valid_plan_to_edit() {
    for (text, expected) in [
        ("etc/virginia=3", "unknown system “etc” (did you mean etcd?)"),
        ("zookeeper", "choose one of etcd, etcd-3.4"),
        ("etcd/virginia=0", "1 to 9"),
        ("etcd 12", "“12” isn't a valid number of servers"),
        ("etcd 5 paris london", "unclear which region “5” belongs to"),
        ("etcd/virginia=5,ireland=5", "at most 9 servers"),
        ("etcd/paris,london,milan,tokyo,seoul,oslo", "at most 5 regions"),
        ("etcd/virginia=2,irel", "unknown region “irel” (did you mean ireland?)"),
        ("etcd/dc1=2,dc2=1", "as in rtt=23"),
        ("etcd/a,b,c/rtt=5", "a plan with 3 regions needs 3"),
        ("etcd a b rtt=23 80", "rtt gives 2 round trips, but a plan with 2 regions needs 1"),
        ("etcd a b rtt=1,200", "write 1.5 and 1200"),
        ("etcd paris london dc rtt=auto,9,auto", "between London and dc; add rtt=auto,9,MS"),
        ("vault us-west-2=2 westus2", "no measured round trip between us-west-2 and westus2"),
        ("etcd a b c rtt=23,5 80", "ambiguous"),
        ("etcd/multiplier=1", "etcd doesn't use a multiplier"),
        ("consul/multiplier=11", "from 1 to 10"),
        ("consul/timeout=1.5s", "as in multiplier=2"),
        ("swarm/timeout=2.5s", "whole number of seconds"),
        ("nats/timeout=2s", "NATS JetStream has fixed timeouts"),
        ("etcd/timeout=5", "needs a unit: 5s or 5ms"),
        ("etcd/timeout=-1s", "isn't a duration"),
        ("etcd/timeout=1ms", "between 50ms and 50s"),
        ("etcd/heartbeat=250ms", "follows from the timeout"),
        ("etcd/leads=paris", "no servers in “paris”"),
        ("etcd/speed=9s", "nor a setting"),
        ("etcd/Virginia!=3", "isn't a valid region name"),
    ] {
        assert_contains(&Plan::read(text).map(|plan| plan.canonical_text()).expect_err(text), expected);
        Plan::read_incomplete(&Plan::read_leniently(text).canonical_text()).expect(text);
    }
}

#[test]
fn every_prefix_of_a_link_leaves_a_valid_plan() {
    let link = "plan/etcd/São%20Paulo=2,us-east-1a=2,dc=1/timeout=1,5s/leads=dc/rtt=1,22.9/23.4/24.1/0.4,3";
    for (end, _) in link.char_indices() {
        let words = Plan::read_leniently(&link[..end]).canonical_text();
        assert_eq!(Plan::read_incomplete(&words).map(|plan| plan.canonical_text()), Ok(words));
    }
}

#[test]
fn overrides_replace_the_regions_and_settings_of_a_file_or_link() {
    let file = "system etcd\nplace virginia 2\nplace ireland 1\ntimeout 2s\n";
    let overridden = PlanFile::read(file, "us-east-1=3 paris timeout=3s").expect("it's valid").plan;
    assert_eq!(overridden.canonical_text(), "etcd/virginia=3,ireland=1,paris=1/timeout=3s");
    assert_eq!(
        Plan::read_with("etcd/paris=3", "5").map(|plan| plan.canonical_text()).as_deref(),
        Ok("etcd/paris=5")
    );
}

#[test]
fn a_file_accepts_the_same_spellings() {
    let text = "\u{feff}plan 1\r\nSystem: Etcd\r\nregion\tHong Kong 2 # two zones\r\nplace dc\r\ntimeout = 1,5 s\r\n\
                rtt min/avg/max/mdev = 22.9/23.4/24.1/0.4 ms\r\nexpect failover < 3 s\r\nexpect write<200ms\r\n";
    let file = PlanFile::read(text, "").expect("it's valid");
    assert_eq!(file.plan.canonical_text(), "etcd/hong-kong=2,dc=1/timeout=1.5s/rtt=23.4");
}

#[test]
fn a_file_reports_all_mistakes_with_their_lines() {
    for (text, lines) in [
        ("system etcd\nplace virginia 3\nspeed 9\nexpect failover < 3\nexpect wonders\n", &[3, 4, 5][..]),
        ("system etcd\ntimeout 1ms\nplace paris 3\nplace london 0\nleads rome\n", &[2, 4, 5]),
        ("plan 1\nsystem etc\nplace paris 3\n", &[2]),
        ("system etcd\nplace dc1 2\nplace dc2\nrtt 23 80\n", &[4]),
        ("system etcd\nplace dc1 2\nplace dc2\nrtt auto\npause 1s\n", &[4]),
        ("system etcd\nplace paris 3\ntimeout 1 5s\n", &[3]),
        ("system etcd\rplace paris 3\rspeed 9\r", &[3]),
        ("", &[1]),
    ] {
        let errors = PlanFile::read(text, "").expect_err(text);
        assert_eq!(errors.iter().map(|(line, _)| *line).collect::<Vec<_>>(), lines, "{errors:?}");
    }
}
