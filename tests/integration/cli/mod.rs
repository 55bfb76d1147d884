//! End-to-end tests that run the real binary in temporary directories and check its output and exit status.
#![allow(clippy::format_collect, reason = "generating the files is not measured")]

mod blank_values;
mod build_files;
mod check;
mod configuration;
mod containers;
mod effective;
mod explain;
mod file_kinds;
mod flags;
mod formats;
mod fragments;
mod generated;
mod groups;
mod ignored;
mod init;
mod input;
mod neighbours;
mod newer_releases;
mod not_checked;
mod other_linters;
mod path_spellings;
mod pins;
mod plain_files;
mod quiet_runs;
mod readme;
mod reasons;
mod secrets;
mod shown_settings;
mod split_settings;
mod suggestions;
mod tree;
mod upgrade;
mod verdict;

const FORMATS: [&str; 10] =
    ["text", "concise", "json", "sarif", "github", "gitlab", "junit", "checkstyle", "rdjson", "markdown"];
