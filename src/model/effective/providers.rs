//! Models config providers, which resolve `${provider:path:key}` in any value from 2.3.0 (KIP-421).

use std::rc::Rc;

use super::{
    RawSetting, Reason, Refusal,
    classes::{ClassLookup, lookup},
    is_unknown,
    problem::Impact,
    resolution::Resolution,
};
use crate::{
    base::version::{Family, Version, release},
    kafka::{ClassKind, KeyId, Role, java_trim, key},
};

const FILE_PROVIDER: &str = "org.apache.kafka.common.config.provider.FileConfigProvider";
const ENVIRONMENT_PROVIDER: &str = "org.apache.kafka.common.config.provider.EnvVarConfigProvider";

/// Whether `text` contains a reference to a config provider that the file declares.
pub(super) fn uses_declared_provider(version: Version, settings: &[RawSetting<'_>], text: &str) -> bool {
    version >= release!("2.3.0")
        && text.contains('$')
        && references(text).any(|reference| provider_class(settings, reference.provider).is_some())
}

/// A `${provider:path:key}` reference. The path is optional.
#[derive(Clone, Copy)]
struct ProviderReference<'a> {
    provider: &'a str,
    path: &'a str,
}

/// Returns the config provider references in a value.
fn references(text: &str) -> impl Iterator<Item = ProviderReference<'_>> {
    text.split("${")
        .skip(1)
        .filter_map(|after| after.split_once('}'))
        .filter_map(|(inner, _)| inner.split_once(':'))
        .map(|(provider, rest)| ProviderReference {
            provider,
            path: rest.split_once(':').map_or("", |(path, _)| path),
        })
}

/// Returns the class of a declared provider. Kafka splits the provider names at commas without trimming them,
/// up to 4.4.0.
fn provider_class<'a>(settings: &[RawSetting<'a>], name: &str) -> Option<&'a str> {
    let names = last_value(settings, "config.providers")?;
    let declared = is_unknown(names, true) || names.split(',').any(|declared| declared == name);
    if declared { last_value(settings, &class_key(name)) } else { None }
}

fn class_key(name: &str) -> String {
    format!("config.providers.{name}.class")
}

fn last_value<'a>(settings: &[RawSetting<'a>], key: &str) -> Option<&'a str> {
    settings.iter().rev().find(|line| line.key == key).map(|line| line.value)
}

/// Returns the start-up failures caused by the declared config providers. These apply to any Kafka
/// configuration object, including a framework's, before it creates a client.
pub fn provider_refusals(version: Version, settings: &[RawSetting<'_>]) -> Vec<Refusal> {
    if version.family() != Family::Java || last_value(settings, "config.providers").is_none() {
        return Vec::new();
    }

    let Some(mut config) = Resolution::new(Role::Producer, version, settings, true) else {
        return Vec::new();
    };
    config.load_providers();
    config.finish().refusals
}

impl Resolution<'_> {
    /// Checks every declared provider, and then the references to it
    /// (`AbstractConfig.instantiateConfigProviders`, `resolveConfigVariables`).
    pub(super) fn load_providers(&mut self) {
        if self.version < release!("2.3.0") {
            return;
        }
        let settings = Rc::clone(&self.raw_settings);
        let Some(names) = last_value(&settings, "config.providers") else { return };
        for name in sort_like_java_hash_map(names.split(',').collect()) {
            if let Some(class) = last_value(&settings, &class_key(name)) {
                self.load_provider(name, class);
            }
        }
        for line in &*settings {
            // The file may be missing, and the provider of environment variables accepts no path.
            let may_fail = |reference: ProviderReference<'_>| {
                !reference.path.is_empty()
                    && provider_class(&settings, reference.provider)
                        .is_some_and(|class| matches!(java_trim(class), FILE_PROVIDER | ENVIRONMENT_PROVIDER))
            };
            if references(line.value).any(may_fail) {
                // The key that refers to the file may be application-defined.
                let key = KeyId::named(line.key).unwrap_or(key::CONFIG_PROVIDERS);
                self.reject(
                    Reason::ConfigProviderFile,
                    key,
                    &[key::CONFIG_PROVIDERS],
                    Impact::CONFIG.into_uncertain(),
                );
            }
        }
    }

    fn load_provider(&mut self, name: &str, class: &str) {
        let (certain, exception) = match lookup(class, self.version) {
            ClassLookup::Known(provider) if provider.kind == ClassKind::ConfigProvider => {
                self.check_allowed_paths(name, provider.name);
                return;
            }
            ClassLookup::Known(_) | ClassLookup::Unrelated => (true, "ClassCastException"),
            ClassLookup::Missing => (true, "ConfigException"),
            ClassLookup::External => (false, "ConfigException"),
        };

        let part = Some(class_key(name));
        self.record(
            Reason::ConfigProviderClass,
            None,
            &[key::CONFIG_PROVIDERS],
            Impact::throws(exception).certain_if(certain),
        )
        .part = part;
    }

    /// Checks a provider's `allowed.paths`, each of which must be absolute and exist (`AllowedPaths`, 3.8.0).
    fn check_allowed_paths(&mut self, name: &str, class: &str) {
        let reads_files = class == FILE_PROVIDER || class.ends_with(".DirectoryConfigProvider");
        if !reads_files || self.version < release!("3.8.0") {
            return;
        }

        let key = format!("config.providers.{name}.param.allowed.paths");
        let Some(paths) = last_value(&self.raw_settings, &key) else { return };
        for path in paths.split(',').filter(|path| !path.is_empty()) {
            let relative = !path.starts_with('/') && !is_unknown(path, self.is_complete);
            let key = Some(key::CONFIG_PROVIDERS);
            self.record(Reason::ConfigProviderFile, key, &[], Impact::CONFIG.certain_if(relative)).part =
                Some(path.to_owned());
        }
    }
}

/// Sorts names in the iteration order of a `java.util.HashMap`, in which the client stores its providers.
fn sort_like_java_hash_map(mut names: Vec<&str>) -> Vec<&str> {
    let mut buckets = 16;
    while names.len() * 4 > buckets * 3 {
        buckets *= 2;
    }
    names.sort_by_key(|name| {
        let hash =
            name.encode_utf16().fold(0_u32, |hash, unit| hash.wrapping_mul(31).wrapping_add(u32::from(unit)));
        (hash ^ (hash >> 16)) as usize & (buckets - 1)
    });
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_provider_and_path_of_references() {
        let all =
            |text| references(text).map(|reference| (reference.provider, reference.path)).collect::<Vec<_>>();
        assert_eq!(all("${file:/etc/x:password}"), [("file", "/etc/x")]);
        assert_eq!(all("a ${env:X} b ${vault:p:k}"), [("env", ""), ("vault", "p")]);
        assert!(all("${plain}").is_empty());
        assert!(all("${open").is_empty());
    }
}
