//! Tests of the resolver, and of clients that are assembled from several files, using the library and every command.

mod certainty;
mod check;
mod commands;
mod invariant;
mod pairing;
mod resolver;
mod support;
