//! Spring Boot and Spring Cloud Stream: which files they load, and what they pass to each Kafka client.
//!
//! `profiles.rs` and `config_data.rs` turn an application's files and environment variables into an `Environment` for
//! each set of profiles. `framework.rs` turns one `Environment`, and what the source code asks for, into a
//! `ClientDraft` for each client. Read `framework.rs` first, then `boot_properties.rs` for `spring.kafka.*` or `stream.rs` for the
//! Kafka binder.

mod binder_acks;
mod binder_libraries;
mod binding_levels;
mod bindings;
mod boot_properties;
mod bootstrap_libraries;
mod conditions;
mod config_data;
mod config_server;
mod declared;
mod description;
mod expression;
mod framework;
mod keys;
mod misplaced;
mod names;
mod profiles;
mod property_binder;
mod reactive;
mod sources;
mod stray_keys;
mod stream;
mod streams_binder;
mod values;
mod variables;

pub(crate) use self::binder_libraries::{has_cloud_bus, stream_binders};
pub(crate) use self::boot_properties::ACK_MODE;
#[cfg(feature = "tree-sitter")]
pub(crate) use self::boot_properties::{
    TRANSACTION_PREFIX, is_transaction_prefix, releases_without_auto_commit, template_caveats,
};
pub(crate) use self::bootstrap_libraries::bootstrap_sources;
pub(crate) use self::config_server::requested_names;
pub(crate) use self::declared::RequestedClients;
pub(crate) use self::framework::{Spring, kafka_properties};
#[cfg(feature = "lsp")]
pub(crate) use self::keys::constants;
pub(crate) use self::sources::binding_properties;
pub(crate) use self::variables::match_name_style;
#[cfg(feature = "tree-sitter")]
pub(crate) use self::{
    conditions::{BeanCondition, stage_profiles},
    declared::FunctionBean,
    framework::kafka_properties_in,
};
pub(crate) use self::{
    description::PropertyDescription,
    keys::{documented_name, is_known, names, releases_of},
    misplaced::correct_misplaced_property,
    names::kafka_property_name,
};
