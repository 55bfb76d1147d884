//! Recognises the import of a client library in a source file that is too large to parse.

use crate::base::source::decode;
use crate::input::code::syntax::FrontEnd;

pub(crate) const JVM_PACKAGES: &[&str] = &[
    "akka.kafka.",
    "fs2.kafka.",
    "io.vertx.kafka.",
    "io.vertx.mutiny.kafka.",
    "io.vertx.reactivex.kafka.",
    "io.vertx.rxjava.kafka.",
    "io.vertx.rxjava3.kafka.",
    "org.apache.flink.connector.kafka.",
    "org.apache.flink.streaming.connectors.kafka.",
    "org.apache.kafka.",
    "org.apache.pekko.kafka.",
    "org.apache.spark.",
    "org.springframework.kafka.",
    "reactor.kafka.",
];

const PYTHON_PACKAGES: &[&str] = &["aiokafka", "confluent_kafka", "kafka"];

/// Whether a line imports a client library. On the JVM, a fully qualified class name counts as an import.
pub(crate) fn imports_client_library(front_end: &FrontEnd, text: &[u8]) -> bool {
    let is_import = |line: &str| match front_end.dialect.name {
        "python" => is_python_import(line),
        "go" => is_go_import(line, front_end.markers),
        _ => mentions_jvm_package(line),
    };
    let text = decode(text);
    let lines = text.split(['\r', '\n']);
    lines.filter_map(|line| line.split(front_end.line_comment).next()).any(|line| is_import(line.trim()))
}

fn mentions_jvm_package(line: &str) -> bool {
    let code = if line.starts_with('*') { "" } else { line.split("/*").next().unwrap_or_default() };
    let mut outside_strings = code.split('"').step_by(2);
    outside_strings.any(|code| JVM_PACKAGES.iter().any(|package| code.contains(package)))
}

fn is_python_import(line: &str) -> bool {
    let is_client =
        |module: &str| module.split('.').next().is_some_and(|root| PYTHON_PACKAGES.contains(&root));
    line.split([';', ':']).any(|statement| match statement.trim().split_once([' ', '\t']) {
        Some(("from", rest)) => {
            let mut words = rest.split([' ', '\t', '(', '*']).filter(|word| !word.is_empty());
            words.next().is_some_and(is_client) && matches!(words.next(), Some("import" | "\\"))
        }
        Some(("import", modules)) => {
            modules.split(',').filter_map(|module| module.split(" as ").next()).map(str::trim).any(is_client)
        }
        _ => false,
    })
}

/// Whether a line imports one of `modules`. Matches `import alias "path"`; the keyword and the alias are
/// optional.
fn is_go_import(line: &str, modules: &[&str]) -> bool {
    let mut parts = line.split(['"', '`']);
    let (Some(before), Some(path), Some(after)) = (parts.next(), parts.next(), parts.next()) else {
        return false;
    };
    if !modules.iter().any(|module| path.contains(module)) {
        return false;
    }

    let is_alias_char = |char: char| char.is_alphanumeric() || "_. \t".contains(char);
    before.starts_with("import") || (after.trim().is_empty() && before.chars().all(is_alias_char))
}
