//! Baselines, which record accepted findings so that only new ones are reported.

mod accepting;
mod files;
mod old_findings;
mod unchecked_files;
