//! The libraries other than the Java client: the resolvers against the real libraries, and every command.

mod code;
mod commands;
mod files;
mod go_code;
mod go_replay;
mod releases;
mod replay;
mod support;
