//! Models the constructors of kafka-python and aiokafka.

mod aiokafka;
mod arguments;
mod consumer;
mod producer;

use self::arguments::{
    CONFIGURATION_ERROR, TYPE_ERROR, bind_arguments, check_security_protocol, producer_validation_error,
};
use super::{Impact, family_guarantees, resolution::Resolution};
use crate::kafka::ClientType;

pub(super) fn run_kafka_python(config: &mut Resolution<'_>) {
    let is_producer = config.client == ClientType::Producer;
    bind_arguments(config, if is_producer { producer_validation_error(config) } else { CONFIGURATION_ERROR });
    match config.client {
        ClientType::Producer => producer::construct(config),
        ClientType::Consumer => consumer::construct(config),
        ClientType::Admin => {}
    }
    // kafka-python does not read `security_protocol` until it first connects.
    check_security_protocol(config, Impact::STARTS);
    family_guarantees::derive(config);
}

pub(super) fn run_aiokafka(config: &mut Resolution<'_>) {
    bind_arguments(config, TYPE_ERROR);
    aiokafka::construct(config);
    family_guarantees::derive(config);
}
