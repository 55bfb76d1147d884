//! A constant for the id of each rule in `rules/`, so that a wrong id does not compile.
#![allow(dead_code, reason = "code names only some of the rules")]

include!(concat!(env!("OUT_DIR"), "/rule_ids.rs"));
