//! Checks the games' rounds and scores, playing them the same way as `consensus grade`.

use playground::{Game, Trial};
use protocols::PROTOCOLS;
use tests::root;

fn game(name: &str) -> Game {
    let folder = root().join("www/playground/games").join(name);
    let read = |file: &str| std::fs::read_to_string(folder.join(file)).map_err(|error| error.to_string());
    let rounds = read("rounds.json").expect("rounds.json should exist");
    Game::of(&rounds, |run| read(&format!("{run}.scenario"))).expect("the game should be valid")
}

#[test]
fn each_round_has_one_correct_one_ineffective_and_one_overly_strict_card() {
    for (name, rounds) in [("paxos", 10), ("raft", 13)] {
        let trials: Vec<_> = game(name).trials(&PROTOCOLS).collect();
        assert_eq!(trials.len(), rounds, "{name}");
        for (round, (without, mut cards)) in (1..).zip(trials) {
            cards.sort_unstable();
            assert_eq!(without, Trial::Broken, "{name}, round {round}");
            assert_eq!(cards, [Trial::Broken, Trial::Prevented, Trial::Strict], "{name}, round {round}");
        }
    }
}

#[test]
fn a_shown_answer_is_not_a_wrong_card() {
    let progress = game("paxos").grade(&PROTOCOLS, "build-paxos-3=02.103.42.").expect("the link is valid");
    assert_eq!((progress.found, progress.wrong, progress.shown), (3, 2, 2));
}

#[test]
fn a_final_dot_does_not_change_the_score() {
    let paxos = game("paxos");
    for (cards, found, wrong) in
        [("2.3.2.1.3.1.2.1.3.2", 10, 0), ("2.13.2", 3, 1), ("2.1", 1, 1), ("2.1.2", 1, 1), ("", 0, 0)]
    {
        for end in ["", ".", ".."] {
            let link = format!("build-paxos-3={cards}{end}");
            let progress = paxos.grade(&PROTOCOLS, &link).expect("the link is valid");
            assert_eq!((progress.found, progress.wrong), (found, wrong), "{link}");
        }
    }
}
