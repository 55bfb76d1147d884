//! Explains a setting of any client, broker or framework.

use std::io::{self, Write};

use super::related_rules;
use crate::{
    analysis::rule::{Foreign, KeyOwner},
    input::frameworks::spring::{self, PropertyDescription},
    kafka::{BrokerSetting, KeyId},
    model::framework::{FrameworkKey, Prefixed},
    render::{TextStyle, family_key, foreign_key, key},
};

/// Writes the documentation of the named key. Returns whether the key is known.
pub(super) fn write(name: &str, style: TextStyle, out: &mut dyn Write) -> io::Result<bool> {
    let is_jvm_key = write_jvm_key(name, style, out)?;
    Ok(family_key::write(name, is_jvm_key, style, out)? || is_jvm_key)
}

fn write_jvm_key(name: &str, style: TextStyle, out: &mut dyn Write) -> io::Result<bool> {
    if let Some(id) = KeyId::named(name) {
        key::write(id, &related_rules::rules_for_key(id), style, out)?;
    } else if foreign_key::is_known(name) {
        foreign_key::write(name, &related_rules::rules_for_foreign_key(name), style, out)?;
    } else if let Some(prefixed) = Prefixed::named(name) {
        foreign_key::write_prefixed(name, &prefixed, style, out)?;
        writeln!(out)?;
        return write_jvm_key(prefixed.key.name(), style, out);
    } else if let Some(explained) = PropertyDescription::named(name) {
        foreign_key::write_spring(name, &explained, style, out)?;
        if let Some(id) = explained.key.as_deref().and_then(KeyId::named) {
            writeln!(out)?;
            return write_jvm_key(id.name(), style, out);
        }
    } else {
        return Ok(false);
    }
    Ok(true)
}

/// Returns the intended key for a well-known typo.
pub(super) fn correct_typo(name: &str) -> Option<&'static str> {
    Foreign::named(name)?.meant.map(KeyId::name)
}

/// Returns the names of all known client, broker and framework keys.
pub(super) fn all_names() -> Vec<String> {
    let foreign = Foreign::all().iter().filter(|foreign| foreign.whose != KeyOwner::Typo);
    let names = KeyId::all()
        .map(KeyId::name)
        .chain(FrameworkKey::all().map(|key| key.name))
        .chain(BrokerSetting::all().iter().map(|setting| setting.name))
        .chain(foreign.map(|foreign| foreign.name));
    names.map(str::to_owned).chain(spring::names().map(|name| format!("spring.kafka.{name}"))).collect()
}
