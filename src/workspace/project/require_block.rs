//! Parses and validates the `[[require]]` blocks of `ackward.toml`.

use std::{collections::BTreeMap, sync::Arc};

use schemars::JsonSchema;
use serde::Deserialize;

use super::{error::ProjectError, nearest, spanned::Spanned};
use crate::{
    analysis::rows::Requirement,
    analysis::rule::{PROCESSING_GUARANTEE, PROCESSING_MODES, ValueConstraint},
    base::{
        source::Source,
        text::{join_and, join_or},
        version::{Version, VersionSet},
    },
    kafka::{ClientType, DeliveryGuarantee, KeyId, SerializerKey, family::property, is_secret_key},
};

/// Guarantees and settings that clients must have.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default, rename_all = "kebab-case")]
pub(super) struct Require {
    /// Globs of the files whose clients must meet the requirement. The default is every file.
    pub(super) paths: Vec<Spanned<String>>,
    /// The application profiles that the requirement applies to. The default is all.
    pub(super) profiles: Vec<Spanned<String>>,
    /// The services that the requirement applies to, as `ackward guarantees` names them. The default is all.
    pub(super) services: Vec<Spanned<String>>,
    /// `acks-all`, `idempotent`, `ordered` and `transactional` apply to producers, `read-committed` and
    /// `manual-commit` to consumers.
    guarantees: Vec<Spanned<String>>,
    /// The allowed effective values, by setting: one value, a list, `{ min = …, max = … }` or `{ matches = "…" }`.
    settings: BTreeMap<Spanned<String>, RequiredValues>,
    /// Accepts what the repository says, although an outside source such as Vault or a Secret could override it.
    as_written: bool,
    /// The oldest release of kafka-clients that Java clients may use, such as `"3.2.0"`.
    min_client: Option<Spanned<String>>,
    /// Your own text, which is added to each finding of this requirement.
    message: Option<String>,
    /// If false, the findings are infos that fail no run. Use this to announce a requirement.
    enforce: Option<bool>,
}

impl Require {
    /// Returns the patterns under which the block is indexed: its paths, or else its services.
    pub(super) fn index_terms(&self) -> &[Spanned<String>] {
        if self.paths.is_empty() { &self.services } else { &self.paths }
    }
}

/// The allowed values of a setting: one value, a list, a range or a pattern.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(
    rename = "Values",
    untagged,
    deny_unknown_fields,
    expecting = "expected a value, a list of values, or a table with `min`, `max` or `matches`"
)]
enum RequiredValues {
    One(Scalar),
    List(Vec<Scalar>),
    Range {
        min: Option<i64>,
        max: Option<i64>,
    },
    Pattern {
        /// A regular expression that the whole value must match.
        matches: String,
    },
}

#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(untagged)]
enum Scalar {
    Flag(bool),
    Number(i64),
    Text(String),
}

impl Scalar {
    fn text(&self) -> String {
        match self {
            Self::Flag(flag) => flag.to_string(),
            Self::Number(number) => number.to_string(),
            Self::Text(text) => text.clone(),
        }
    }
}

impl Spanned<Require> {
    /// Validates the guarantees and settings, and builds the requirement. `source` is the file that defines
    /// it.
    pub(super) fn validate(&self, source: &Source) -> Result<Arc<Requirement>, ProjectError> {
        let Require { profiles, services, guarantees, settings, min_client, message, .. } = &self.value;
        if guarantees.is_empty() && settings.is_empty() && min_client.is_none() {
            let message = "`guarantees`, `settings` or `min-client` is missing";
            return Err(ProjectError::at(source, self.span().start, message.into()));
        }

        let error = |at: &Spanned<String>, message| ProjectError::at(source, at.span().start, message);
        let guarantees = guarantees
            .iter()
            .map(|name| parse_guarantee(&name.value).map_err(|message| error(name, message)));
        let min_client = min_client
            .as_ref()
            .map(|release| parse_minimum(&release.value).map_err(|message| error(release, message)));
        // The message of a finding is one line.
        let message = message.as_ref().map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));

        let names = |list: &[Spanned<String>]| list.iter().map(|name| name.value.clone()).collect();
        let mut requirement = Requirement {
            origin: format!("{}:{}", source.name(), source.line_at(self.span().start)),
            offset: self.span().start,
            services: names(services),
            profiles: names(profiles),
            editable_profiles: names(profiles),
            accepts_written: self.value.as_written,
            guarantees: guarantees.collect::<Result<_, _>>()?,
            min_client: min_client.transpose()?,
            message: message.filter(|text| !text.is_empty()).map(Arc::from),
            is_unenforced: self.value.enforce == Some(false),
            ..Requirement::default()
        };
        for (name, values) in settings {
            add_setting(&mut requirement, &name.value, values).map_err(|message| error(name, message))?;
        }
        Ok(Arc::new(requirement))
    }
}

fn add_setting(requirement: &mut Requirement, name: &str, values: &RequiredValues) -> Result<(), String> {
    if name == PROCESSING_GUARANTEE {
        requirement.processing = Some(parse_processing(values)?);
    } else if let Some(key) = SerializerKey::named(name) {
        requirement.serializer_settings.push((key, parse_constraint(name, values)?));
    } else {
        requirement.settings.push(parse_allowed_values(name, values)?);
    }
    Ok(())
}

/// Parses `min-client`. A partial version such as `3.2` means its first patch.
fn parse_minimum(text: &str) -> Result<Version, String> {
    let prefix = format!("{}.", text.trim());
    VersionSet::ALL.iter().find(|release| format!("{release}.").starts_with(&prefix)).ok_or_else(|| {
        format!("`{text}` is not a release of kafka-clients; the known ones are {}", VersionSet::ALL)
    })
}

/// Looks up a guarantee by name. The error message includes a suggestion.
pub(crate) fn parse_guarantee(name: &str) -> Result<DeliveryGuarantee, String> {
    DeliveryGuarantee::named(name.trim()).ok_or_else(|| {
        let names = DeliveryGuarantee::ALL.map(DeliveryGuarantee::name);
        let hint = nearest::closest_name(name, names.into_iter()).map_or_else(
            || {
                if name.to_lowercase().starts_with("exactly") {
                    "require transactional,read-committed,manual-commit".into()
                } else {
                    format!("the guarantees are {}", join_and(&names))
                }
            },
            |suggestion| format!("did you mean `{suggestion}`?"),
        );
        format!("unknown guarantee `{name}`; {hint}")
    })
}

fn parse_allowed_values(name: &str, values: &RequiredValues) -> Result<(KeyId, ValueConstraint), String> {
    let is_client_key = |key: &KeyId| ClientType::ALL.into_iter().any(|client| key.is_known_to(client));
    let Some(key) = KeyId::named_in_any_family(name).find(is_client_key) else {
        reject_secret(name)?;
        let names = KeyId::all().map(KeyId::name).chain(SerializerKey::all().map(|key| key.name));
        let suggestion = nearest::closest_name(name, names);
        let hint = suggestion.map_or_default(|suggestion| format!("; did you mean `{suggestion}`?"));
        return Err(format!("unknown client setting `{name}`{hint}"));
    };

    // A requirement applies to every library under the Java client's key. The partitioners of librdkafka have no class in Java.
    let key = if key == property::PARTITIONER { key } else { key.java_or_self() };
    Ok((key, parse_constraint(name, values)?))
}

fn parse_processing(values: &RequiredValues) -> Result<ValueConstraint, String> {
    match parse_constraint(PROCESSING_GUARANTEE, values)? {
        ValueConstraint::OneOf(modes) if modes.iter().all(|mode| PROCESSING_MODES.contains(&&**mode)) => {
            Ok(ValueConstraint::OneOf(modes))
        }
        _ => Err(format!("`{PROCESSING_GUARANTEE}` must be {}", join_or(&PROCESSING_MODES))),
    }
}

fn reject_secret(name: &str) -> Result<(), String> {
    if is_secret_key(name) {
        Err(format!("`{name}` is a secret, so its value cannot be required"))
    } else {
        Ok(())
    }
}

fn parse_constraint(name: &str, values: &RequiredValues) -> Result<ValueConstraint, String> {
    if SerializerKey::named(name).is_none() {
        reject_secret(name)?;
    }
    match values {
        RequiredValues::Pattern { matches } => ValueConstraint::pattern(name, matches).map_err(|error| {
            // The lines before the last one repeat the pattern.
            let error = error.to_string();
            let cause = error.lines().last().unwrap_or_default().trim_start_matches("error: ");
            format!("invalid pattern for `{name}`: {cause}")
        }),
        RequiredValues::List(values) if values.is_empty() => Err(format!("`{name}` allows no value")),
        RequiredValues::Range { min: None, max: None } => {
            Err(format!("`{name}` needs `min`, `max` or `matches`"))
        }
        RequiredValues::Range { min: Some(min), max: Some(max) } if min > max => {
            Err(format!("`{name}` allows no value"))
        }
        RequiredValues::Range { min, max } => Ok(ValueConstraint::Range { min: *min, max: *max }),
        RequiredValues::List(values) => Ok(ValueConstraint::OneOf(values.iter().map(Scalar::text).collect())),
        RequiredValues::One(value) => Ok(ValueConstraint::OneOf(vec![value.text()])),
    }
}
