//! Rewrites the keys in help text and fix titles to the spelling that the user's file needs.
//!
//! Rules use Kafka's names. A file may need a prefix, a framework's property or an environment variable.

use std::borrow::Cow;

use super::{
    client_context::ClientContext,
    completeness::unprefixed_key,
    definition::KeyRef,
    input::RuleInput,
    message::{self, Rendered},
};
use crate::{
    base::version::Family,
    input::client::{Client, ClientEntry},
    kafka::KeyId,
    model::{effective::SetBy, resolve::section_prefix},
};

/// Rewrites the keys in a client finding's help and fix title to the file's spelling. Keys that are not set
/// get the prefix of the setting `anchor`.
pub(super) fn respell_for_client(rendered: &mut Rendered, cx: &ClientContext<'_>, anchor: Option<KeyRef>) {
    let client = cx.own.file.client;
    if cx.own.effective.version.family() != Family::Java {
        return respell_for_family(rendered, cx);
    }

    let prefix = anchor
        .and_then(|key| cx.key_name(key)?.strip_suffix(key.key()?.name()))
        .filter(|prefix| !prefix.is_empty());
    let prefix = prefix
        .or_else(|| cx.inner.is_none().then(|| section_prefix(client, cx.own.effective)))
        .unwrap_or_default();

    respell(rendered, |name| match KeyId::named(name).and_then(|key| cx.own.effective.setting(key)) {
        Some(setting) => Some(match setting.by {
            Some(SetBy::Entry(index)) => client.entry(index).raw_key().to_owned(),
            _ => client.name_of(&format!("{prefix}{}", setting.definition.key.name())),
        }),
        None => raw_key(client, name),
    });
}

/// Replaces Java key names with those of the client's family, in the message as well as in the help and fix
/// title.
fn respell_for_family(rendered: &mut Rendered, cx: &ClientContext<'_>) {
    let client = cx.own.file.client;
    let family = cx.own.effective.version.family();
    let spelling = |name: &str| {
        let native = KeyId::named_in(family, name);
        let key = KeyRef::Own(native.or_else(|| KeyId::named(name)?.counterpart(family))?);
        let is_kept = native.is_some() && cx.entry(key).is_none();
        Some(client.name_of(if is_kept { name } else { cx.key_name(key)? }))
    };
    respell(rendered, spelling);
    rendered.message.reword(|text| respell_text(text, &spelling));

    // The Python clients take their values as Python literals.
    if matches!(family, Family::KafkaPython | Family::Aiokafka) {
        let in_python = |text: &str| {
            text.replace("=true", "=True").replace("=false", "=False").replace("=all", "=\"all\"")
        };
        reword_advice(rendered, in_python);
        rendered.message.reword(in_python);
    }
}

/// Rewrites the keys in a file finding's help and fix title to the file's spelling. File rules already
/// include any framework prefix.
///
/// The correction of a `misspelled` entry keeps its prefix, so that it applies to the same clients.
pub(super) fn respell_for_file(
    rendered: &mut Rendered,
    file: &RuleInput<'_>,
    misspelled: Option<ClientEntry<'_>>,
) {
    let prefix = misspelled
        .and_then(|entry| entry.raw_key().strip_suffix(entry.key))
        .filter(|prefix| prefix.ends_with('.'));
    if file.client.is_part() {
        respell(rendered, |name| {
            let is_setting = || unprefixed_key(name).is_some() || file.is_relevant_key(name);
            match prefix {
                Some(prefix) if is_setting() => Some(format!("{prefix}{name}")),
                _ => raw_key(file.client, name).or_else(|| is_setting().then(|| file.client.name_of(name))),
            }
        });
    }
}

fn raw_key(client: &Client, key: &str) -> Option<String> {
    client.last(key).map(|entry| entry.raw_key().to_owned())
}

fn respell(rendered: &mut Rendered, spelling: impl Fn(&str) -> Option<String>) {
    reword_advice(rendered, |text| respell_text(text, &spelling));
}

/// Changes the words of the help and of the fix's title.
fn reword_advice(rendered: &mut Rendered, change: impl Fn(&str) -> String) {
    for text in rendered.advice.texts_mut().chain(rendered.fix.iter_mut().map(|fix| fix.action.to_mut())) {
        *text = change(text);
    }
}

fn respell_text(text: &str, spelling: &impl Fn(&str) -> Option<String>) -> String {
    text.split_inclusive(' ').map(|word| respell_word(word, spelling)).collect()
}

/// Rewrites the key at the start of `word` using `spelling`. A key without a dot must be followed by `=`,
/// because names such as `retries` are also English words.
fn respell_word<'a>(word: &'a str, spelling: &impl Fn(&str) -> Option<String>) -> Cow<'a, str> {
    let (name, rest) = word.split_at(word.find([' ', '=', ',', ';', ':', ')']).unwrap_or(word.len()));
    let spelled = if name.contains('.') || rest.starts_with('=') { spelling(name) } else { None };
    spelled
        .filter(|spelled| spelled != name)
        .map_or(word.into(), |spelled| (message::display_key(&spelled) + rest).into())
}
