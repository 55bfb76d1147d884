//! A new file succeeds a deleted one if it has its role and its id.

use proptest::{
    prelude::*,
    sample::{select, subsequence},
    test_runner::RngSeed,
};

use super::{CLIENT, DELETED, HOOK, edit, staged};
use crate::{project::Run, sample::sample_size};

/// Names for `@` in a path, with whether each may be production.
const PLACES: [(&str, bool); 6] =
    [("dev", false), ("qa1", false), ("prod", true), ("prod-eu", true), ("us-east-1", true), ("live", true)];
const OLD_PATHS: [&str; 3] =
    ["conf/@/kafka.properties", "conf/kafka-@.properties", "local-shop/@.properties"];
const NEW_PATHS: [&str; 3] =
    ["@/client.properties", "etc/client-@.properties", "usr/local/etc/@/client.properties"];
/// The settings of a producer and of a consumer, from the strongest to the weakest.
const LEVELS: [[&str; 3]; 2] = [
    [
        "client.id=shop\nacks=all\n",
        "client.id=shop\nacks=all\nenable.idempotence=false\n",
        "client.id=shop\nacks=1\n",
    ],
    [
        "group.id=shop\nenable.auto.commit=false\nisolation.level=read_committed\n",
        "group.id=shop\nenable.auto.commit=false\n",
        "group.id=shop\n",
    ],
];

/// A place, and the level of its file.
type File = ((&'static str, bool), usize);

fn files() -> impl Strategy<Value = Vec<File>> {
    (subsequence(&PLACES[..], 1..=3), prop::array::uniform3(0..3_usize))
        .prop_map(|(places, levels)| places.into_iter().zip(levels).collect())
}

fn levels_in_production(files: &[File]) -> impl Iterator<Item = usize> {
    let has_production = files.iter().any(|((_, is_production), _)| *is_production);
    files
        .iter()
        .filter(move |((_, is_production), _)| *is_production || !has_production)
        .map(|(_, level)| *level)
}

fn replace(sides: [(&str, &[File]); 2], levels: [&str; 3]) -> Run {
    let [old, new]: [Vec<_>; 2] = sides.map(|(pattern, files)| {
        let file = |((place, _), level): &File| {
            (pattern.replace('@', place), format!("bootstrap.servers={place}:9092\n{}", levels[*level]))
        };
        files.iter().map(file).collect()
    });
    let before: Vec<_> = old.iter().map(|(path, text)| (&**path, &**text)).chain([CLIENT]).collect();
    let added = new.iter().map(|(path, text)| (&**path, &**text));
    staged(&before, &old.iter().map(|(path, _)| (&**path, DELETED)).chain(added).collect::<Vec<_>>())
        .run_line(HOOK)
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(6, 128), rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default()
    })]

    #[test]
    fn a_split_merge_or_move_blocks_exactly_if_production_gets_weaker(
        (from, to, levels) in (select(&OLD_PATHS[..]), select(&NEW_PATHS[..]), select(&LEVELS[..])),
        (mut old, mut new, is_merge) in (files(), files(), any::<bool>()),
    ) {
        if is_merge { new.truncate(1) } else { old.truncate(1) }
        let is_weaker = levels_in_production(&new).max() > levels_in_production(&old).min();
        let run = replace([(from, &old), (to, &new)], levels);
        prop_assert_eq!(run.status, i32::from(is_weaker), "{}{}", run.out, run.err);
    }

    #[test]
    fn renaming_a_directory_never_blocks(
        names in subsequence(&["shop", "store", "local", "dev", "prod"][..], 2).prop_shuffle(),
        (pattern, levels, files) in (select(&NEW_PATHS[..]), select(&LEVELS[..]), files()),
    ) {
        let [from, to] = [0, 1].map(|side| format!("{}/{pattern}", names[side]));
        let run = replace([(&from, &files), (&to, &files)], levels);
        prop_assert_eq!(run.status, 0, "{}{}", run.out, run.err);
    }
}

#[test]
fn a_client_is_new_if_its_prefix_and_its_id_both_change() {
    let file = |name, group| {
        format!(
            "kafka.bootstrap.servers=k:9092\nkafka.orders.producer.acks=all\nkafka.{name}.consumer.group.id={group}\n"
        )
    };
    let old = file("billing", "billing") + "kafka.billing.consumer.enable.auto.commit=false\n";
    for (name, group, blocks) in
        [("charts", "charts", false), ("billing", "charts", true), ("charts", "billing", true)]
    {
        assert_eq!(
            edit("app.properties", &old, &file(name, group)).contains("guarantee-lost"),
            blocks,
            "{name} {group}"
        );
    }
}
