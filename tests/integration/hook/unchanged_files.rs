//! The two revisions share the analysis of an unchanged file. A change in another file must still reach its client.

use super::{CLIENT, DELETED, outcome};

const SENDER: &str = "orders/src/main/java/shop/orders/Sender.java";
const DEFAULTS: &str = "common/src/main/java/shop/common/Defaults.java";
const SCRIPT: &str = "orders/start.sh";

fn sender(acks: &str) -> String {
    format!(
        "package shop.orders;\nimport org.apache.kafka.clients.producer.*;\nimport shop.common.Defaults;\n\
         class Sender {{ Object open() {{ var p = new java.util.Properties();\np.put(\"bootstrap.servers\", \"k:1\");\n\
         p.put(\"acks\", {acks});\nreturn new KafkaProducer<>(p, a, b); }} }}\n"
    )
}

fn defaults(acks: &str) -> String {
    format!(
        "package shop.common;\npublic class Defaults {{ public static final String LEVEL = \"{acks}\"; }}\n"
    )
}

/// Returns the outcome of a change beside a sender that stays the same.
fn beside_sender(acks: &str, before: &[(&str, &str)], after: &[(&str, &str)]) -> String {
    let sender = sender(acks);
    outcome(&[&[CLIENT, (SENDER, &sender)], before].concat(), after)
}

#[test]
fn a_constant_of_another_module_is_read_in_each_revision() {
    let [strong, weak] = ["all", "1"].map(defaults);
    let change =
        |before: &[(&str, &str)], after: &[(&str, &str)]| beside_sender("Defaults.LEVEL", before, after);
    let is_blocked = |outcome: String| outcome.contains("idempotence-silently-off");

    assert!(is_blocked(change(&[(DEFAULTS, &strong)], &[(DEFAULTS, &weak)])));
    assert!(is_blocked(change(&[], &[(DEFAULTS, &weak)])));
    assert_eq!(change(&[(DEFAULTS, &weak)], &[(DEFAULTS, &format!("// Shared.\n{weak}"))]), "");
    assert_eq!(change(&[(DEFAULTS, &weak)], &[(DEFAULTS, &strong)]), "");

    let moved = DEFAULTS.replace("common/src", "shared/src");
    assert!(is_blocked(change(&[(DEFAULTS, &strong)], &[(DEFAULTS, DELETED), (&moved, &weak)])));
    assert_eq!(change(&[(DEFAULTS, &strong)], &[(DEFAULTS, DELETED), (&moved, &strong)]), "");
}

#[test]
fn an_override_in_a_script_is_searched_in_each_revision() {
    let acks = "System.getenv().getOrDefault(\"KAFKA_ACKS\", \"all\")";
    let [strong, weak] =
        ["all", "1"].map(|value| format!("export KAFKA_ACKS={value}\njava -jar orders.jar\n"));

    let found = beside_sender(acks, &[(SCRIPT, &strong)], &[(SCRIPT, &weak)]);
    assert!(found.contains("idempotence-silently-off start.sh:1"), "{found}");
    assert_eq!(beside_sender(acks, &[(SCRIPT, &weak)], &[(SCRIPT, &format!("set -e\n{weak}"))]), "");
}

#[test]
fn a_property_that_keeps_its_value_and_place_may_read_another_variable() {
    const APPLICATION: &str = "orders/src/main/resources/application.yml";
    let sender = sender("acks").replace(
        "class Sender {",
        "import org.springframework.beans.factory.annotation.Value;\n\
         @org.springframework.context.annotation.Configuration\nclass Sender { @Value(\"${app.acks}\") String acks;",
    );
    let before = [
        CLIENT,
        (SENDER, &sender),
        (SCRIPT, "export BATCH_ACKS=1\nexport ORDER_ACKS=$X\n"),
        (APPLICATION, "app:\n  acks: ${ORDER_ACKS:all}\n"),
    ];

    let found = outcome(&before, &[(APPLICATION, "app:\n  acks: ${BATCH_ACKS:all}\n")]);
    assert!(found.contains("idempotence-silently-off start.sh:1"), "{found}");
}
