//! Reads the clients that a framework or a library builds from its own configuration.
//!
//! `application` finds the applications of `spring`, `quarkus`, `micronaut` and `camel`, and `config_source` loads their files.

pub(crate) mod application;
pub(crate) mod camel;
pub(crate) mod config_source;
pub(crate) mod flink;
pub(crate) mod librdkafka;
pub(crate) mod micronaut;
pub(crate) mod quarkus;
pub(crate) mod spring;
