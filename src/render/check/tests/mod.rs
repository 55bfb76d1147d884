//! Tests of the work that a check does, in every format.

mod parse_once;
mod scaling;
mod shapes;
