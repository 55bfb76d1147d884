//! Parses each explicit setting as the Java client does, and records a failure for each invalid value.

use super::{
    Reason, Setting, classes,
    classes::ClassLookup,
    is_placeholder_of,
    placeholder::{has_only_unknown_credentials, is_unknown},
    problem::Impact,
    providers,
    resolution::Resolution,
};
use crate::{
    base::version::release,
    kafka::{Default, KeyId, Type, Validator, Value, key},
};

impl<'a> Resolution<'a> {
    /// Parses and validates every key in the client's own order (`ConfigDef.parse`).
    pub(super) fn parse(&mut self) {
        for position in 0..self.settings.len() {
            let Setting { definition, by, .. } = self.settings[position];
            if let Some(by) = by
                && let Some(text) = self.raw_value(definition.key)
            {
                let value = self.parse_text(definition.key, definition.kind, definition.validator, text);
                let is_set_at_run_time = value.is_none();
                self.set(definition.key, value.unwrap_or(Value::Unknown), by, is_set_at_run_time);
            } else if matches!(definition.default, Default::Required) {
                self.handle_missing_required_key(position);
            }
        }
    }

    fn handle_missing_required_key(&mut self, position: usize) {
        let key = self.settings[position].definition.key;
        self.settings[position].value = if self.is_complete { Value::Null } else { Value::Unknown };
        let found_before = self.version >= release!("3.3.0") && key != key::BOOTSTRAP_SERVERS;
        if self.is_complete && !found_before {
            self.reject(Reason::Missing, key, &[], Impact::CONFIG);
        }
    }

    /// Parses and validates one value. Returns `None` if it is only known at run time.
    fn parse_text(
        &mut self,
        key: KeyId,
        kind: Type,
        validator: Validator,
        text: &'a str,
    ) -> Option<Value<'a>> {
        if providers::uses_declared_provider(self.version, &self.raw_settings, text) {
            // A reference that the provider cannot resolve is left unchanged, and may then be invalid.
            if let Err(error) = Value::parse(kind, text).and_then(|mut value| value.validate(validator)) {
                self.reject(
                    Reason::from(error),
                    key,
                    &[key::CONFIG_PROVIDERS],
                    Impact::CONFIG.into_uncertain(),
                );
            }
            return None;
        }

        let is_unknown = if self.is_complete { is_unknown(text, true) } else { is_placeholder_of(key, text) };
        if is_unknown && !(key == key::SASL_JAAS_CONFIG && has_only_unknown_credentials(text)) {
            if !matches!(kind, Type::String | Type::Password) || validator != Validator::Any {
                self.reject(Reason::Placeholder, key, &[], Impact::CONFIG.into_uncertain());
            }
            return None;
        }

        let parsed = Value::parse(kind, text).and_then(|mut value| value.validate(validator).map(|()| value));
        let value = parsed.unwrap_or_else(|error| {
            self.reject(Reason::from(error), key, &[], Impact::CONFIG);
            Value::Unknown
        });
        if kind == Type::Class
            && let Value::Text(name) = &value
        {
            self.check_class_exists(key, name);
        }
        Some(value)
    }

    /// Records a failure if the class of a CLASS setting is missing, or a possible one if it may be.
    fn check_class_exists(&mut self, key: KeyId, name: &str) {
        match classes::lookup(name, self.version) {
            ClassLookup::Missing => {
                let exception =
                    classes::missing_class_exception(name, self.version, Impact::CONFIG.exception);
                self.reject(Reason::ClassNotFound, key, &[], Impact::throws(exception));
            }
            ClassLookup::External => {
                self.record(Reason::ClassNotFound, Some(key), &[], Impact::CONFIG.into_uncertain()).part =
                    Some(name.to_owned());
            }
            ClassLookup::Known(_) | ClassLookup::Unrelated => {}
        }
    }
}
