//! Spring's beans: the maps that `@Bean` methods share, and the copies of a producer factory.

use std::sync::Arc;

use super::{
    machine::{Frame, Machine},
    names::{ClassRef, target_named},
    overloads::Method,
    value::{Call, Operand, Value},
};
use crate::{
    input::code::{
        ir::{Function, simple_name},
        jvm::{COPY_FACTORY, KAFKA_TEMPLATE},
        site::{Location, OpenReason, Step},
    },
    kafka::Role,
};

fn is_bean_of(function: &Function, types: &[&str]) -> bool {
    function.modifiers.annotation(&["Bean"]).is_some()
        && function
            .return_type
            .as_ref()
            .is_some_and(|name| types.iter().any(|end| simple_name(name).ends_with(end)))
}

impl Machine<'_> {
    /// The result of a `@Bean` method that returns a map: all its callers get the same one.
    pub(super) fn shared_map(&mut self, method: &Method, this: &Value, at: &Location) -> Option<Value> {
        let Method { class, function } = method;
        let configuration = class.modifiers.annotation(&["Configuration", "SpringBootApplication"])?;
        if !is_bean_of(function, &["Map", "Properties"])
            || !function.parameters.is_empty()
            || function.modifiers.is_static
        {
            return None;
        }
        // Without the proxy, each call makes a new map.
        if let Some(is_proxied) = configuration.argument("proxyBeanMethods")
            && self.eval(is_proxied) == Value::Boolean(false)
        {
            return None;
        }
        let key = (format!("bean {:p}", Arc::as_ptr(function)), Vec::new());
        let map = self.symbols.results.get(&key).cloned().unwrap_or_else(|| {
            self.in_advance(self.frame.clone(), |machine| machine.invoke(method, this, None, Some(&[]), at))
        });
        self.symbols.results.insert(key, map.clone());
        self.expose(&map, class, &function.name, at);
        Some(map)
    }

    /// `factory.copyWithConfigurationOverride(map)`.
    pub(super) fn copy_factory(&mut self, factory: &Value, call: Call<'_>) -> Option<Value> {
        let (COPY_FACTORY, [overrides]) = (&**call.name, call.operands) else { return None };
        let operands = &[Operand::computed(factory.clone(), call.location), overrides.clone()];
        Some(self.construct(target_named(&self.frame.class.unit, KAFKA_TEMPLATE)?, Call { operands, ..call }))
    }

    /// The producer factory that Spring injects: Spring Boot's if the module has none, or the module's only one if
    /// the current class defines it.
    pub(super) fn injected_factory(&mut self, value: &Value, at: &Location) -> Option<Value> {
        matches!(value, Value::Unknown(symbol) if symbol.is_bean).then_some(())?;
        let units = self.resolver.environment.mentioning("Bean", "DefaultKafkaProducerFactory")?;
        let mut beans = Vec::new();
        for class in units.iter().flat_map(ClassRef::all_in) {
            let functions =
                class.functions.iter().filter(|function| is_bean_of(function, &["ProducerFactory"]));
            beans.extend(
                functions.map(|function| Method { class: class.clone(), function: function.clone() }),
            );
        }
        if beans.is_empty() {
            // A library or a customizer may still change it.
            let map = self.new_map();
            self.add_step(map, Step::Application(Role::Producer, at.clone()));
            self.open(map, OpenReason::InjectedFactory, at);
            return Some(Value::Map(map));
        }
        let [bean] = &beans[..] else { return None };
        let is_injected = self.context.stack.len() == 1
            && bean.class == self.frame.class
            && bean.class.functions.iter().any(|function| {
                self.context.stack.contains(&Arc::as_ptr(function))
                    && function.modifiers.annotation(&["Bean"]).is_some()
            });
        let this = is_injected.then(|| self.frame.this.clone())?;
        Some(self.in_advance(Frame::new(bean.class.clone(), this.clone()), |machine| {
            machine.muted(|machine| machine.invoke(bean, &this, None, None, at))
        }))
    }
}
