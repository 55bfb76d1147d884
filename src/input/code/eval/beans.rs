//! Spring's beans: the maps that `@Bean` methods share, and the copies of a producer factory.

use std::sync::Arc;

use super::{
    machine::{Frame, Machine},
    names::{ClassRef, find_client_target},
    overloads::Method,
    value::{Call, Operand, SymbolicValue},
};
use crate::{
    input::code::{
        ir::{Function, simple_name},
        jvm::{COPY_FACTORY, KAFKA_TEMPLATE},
        site::{ConfigStep, Location, OpenReason},
    },
    kafka::Role,
};

fn is_bean_of_type(function: &Function, types: &[&str]) -> bool {
    function.modifiers.annotation(&["Bean"]).is_some()
        && function
            .return_type
            .as_ref()
            .is_some_and(|name| types.iter().any(|end| simple_name(name).ends_with(end)))
}

impl Machine<'_> {
    /// Evaluates a `@Bean` method that returns a map. All callers get the same instance.
    pub(super) fn eval_map_bean(
        &mut self,
        method: &Method,
        this: &SymbolicValue,
        at: &Location,
    ) -> Option<SymbolicValue> {
        let Method { class, function } = method;
        let configuration = class.modifiers.annotation(&["Configuration", "SpringBootApplication"])?;
        if !is_bean_of_type(function, &["Map", "Properties"])
            || !function.parameters.is_empty()
            || function.modifiers.is_static
        {
            return None;
        }
        // Without the proxy, each call makes a new map.
        if let Some(is_proxied) = configuration.argument("proxyBeanMethods")
            && self.eval(is_proxied) == SymbolicValue::Boolean(false)
        {
            return None;
        }
        let key = (format!("bean {:p}", Arc::as_ptr(function)), Vec::new());
        let map = self.symbols.results.get(&key).cloned().unwrap_or_else(|| {
            self.run_unconditionally(self.frame.clone(), |machine| {
                machine.invoke(method, this, None, Some(&[]), at)
            })
        });
        self.symbols.results.insert(key, map.clone());
        self.expose_through_field(&map, class, &function.name, at);
        Some(map)
    }

    /// Evaluates a call to `factory.copyWithConfigurationOverride(map)`.
    pub(super) fn copy_factory(&mut self, factory: &SymbolicValue, call: Call<'_>) -> Option<SymbolicValue> {
        let (COPY_FACTORY, [overrides]) = (&**call.name, call.operands) else { return None };
        let operands = &[Operand::non_literal(factory.clone(), call.location), overrides.clone()];
        Some(self.construct(
            find_client_target(&self.frame.class.unit, KAFKA_TEMPLATE)?,
            Call { operands, ..call },
        ))
    }

    /// Returns the producer factory that Spring injects: Spring Boot's if the module has none, or the
    /// module's only one if the current class defines it.
    pub(super) fn injected_factory(&mut self, value: &SymbolicValue, at: &Location) -> Option<SymbolicValue> {
        if !matches!(value, SymbolicValue::Unknown(symbol) if symbol.is_bean) {
            return None;
        }

        let units = self.resolver.environment.files_mentioning("Bean", "DefaultKafkaProducerFactory")?;
        let mut beans = Vec::new();
        for class in units.iter().flat_map(ClassRef::all_in_unit) {
            let functions =
                class.functions.iter().filter(|function| is_bean_of_type(function, &["ProducerFactory"]));
            beans.extend(
                functions.map(|function| Method { class: class.clone(), function: function.clone() }),
            );
        }

        if beans.is_empty() {
            // A library or a customizer may still change it.
            let map = self.new_map();
            self.add_step(map, ConfigStep::Application(Role::Producer, at.clone()));
            self.mark_open(map, OpenReason::InjectedFactory, at);
            return Some(SymbolicValue::Map(map));
        }

        let [bean] = &beans[..] else { return None };
        let is_injected = self.context.stack.len() == 1
            && bean.class == self.frame.class
            && bean.class.functions.iter().any(|function| {
                self.context.stack.contains(&Arc::as_ptr(function))
                    && function.modifiers.annotation(&["Bean"]).is_some()
            });
        if !is_injected {
            return None;
        }

        let this = self.frame.this.clone();
        Some(self.run_unconditionally(Frame::new(bean.class.clone(), this.clone()), |machine| {
            machine.without_recording(|machine| machine.invoke(bean, &this, None, None, at))
        }))
    }
}
