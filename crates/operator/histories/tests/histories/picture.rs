//! Checks that the layout is consistent: every operation takes effect between its invocation and its
//! response, and every read returns the value shown at that point.

use histories::{BUDGET, History, HistoryParser, HistoryPicture};

pub(crate) fn checked(text: &str) -> History {
    let mut reading = HistoryParser::default();
    reading.push(text.as_bytes()).expect("the input is valid");
    let mut history = reading.end().expect("it has operations");
    history.check(None, BUDGET);
    history
}

/// Generates a linearizable history of reads and writes on one key, in which some writes never get a
/// response.
fn busy(clients: u64, operations: u64) -> String {
    let mut random = 0x2545_f491_4f6c_dd1d_u64;
    let mut below = move |bound: u64| {
        random ^= random << 13;
        random ^= random >> 7;
        random ^= random << 17;
        (random >> 1) % bound
    };
    let mut text = String::new();
    let mut value = "null".to_owned();
    let mut in_flight: Vec<Option<(u64, String)>> =
        vec![None; usize::try_from(clients).expect("the number fits in usize")];
    for number in 0..operations * 3 {
        let client = usize::try_from(below(clients)).expect("the number fits in usize");
        let process = client as u64 + if number % 9 == 0 { clients } else { 0 };
        let entry = |kind: &str, f: &str, value: &str| {
            format!("{{\"type\":\"{kind}\",\"process\":{process},\"f\":\"{f}\",\"value\":{value}}}\n")
        };
        text += &match in_flight[client].take() {
            None if number % 9 == 0 => {
                entry("invoke", "write", &number.to_string()) + &entry("info", "write", "null")
            }
            None => {
                let (f, request) =
                    if below(2) == 0 { ("write", number.to_string()) } else { ("read", "null".to_owned()) };
                in_flight[client] = Some((0, request.clone()));
                entry("invoke", f, &request)
            }
            Some((0, request)) => {
                let response = if request == "null" { value.clone() } else { request.clone() };
                value.clone_from(&response);
                in_flight[client] = Some((if request == "null" { 1 } else { 2 }, response));
                continue;
            }
            Some((kind, response)) => {
                format!(
                    "{{\"type\":\"ok\",\"process\":{client},\"f\":\"{}\",\"value\":{response}}}\n",
                    if kind == 1 { "read" } else { "write" }
                )
            }
        };
    }
    text
}

pub(crate) fn agrees(picture: &HistoryPicture) {
    for bar in &picture.bars {
        let Some(effect) = bar.effect else {
            assert!(!bar.role.is_empty() || bar.from == 0, "{bar:?}");
            continue;
        };
        let end = bar.to.unwrap_or(picture.places) * 100;
        assert!((bar.from * 100..end).contains(&effect), "{bar:?}");
        let there =
            picture.values.iter().rfind(|value| value.from <= effect).expect("there is an initial value");
        if let Some(read) = bar.text.strip_prefix("read ") {
            assert_eq!(there.value.as_deref().unwrap_or("nothing"), read, "{bar:?} {:?}", picture.values);
        }
    }
    assert!(picture.values.is_sorted_by_key(|value| value.from));
}

#[test]
fn every_window_shows_a_valid_linearization() {
    let history = checked(&busy(6, 400));
    let mut seen = 0;
    let mut from = 0;
    loop {
        let picture = history.picture(0, Some(from)).expect("there is a key");
        agrees(&picture);
        seen += picture.bars.iter().filter(|bar| bar.effect.is_some()).count();
        if picture.after == 0 {
            break;
        }
        from += 17;
    }
    assert!(seen > 400, "{seen}");
}

#[test]
fn the_default_window_shows_the_bad_response_in_context() {
    let stale = "{\"type\":\"invoke\",\"process\":\"late\",\"f\":\"read\"}\n\
                 {\"type\":\"ok\",\"process\":\"late\",\"f\":\"read\",\"value\":null}\n";
    let write = |value: u64| {
        ["invoke", "ok"]
            .map(|kind| format!("{{\"type\":\"{kind}\",\"process\":50,\"f\":\"write\",\"value\":{value}}}\n"))
    };
    let later: String = (2_000..2_080).flat_map(write).collect();
    let history = checked(&(busy(4, 300) + stale + &later));
    let picture = history.picture(0, None).expect("there is a key");
    let misfits: Vec<_> = picture.bars.iter().filter(|bar| bar.role == "misfit").collect();
    assert!(misfits.len() == 1 && misfits[0].text == "read nothing", "{misfits:?}");
    assert!(picture.before > 0 && picture.after > 0 && picture.bars.len() < 80);
    let misfit = misfits[0].to.expect("the call has a response");
    let before = picture.bars.iter().filter(|bar| bar.to.is_some_and(|to| to < misfit) && bar.from > 0);
    assert!(before.clone().count() > 5 && before.clone().all(|bar| bar.effect.is_some()));
}
