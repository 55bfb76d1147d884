//! Works out which clients Spring creates for a module's beans, and which code may change them.
//!
//! The input is a module's source files, and the clients that its code constructs. [`Activation`] evaluates the
//! conditions on the code, and [`BeanIndex`] lists the beans that may exist. From those, [`Wiring`] tells which
//! factories and bindings are used, and [`Hooks`] adds a layer to a client for the code that may change its settings.
//!
//! Read `factories.rs` first. `FrameworkUsage::of` in `../beans.rs` runs the steps.

mod ack_parameters;
mod activation;
mod bean_index;
mod channels;
mod customizers;
mod factories;
mod hooks;
mod property_sources;
mod regions;
mod selection;
mod spare_maps;
mod transaction_managers;
mod unread_libraries;
mod visibility;

pub(super) use self::{
    ack_parameters::UnfilledAckParameters,
    activation::Activation,
    bean_index::BeanIndex,
    factories::{Provider, Wiring},
    hooks::Hooks,
    selection::{DEFAULT_CONTAINER_FACTORY, LISTENER, container_factory, listener_annotations},
    transaction_managers::DefaultTransaction,
};
