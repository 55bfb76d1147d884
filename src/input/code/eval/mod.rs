//! Runs the IR of a file symbolically to find the configuration of each client that it constructs.
//!
//! A lowered file and an [`EvalEnvironment`] go in. The environment supplies other files, resources and
//! properties. An `Evaluation` comes out, with the clients and the constructions that were not reached.
//! Read `file_run.rs` first, then `machine.rs` for the state and `expressions.rs` for the main dispatch.
//!
//! Both arms of an undecided branch run, one after the other, each under a *guard*: a Boolean formula over
//! the unknown conditions. A variable holds one value per guard, and a map is a log of guarded writes, so
//! branches that touch no configuration cost nothing. Only a construction splits into one client per branch.
//!
//! Unsupported code evaluates to an unknown value, and any map that it can reach becomes *open*: it may have
//! unknown keys.
//!
//! Evaluating code spends fuel, and combining guards counts towards a limit. The number and order of calls on
//! the machine can therefore change the result.

mod beans;
mod branches;
mod calls;
mod clients;
mod conditions;
mod control;
mod defaults;
mod deployed;
mod entry_points;
mod escape;
mod expressions;
mod fields;
mod file_run;
mod guard;
mod hierarchy;
mod horizon;
mod hypothetical;
pub(super) mod incremental;
mod inferred;
mod instances;
mod invoke;
mod library;
mod machine;
mod map_methods;
mod maps;
mod methods;
mod names;
mod overloads;
mod records;
mod scalars;
mod standard;
mod streams_bean;
mod structs;
mod typed_options;
mod typed_structs;
mod usage;
mod value;

pub(super) use self::{
    incremental::evaluate,
    names::{ANY_OBJECT, DeclarationRef, EvalEnvironment, Interpolated},
};
