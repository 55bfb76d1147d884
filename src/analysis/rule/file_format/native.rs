//! The `native` field of a rule file, which names the Rust code that implements the rule.

use serde::Deserialize;

use super::validated::checked;

/// Code for a rule that iterates over entries, parses a value, or needs a value's origin.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Native {
    /// A function that checks each client on each release.
    Client(Function),
    /// A function that checks each file that has one of the rule's `roles`. Several rules may share it.
    File(Function),
    /// A function that compares a connector with its worker, or a Streams application with another.
    Pair(Function),
    /// The resolver of a client library, which records problems of these kinds.
    Problem(Vec<String>),
    /// A check of suppression comments, which `suppress` runs after all other rules.
    Suppression,
    /// Code that the engine calls itself, such as a check of several files. It names the rule as a `FileRule`.
    External,
}

checked! {
    /// The path of a function in `src/analysis/rule/native`: `security::check_login_module`.
    pub(crate) Function, |text| {
        let is_letter = |byte: u8| byte.is_ascii_lowercase() || byte == b'_';
        let is_name = |name: &str| !name.is_empty() && name.bytes().all(is_letter);
        let is_path = text.contains("::") && text.split("::").all(is_name);
        if is_path {
            Ok(())
        } else {
            Err(format!("`{text}` is not a function path such as `security::check_login_module`"))
        }
    }
}
