//! The `StreamsConfig` bean from which spring-kafka before 2.2 creates its Streams application.

use std::sync::Arc;

use super::{
    machine::Machine,
    names::find_client_target,
    value::{Call, SymbolicValue},
};
use crate::input::code::ir::{ExprKind, Function, LiteralValue};

const NAMES: [&str; 2] = ["defaultKafkaStreamsConfig", "DEFAULT_STREAMS_CONFIG_BEAN_NAME"];

impl Machine<'_> {
    /// Whether the current function defines the configuration of Spring's default Streams application.
    pub(super) fn is_in_streams_bean(&self) -> bool {
        let mut functions = self.frame.class.functions.iter();
        functions.any(|function| self.context.stack == [Arc::as_ptr(function)] && is_streams_bean(function))
    }

    /// Evaluates `new StreamsConfig(map)` like the constructor of the class that later replaced it.
    pub(super) fn construct_streams_bean(&mut self, call: Call<'_>) -> Option<SymbolicValue> {
        let class = "org.springframework.kafka.config.KafkaStreamsConfiguration";
        Some(self.construct(find_client_target(&self.frame.class.unit, class)?, call))
    }
}

fn is_streams_bean(function: &Function) -> bool {
    let Some(bean) = function.modifiers.annotation(&["Bean"]) else { return false };
    let parts = bean.arguments.iter().flat_map(|argument| argument.value.descendants());
    let names = parts.filter_map(|part| match &part.kind {
        ExprKind::Literal(LiteralValue::Text(name)) => Some(name),
        _ => part.last_name(),
    });
    function.return_type.as_ref().is_some_and(|class| class.ends_with("StreamsConfig"))
        && names.chain([&function.name]).any(|name| NAMES.contains(&&**name))
}
