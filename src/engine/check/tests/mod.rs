//! Unit tests that need a whole check beside the internals of one step.

mod layouts;
mod new_errors;
mod search;
