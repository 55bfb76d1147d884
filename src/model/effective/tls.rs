//! Models the TLS set-up during client construction: the engine, its algorithms and its stores
//! (`SslFactory`).

use super::{Reason, classes::ClassLookup, problem::Impact, resolution::Resolution};
use crate::{
    base::version::release,
    kafka::{ClassKind, KeyId, key},
};

impl Resolution<'_> {
    pub(super) fn check_tls(&mut self) {
        // A custom engine factory may interpret the settings in any way
        // (`SslFactory.instantiateSslEngineFactory`, 2.6.0).
        self.instantiate_and_cast(key::SSL_ENGINE_FACTORY_CLASS, ClassKind::SslEngineFactory);
        if matches!(self.configured_class(key::SSL_ENGINE_FACTORY_CLASS), Some(ClassLookup::External)) {
            return;
        }

        if self.version >= release!("0.10.1.0") {
            self.check_algorithm(
                key::SSL_SECURE_RANDOM_IMPLEMENTATION,
                &["SHA1PRNG", "DRBG"],
                Reason::SslAlgorithm,
            );
        }

        // Check the stores. From 2.6.0 (`DefaultSslEngineFactory`) their files are loaded immediately. Earlier
        // releases load them on demand.
        let files_first = self.version >= release!("2.6.0");
        self.check_key_store(StorePhase::Settings);
        if files_first {
            self.check_key_store(StorePhase::File);
        }
        self.check_store(&TRUST_STORE, StorePhase::Settings);
        if files_first {
            self.check_store(&TRUST_STORE, StorePhase::File);
        }

        // Create the context and its key manager.
        self.check_ssl_context();
        if self.version >= release!("2.3.0") || self.is_set(key::SSL_KEYSTORE_LOCATION) {
            self.check_algorithm(
                key::SSL_KEYMANAGER_ALGORITHM,
                &["SunX509", "NewSunX509", "PKIX"],
                Reason::SslAlgorithm,
            );
        }
        if !files_first {
            self.check_key_store(StorePhase::File);
        }

        // Create the trust manager.
        let trust_algorithms = ["PKIX", "SunX509", "X509", "X.509", "SunPKIX"];
        self.check_algorithm(key::SSL_TRUSTMANAGER_ALGORITHM, &trust_algorithms, Reason::SslAlgorithm);
        if !files_first {
            self.check_store(&TRUST_STORE, StorePhase::File);
        }

        // Initialise the context.
        if self.uses_default_ssl_context() {
            self.reject(
                Reason::SslProtocol,
                key::SSL_PROTOCOL,
                &[],
                Impact::throws_wrapped("KeyManagementException"),
            );
        }
    }

    /// Whether `ssl.protocol` selects the JVM's `Default` context, which cannot be initialised.
    fn uses_default_ssl_context(&self) -> bool {
        self.text(key::SSL_PROTOCOL).is_some_and(|name| name.eq_ignore_ascii_case("Default"))
    }

    /// Checks the provider, if one is set, and then the protocol, like `SSLContext.getInstance`.
    fn check_ssl_context(&mut self) {
        let provider = self.text(key::SSL_PROVIDER);
        let blank = provider == Some("");
        let other = provider.is_some_and(|provider| !matches!(provider, "" | "SunJSSE"));
        if blank {
            self.reject(
                Reason::SslAlgorithm,
                key::SSL_PROVIDER,
                &[],
                Impact::throws_wrapped("IllegalArgumentException"),
            );
        }
        if other {
            let throws = Impact::throws_wrapped("NoSuchProviderException");
            self.reject(Reason::SslAlgorithm, key::SSL_PROVIDER, &[], throws.into_uncertain());
            // Even an installed provider may not support TLS.
            self.reject(
                Reason::SslProtocol,
                key::SSL_PROTOCOL,
                &[],
                Impact::throws_wrapped("NoSuchAlgorithmException").into_uncertain(),
            );
        }
        if !self.uses_default_ssl_context() {
            self.check_algorithm(key::SSL_PROTOCOL, TLS_NAMES, Reason::SslProtocol);
        }
    }

    /// Records a possible failure if the configured algorithm is not in `standard_names`, which every JVM
    /// supports.
    fn check_algorithm(&mut self, key: KeyId, standard_names: &[&str], reason: Reason) {
        let Some(name) = self.text(key) else { return };
        let is_standard = || standard_names.iter().any(|standard| standard.eq_ignore_ascii_case(name));
        if self.is_set(key) && !is_standard() {
            self.reject(
                reason,
                key,
                &[],
                Impact::throws_wrapped("NoSuchAlgorithmException").into_uncertain(),
            );
        }
    }

    /// Checks the keystore like `DefaultSslEngineFactory.createKeystore` (`SslFactory` before 2.6.0).
    fn check_key_store(&mut self, phase: StorePhase) {
        let chain = self.is_set(key::SSL_KEYSTORE_CERTIFICATE_CHAIN);
        let private = self.is_set(key::SSL_KEYSTORE_KEY);
        match (private, chain, phase) {
            (true, false, StorePhase::Settings) => {
                self.reject_store_settings(key::SSL_KEYSTORE_KEY, key::SSL_KEYSTORE_CERTIFICATE_CHAIN);
            }
            (false, true, StorePhase::Settings) => {
                self.reject_store_settings(key::SSL_KEYSTORE_CERTIFICATE_CHAIN, key::SSL_KEYSTORE_KEY);
            }
            (true, false, StorePhase::File) | (false, true, StorePhase::File) => {}
            _ => self.check_store(&KEY_STORE, phase),
        }
    }

    fn check_store(&mut self, store: &Store, phase: StorePhase) {
        // Assume that an unknown store type is consistent with the other settings.
        let suits_pem = || self.is_set(store.inline) || !self.is_set(store.password);
        let pem = self.known_value(store.kind).map_or_else(suits_pem, |kind| kind.as_text() == Some("PEM"));
        if !self.is_set(store.inline) {
            self.check_store_file(store, pem, phase);
        } else if !pem || self.is_set(store.location) {
            // Inline keys and certificates (KIP-651) require the type PEM.
            if phase == StorePhase::Settings {
                self.reject_store_settings(store.inline, store.kind);
            }
        } else if self.is_set(store.password) {
            if phase == StorePhase::Settings {
                self.reject_store_settings(store.password, store.inline);
            }
        } else if let (Some(text), StorePhase::File) = (self.text(store.inline), phase) {
            // Only `PemStore` can validate the text between the markers.
            let certain =
                !text.split_once("-----BEGIN ").is_some_and(|(_, block)| block.contains("-----END "));
            let throws = Impact::throws_wrapped("InvalidConfigurationException");
            self.reject(Reason::Keystore, store.inline, &[store.kind], throws.certain_if(certain));
        }
    }

    /// Checks a file-based store. A password without a location is rejected; whether the file is readable
    /// depends on the machine.
    fn check_store_file(&mut self, store: &Store, pem: bool, phase: StorePhase) {
        let has_password = self.is_set(store.password);
        let has_keys = store.inline == key::SSL_KEYSTORE_KEY;
        let pem = pem && self.version >= release!("2.7.0");
        let needs_key_password = pem && has_keys && self.version < release!("3.3.0");
        let needs_password = !pem && (has_keys || self.version < release!("0.11.0.0"));

        let conflict = match self.is_set(store.location) {
            false => has_password.then_some((store.password, store.location)),
            true if pem && has_password => Some((store.password, store.location)),
            true if needs_key_password && !self.is_set(key::SSL_KEY_PASSWORD) => {
                Some((key::SSL_KEY_PASSWORD, store.location))
            }
            true => (needs_password && !has_password).then_some((store.location, store.password)),
        };

        match (conflict, phase) {
            (Some((key, with)), StorePhase::Settings) => self.reject_store_settings(key, with),
            (None, StorePhase::File) if self.is_set(store.location) => {
                let throws = Impact::throws_wrapped(self.unreadable_store_exception(store, pem));
                self.reject(Reason::Keystore, store.location, &[], throws.into_uncertain());
            }
            _ => {}
        }
    }

    /// Returns the exception for a store that cannot be read. Up to 1.0.2 the client checks the type before
    /// the file.
    fn unreadable_store_exception(&self, store: &Store, pem: bool) -> &'static str {
        let kind = self.text(store.kind).unwrap_or_default();
        let is_standard_type = ["JKS", "PKCS12"].iter().any(|standard| standard.eq_ignore_ascii_case(kind));
        if pem {
            "InvalidConfigurationException"
        } else if self.version < release!("1.1.0") && !is_standard_type {
            "KeyStoreException"
        } else if self.version < release!("2.1.0") {
            "FileNotFoundException"
        } else {
            "KafkaException"
        }
    }

    /// Records a failure for two inconsistent store settings. It is uncertain if one is absent from an
    /// incomplete configuration, because code may set it.
    fn reject_store_settings(&mut self, key: KeyId, with: KeyId) {
        let exception =
            if self.version < release!("2.7.0") { "KafkaException" } else { "InvalidConfigurationException" };
        let certain = self.is_complete || (self.is_set(key) && self.is_set(with));
        self.reject(Reason::Keystore, key, &[with], Impact::throws_wrapped(exception).certain_if(certain));
    }
}

/// The phase of checking a store: validating that its settings are consistent, or loading its file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StorePhase {
    Settings,
    File,
}

/// The setting keys that configure a keystore or truststore.
struct Store {
    kind: KeyId,
    location: KeyId,
    password: KeyId,
    /// The key whose value is inline PEM text.
    inline: KeyId,
}

const KEY_STORE: Store = Store {
    kind: key::SSL_KEYSTORE_TYPE,
    location: key::SSL_KEYSTORE_LOCATION,
    password: key::SSL_KEYSTORE_PASSWORD,
    inline: key::SSL_KEYSTORE_KEY,
};

const TRUST_STORE: Store = Store {
    kind: key::SSL_TRUSTSTORE_TYPE,
    location: key::SSL_TRUSTSTORE_LOCATION,
    password: key::SSL_TRUSTSTORE_PASSWORD,
    inline: key::SSL_TRUSTSTORE_CERTIFICATES,
};

/// The protocol names that `SSLContext.getInstance` accepts on a typical JVM.
const TLS_NAMES: &[&str] =
    &["TLS", "TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3", "SSL", "SSLv3", "DTLS", "DTLSv1.0", "DTLSv1.2"];
