//! Derives Kafka configurations from the environment variables of a container.
//!
//! A Compose service, a Kubernetes container (`workload.rs`) or any other map of variables (`generic.rs`) is first
//! reduced to a `ContainerSpec`. That yields a `Part` for the worker or broker that the image runs, and one for an
//! application that reads the variables itself. Start with `ContainerSpec::parts` in `spec.rs`.

mod entrypoint;
mod generic;
mod spec;
mod tags;
mod workload;

use std::borrow::Cow;

use super::{Part, env_var::ContainerEnv};
use crate::{
    base::source::Span,
    input::{document::Host, syntax::variables::EnvVar},
};

pub(super) use generic::{OVERRIDES, find_environments};
pub(super) use spec::ContainerSpec;
pub(crate) use tags::release as release_in_image;
pub(super) use workload::read_workload;

/// An environment variable with its location in a file.
#[derive(Clone)]
pub(crate) struct Variable<'a> {
    /// The variable's name.
    pub name: &'a str,
    /// The span of the name.
    pub name_span: Span,
    /// The value that the container receives.
    pub value: Cow<'a, str>,
    /// The span of the value, excluding any quotes.
    pub value_span: Span,
}

/// Returns the clients that the variables configure for `image`, and a part that lists every variable.
#[must_use]
pub(crate) fn variables<'a>(image: &str, all: &'a [Variable<'_>]) -> (Vec<Part<'a>>, Part<'a>) {
    let mut whole = Part::default();
    for Variable { name, name_span, value, value_span } in all {
        whole.set(*name, *name_span, &**value, *value_span);
    }
    let variables = all.iter().map(|variable| {
        EnvVar::new(variable.name, variable.name_span, Some(&variable.value), variable.value_span)
    });
    (ContainerSpec::new(Host::Env, image, ContainerEnv::of(variables)).parts(), whole)
}
