//! Suggests corrections for mistyped flags, commands and durations.

use std::{ffi::OsString, path::Path};

use clap::{
    Arg, Command,
    error::{ContextKind, ContextValue},
};

use super::check::FormatSpec;
use crate::{analysis::txn_window::millis::parse_duration, kafka::Role, workspace::project::nearest};

/// Maps each flag, with its value if that is fixed, to the names that users try or know from other linters.
const FLAG_SYNONYMS: &[(&str, &[&str])] = &[
    ("commit-interval", &["tc", "interval"]),
    ("commit-latency", &["l", "latency"]),
    ("pause", &["r", "downtime", "outage", "recovery"]),
    ("visibility", &["v", "tolerance"]),
    ("headroom", &["h", "factor", "safety-factor", "margin"]),
    ("timeout", &["t", "transaction-timeout", "txn-timeout"]),
    ("broker-max", &["max", "maximum", "max-timeout", "transaction-max-timeout"]),
    ("sweep", &["cleanup-interval"]),
    ("for", &["driver", "preset", "framework"]),
    ("format", &["f", "output-format", "out-format", "formatter", "reporter"]),
    ("output", &["output-file", "out-file"]),
    ("fail-on never", &["exit-zero", "no-fail", "soft-fail"]),
    ("fail-on", &["s", "strict", "max-warnings", "severity", "fail-level", "failure-threshold", "exit-code"]),
    ("select", &["i", "rule", "rules", "enable", "only"]),
    ("ignore", &["e", "d", "disable", "skip", "extend-ignore"]),
    ("exclude", &["extend-exclude", "ignore-pattern"]),
    ("config", &["c", "config-file", "rcfile"]),
    ("show-settings", &["print-config", "show-config"]),
    ("isolated", &["no-config"]),
    ("color never", &["no-color", "no-colour"]),
    ("quiet", &["silent"]),
    ("fix", &["w", "write", "autofix", "autocorrect"]),
    ("diff", &["dry-run", "fix-dry-run"]),
    ("diff-base", &["base", "new-from-rev", "since"]),
    ("add-suppressions", &["add-noqa"]),
    ("stdin-filename", &["stdin-path", "stdin-filepath"]),
    ("client", &["target-version"]),
];

/// Maps each command to the alternative names that users commonly try.
const COMMAND_SYNONYMS: [(&str, &[&str]); 6] = [
    ("explain", &["rule"]),
    ("check", &["lint", "validate", "verify", "scan", "audit", "analyze", "analyse", "run"]),
    ("check --fix", &["fix"]),
    ("txn-window", &["window", "txn", "timeout", "solve"]),
    ("rules", &["list", "list-rules"]),
    ("ackward --version", &["version"]),
];

fn resolve_synonym(table: &[(&'static str, &[&str])], typed: &str) -> Option<&'static str> {
    table.iter().find(|(_, others)| others.contains(&typed)).map(|(name, _)| *name)
}

/// Suggests a subcommand for a synonym or misspelling.
pub(super) fn suggest_command(root: &Command, typed: &str) -> Option<String> {
    let similar =
        || nearest::similar_names(typed, root.get_subcommands().map(Command::get_name)).into_iter().next();
    resolve_synonym(&COMMAND_SYNONYMS, typed).map(str::to_owned).or_else(similar)
}

/// Replaces clap's tip for an unknown flag. clap suggests flags that merely share some letters, and otherwise
/// advises passing the flag as a path.
pub(super) fn with_flag_tip(mut error: clap::Error, mut root: Command, args: &[OsString]) -> clap::Error {
    root.build();
    let command = args.iter().skip(1).find_map(|arg| root.find_subcommand(arg)).unwrap_or(&root);
    let typed = error.get(ContextKind::InvalidArg).map_or_default(ToString::to_string);
    if !typed.starts_with('-') || Path::new(&typed).exists() {
        return error;
    }

    // The usage line repeats clap's suggestion.
    error.remove(ContextKind::Usage);
    error.remove(ContextKind::Suggested);
    let similar = error.remove(ContextKind::SuggestedArg).map(|flag| flag.to_string());

    let suggestion = typed.strip_prefix("--").or(typed.strip_prefix('-')).and_then(|name| {
        let subcommand = root.find_subcommand(name).map(Command::get_name);
        let subcommand = subcommand.or_else(|| resolve_synonym(&COMMAND_SYNONYMS, name));
        let subcommand = subcommand.filter(|other| other.split(' ').next() != Some(command.get_name()));
        suggest_flag(command, name)
            .or_else(|| subcommand.map(|other| format!("ackward {}", other.trim_start_matches("ackward "))))
            .or_else(|| similar.filter(|flag| is_misspelling(name, flag.trim_start_matches('-'))))
    });

    if let Some(suggestion) = suggestion {
        let tip = format!("did you mean '{suggestion}'?");
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
    error
}

/// Whether `typed` is a part of the flag's name, or differs from it by a typo.
fn is_misspelling(typed: &str, flag: &str) -> bool {
    flag.contains(typed) || strsim::damerau_levenshtein(typed, flag) <= 1 + typed.len() / 8
}

fn suggest_flag(command: &Command, typed: &str) -> Option<String> {
    let name = typed.to_lowercase().replace(['.', '_'], "-");
    let name = name.trim_end_matches("-ms");
    let find = |flag: &str| command.get_arguments().find(|arg| arg.get_long() == flag.split(' ').next());
    let has = |flag: &&str| find(flag).is_some();
    if let Some(flag) = resolve_synonym(FLAG_SYNONYMS, name).into_iter().chain([name]).find(has) {
        return Some(format!("--{flag}"));
    }

    let is_format = find("format").is_some_and(|format| match &format.get_possible_values()[..] {
        [] => name.parse::<FormatSpec>().is_ok(),
        values => values.iter().any(|value| value.matches(name, false)),
    });
    if is_format {
        return Some(format!("--format {name}"));
    }

    let role = name.trim_end_matches("-config").trim_end_matches("-file");
    let role = if role == "worker" { "connect-worker" } else { role };
    if has(&"role") && role.parse::<Role>().is_ok_and(|role| !matches!(role, Role::Shared | Role::Broker)) {
        return Some(format!("FILE --role {role}"));
    }

    let is_release =
        |word| matches!(word, "kafka" | "client" | "clients" | "library" | "version" | "release");
    let client = command.get_arguments().find(|arg| arg.get_id() == "client").and_then(Arg::get_long)?;
    name.split('-').all(is_release).then(|| format!("--{client}"))
}

/// Returns an error message if a space splits a duration, so that its second half would be parsed as a path.
pub(super) fn split_duration_error(args: &[OsString]) -> Option<String> {
    let words: Vec<&str> =
        args.iter().flat_map(|arg| arg.to_str().unwrap_or_default().splitn(2, '=')).collect();
    words.windows(3).find_map(|words| {
        let [flag, first, second] = words else { return None };
        let joined = format!("{first}{second}");
        let is_split = flag.starts_with("--")
            && second.ends_with(char::is_alphabetic)
            && parse_duration(&joined).is_ok()
            && !Path::new(second).exists();
        is_split.then(|| format!("a space splits the duration in `{flag} {first} {second}`: write {joined}"))
    })
}

/// Returns an error if another tool's command precedes further arguments, which would otherwise be checked as paths.
pub(super) fn foreign_command_error(args: &[OsString]) -> Option<String> {
    let typed = args.get(1).filter(|typed| args.len() > 2 && !Path::new(typed).exists())?.to_str()?;
    Some(format!(
        "{typed}: no such file or directory; did you mean the command `{}`?",
        resolve_synonym(&COMMAND_SYNONYMS, typed)?
    ))
}
