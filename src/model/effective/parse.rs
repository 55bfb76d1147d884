//! Each text that is written → the value that the client makes of it, or why it refuses.

use super::{
    By, Origin, Reason, Setting, Written, classes,
    classes::Lookup,
    is_placeholder_of,
    placeholder::{has_only_unknown_credentials, is_marked_unknown},
    providers,
    stage::{Stage, Throws},
};
use crate::{
    kafka::{Default, KeyId, Type, Validator, Value, key},
    version::release,
};

impl<'a> Stage<'a> {
    /// Parses and validates every key in the client's own order (`ConfigDef.parse`).
    pub(super) fn parse(&mut self) {
        for position in 0..self.settings.len() {
            let definition = self.settings[position].definition;
            let Some(index) = self.settings[position].entry() else {
                if matches!(definition.default, Default::Required) {
                    self.parse_absent(position);
                }
                continue;
            };
            let Written { value: text, by, .. } = self.written[index];
            let setting = &mut self.settings[position];
            (setting.origin, setting.because) = match by {
                By::Entry(_) => (Origin::Written, None),
                By::Framework { because, .. } => (Origin::Framework, Some(because)),
            };
            let value = self.parse_text(definition.key, definition.kind, definition.validator, text);
            let setting = &mut self.settings[position];
            setting.because = setting.because.or(value.is_none().then_some(Setting::SET_AT_RUN_TIME));
            setting.value = value.unwrap_or(Value::Unknown);
        }
    }

    fn parse_absent(&mut self, position: usize) {
        let key = self.settings[position].definition.key;
        self.settings[position].value = if self.complete { Value::Null } else { Value::Unknown };
        let found_before = self.version >= release!("3.3.0") && key != key::BOOTSTRAP_SERVERS;
        if self.complete && !found_before {
            self.refuse(Reason::Missing, key, &[], Throws::CONFIG);
        }
    }

    /// The value, or `None` if it is set at run time.
    fn parse_text(
        &mut self,
        key: KeyId,
        kind: Type,
        validator: Validator,
        text: &'a str,
    ) -> Option<Value<'a>> {
        if providers::resolves(self.version, &self.written, text) {
            // What its provider does not know stays as it is.
            if let Err(refused) = Value::parse(kind, text).and_then(|mut value| value.validate(validator)) {
                self.note(refused.into(), Some(key), &[key::CONFIG_PROVIDERS], Throws::CONFIG, false, None);
            }
            return None;
        }
        let is_unknown = is_marked_unknown(text) || !self.complete && is_placeholder_of(key, text);
        if is_unknown && !(key == key::SASL_JAAS_CONFIG && has_only_unknown_credentials(text)) {
            if !matches!(kind, Type::String | Type::Password) || validator != Validator::Any {
                self.note(Reason::Placeholder, Some(key), &[], Throws::CONFIG, false, None);
            }
            return None;
        }
        let parsed = Value::parse(kind, text).and_then(|mut value| value.validate(validator).map(|()| value));
        Some(match parsed {
            Ok(Value::Text(name)) if kind == Type::Class => {
                match classes::lookup(&name, self.version) {
                    Lookup::Missing => {
                        let exception = classes::missing(&name, self.version, Throws::CONFIG.exception);
                        self.refuse(Reason::ClassNotFound, key, &[], Throws::bare(exception));
                    }
                    Lookup::Elsewhere => {
                        self.note(
                            Reason::ClassNotFound,
                            Some(key),
                            &[],
                            Throws::CONFIG,
                            false,
                            Some(name.to_string()),
                        );
                    }
                    Lookup::Known(_) | Lookup::NoKafkaClass => {}
                }
                Value::Text(name)
            }
            Ok(value) => value,
            Err(refused) => {
                self.refuse(refused.into(), key, &[], Throws::CONFIG);
                Value::Unknown
            }
        })
    }
}
