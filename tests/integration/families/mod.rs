//! librdkafka, kafka-python and aiokafka: the resolvers against the real libraries, and every command.

mod code;
mod commands;
mod files;
mod releases;
mod replay;
mod support;
