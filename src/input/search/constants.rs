//! Finds the delivery settings whose value is a named constant, which the search takes for no value.

use super::{
    comments::without_comments,
    names::guarantee_key,
    occurrence::for_each_name,
    outline::Outline,
    weak::{Weakening, strong_value},
};
use crate::{
    base::source::{Source, Span},
    input::layout::is_source_code,
    kafka::DeliveryGuarantee,
};

/// Returns each delivery key that a file writes. One that Kafka code sets to a constant has the guarantee that it decides.
pub(crate) fn written_keys(source: &Source) -> Vec<(&'static str, Span, Option<DeliveryGuarantee>)> {
    let is_kafka_code = is_source_code(source.file_name()) && source.contains_any(&["afka"]);
    let text = without_comments(source.file_name(), source.bytes());
    let is_delivery_name = |name: &str| guarantee_key(name).is_some();

    let mut keys = Vec::new();
    for (index, line) in Outline::new(&text).lines.iter().enumerate() {
        for_each_name(line.code, index, is_delivery_name, |name, offset| {
            let Some(key) = guarantee_key(name.text) else { return };
            let after_name = name.after.trim_start_matches(['"', '\'', ']', ' ']);
            let Some(value) = after_name.strip_prefix([',', '=', ':']) else { return };

            let guarantee = if is_kafka_code { guarantee_of_constant(key, value.trim_start()) } else { None };
            keys.push((key, Span::at(line.span.start + offset), guarantee));
        });
    }
    keys
}

fn guarantee_of_constant(key: &'static str, text: &str) -> Option<DeliveryGuarantee> {
    let name = text.split([',', ')', ';', ' ', '}']).next()?.rsplit('.').next()?;
    let is_constant = name.starts_with(char::is_uppercase)
        && name.chars().all(|next| matches!(next, 'A'..='Z' | '0'..='9' | '_'));
    if !is_constant || Weakening::of(key, text).is_some() {
        return None;
    }
    ["all", "true", "false", "read_committed", "exactly_once"]
        .into_iter()
        .find_map(|word| Some(strong_value(key, word)?.0))
}
