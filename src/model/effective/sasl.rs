//! Models the SASL set-up during client construction: JAAS, callback handlers and login
//! (`SaslChannelBuilder`).

use super::{
    Reason,
    classes::{ClassLookup, lookup},
    jaas,
    problem::Impact,
    resolution::Resolution,
};
use crate::{
    base::version::{release, releases},
    kafka::{ClassKind, KeyId, Value, java_trim, key},
};

impl Resolution<'_> {
    pub(super) fn check_sasl(&mut self) {
        let throws = Impact::throws_wrapped("IllegalArgumentException");
        let with = [key::SECURITY_PROTOCOL];

        // `sasl.jaas.config` was added in 0.10.2.0. Before that, only the JVM's JAAS file can supply an
        // entry.
        if !self.is_set(key::SASL_JAAS_CONFIG) {
            let kerberos = self.text(key::SASL_MECHANISM) == Some("GSSAPI");
            let early = releases!("0.10.0.0".."0.10.2.0").contains(self.version);
            let throws = if kerberos && early { Impact::throws_wrapped("IOException") } else { throws };
            self.reject(Reason::JaasMissing, key::SASL_JAAS_CONFIG, &with, throws.into_uncertain());
            return;
        }

        let Some(text) = self.text(key::SASL_JAAS_CONFIG) else { return };
        let module = match jaas::parse(text) {
            Ok(module) => module,
            Err(jaas::JaasError::FlagNotAWord) if self.version < release!("2.0.0") => {
                let with = [key::SASL_JAAS_CONFIG];
                self.record(
                    Reason::NullPointerBug,
                    None,
                    &with,
                    Impact::throws_wrapped("NullPointerException"),
                );
                return;
            }
            Err(_) => {
                self.reject(Reason::JaasInvalid, key::SASL_JAAS_CONFIG, &with, throws);
                return;
            }
        };

        // Each disallowed login module comes with the first release that rejects it.
        let disallowed = [
            ("com.sun.security.auth.module.JndiLoginModule", release!("3.4.0")),
            ("com.sun.security.auth.module.LdapLoginModule", release!("3.9.1")),
        ];
        if disallowed.iter().any(|(name, from)| java_trim(&module.class) == *name && self.version >= *from) {
            self.record(Reason::JaasModuleNotAllowed, Some(key::SASL_JAAS_CONFIG), &with, throws).part =
                Some(module.class);
            return;
        }

        self.check_sasl_classes();
        if self.reject_invalid_service_name(&module) {
            return;
        }
        self.check_login_module(module);
    }

    /// Checks the client callback handler, the login class (`LoginManager`) and the login callback handler.
    /// They are created before authentication, and a handler validates the mechanism
    /// (`SaslChannelBuilder.configure`, 2.0.0).
    fn check_sasl_classes(&mut self) {
        self.check_callback_handler(key::SASL_CLIENT_CALLBACK_HANDLER_CLASS);
        self.instantiate_and_cast(key::SASL_LOGIN_CLASS, ClassKind::Login);
        self.check_callback_handler(key::SASL_LOGIN_CALLBACK_HANDLER_CLASS);
    }

    /// Checks a callback handler. The Kerberos and OAuth handlers support only their own mechanism, and the
    /// OAuth login handler needs a token endpoint (3.1.0, KIP-768).
    fn check_callback_handler(&mut self, key: KeyId) {
        self.instantiate_and_cast(key, ClassKind::CallbackHandler);
        let Some(ClassLookup::Known(class)) = self.configured_class(key) else { return };
        let (required, exception) = if class.name.contains(".oauthbearer.") {
            ("OAUTHBEARER", "IllegalArgumentException")
        } else if class.name.ends_with(".KerberosClientCallbackHandler") {
            ("GSSAPI", "IllegalStateException")
        } else {
            return;
        };
        if self.mechanism().is_some_and(|mechanism| mechanism != required) {
            self.reject(Reason::WrongClass, key, &[key::SASL_MECHANISM], Impact::throws_wrapped(exception));
        } else if class.name.ends_with(".OAuthBearerLoginCallbackHandler") {
            self.check_token_endpoint();
        }
    }

    /// Returns the SASL mechanism, or `None` if code may still set it.
    fn mechanism(&self) -> Option<&str> {
        let is_final = self.is_complete || self.is_set(key::SASL_MECHANISM);
        if is_final { self.text(key::SASL_MECHANISM) } else { None }
    }

    /// Checks the token endpoint URL that `OAuthBearerLoginCallbackHandler.configure` requires. Its other
    /// requirements depend on the JVM.
    fn check_token_endpoint(&mut self) {
        let endpoint = key::SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL;
        let throws = Impact::throws_wrapped("ConfigException");

        // From 4.1.0 (KIP-1139) another class may get the token in another way.
        if !self.is_set(key::SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS) {
            let with = [key::SASL_LOGIN_CALLBACK_HANDLER_CLASS];
            match self.text(endpoint) {
                None if self.is_complete && !self.is_set(endpoint) => {
                    return self.reject(Reason::Missing, endpoint, &with, throws);
                }
                Some(url) if java_trim(url).is_empty() => {
                    let reason =
                        if self.version < release!("4.1.0") { Reason::Empty } else { Reason::Missing };
                    return self.reject(reason, endpoint, &with, throws);
                }
                _ => {}
            }
        }

        self.reject(Reason::Login, key::SASL_JAAS_CONFIG, &[endpoint], throws.into_uncertain());
    }

    /// Rejects a missing or conflicting Kerberos service name, and returns whether it did. GSSAPI, the
    /// default mechanism, needs the name in either JAAS or a setting (`KerberosLogin`).
    fn reject_invalid_service_name(&mut self, module: &jaas::JaasModule) -> bool {
        let uses_kerberos = match self.configured_class(key::SASL_LOGIN_CLASS) {
            Some(ClassLookup::Known(class)) => class.name.ends_with(".KerberosLogin"),
            Some(_) => false,
            None => {
                !self.is_unknown(key::SASL_LOGIN_CLASS) && self.text(key::SASL_MECHANISM) == Some("GSSAPI")
            }
        };
        if !uses_kerberos {
            return false;
        }

        let in_jaas =
            module.options.iter().find(|(name, _)| name == "serviceName").map(|(_, value)| value.as_str());
        let in_key = self.setting(key::SASL_KERBEROS_SERVICE_NAME).map(|setting| &setting.value);
        let (reason, with) = match (in_jaas, in_key) {
            (None, Some(Value::Null)) => (Reason::KerberosServiceNameMissing, key::SASL_MECHANISM),
            (Some(name), Some(Value::Text(other))) if name != other => {
                (Reason::KerberosServiceNameConflict, key::SASL_JAAS_CONFIG)
            }
            _ => return false,
        };

        self.reject(
            reason,
            key::SASL_KERBEROS_SERVICE_NAME,
            &[with],
            Impact::throws_wrapped("IllegalArgumentException"),
        );
        true
    }

    fn check_login_module(&mut self, module: jaas::JaasModule) {
        let (reason, certain) = match lookup(&module.class, self.version) {
            ClassLookup::Known(class) if class.name.ends_with(".OAuthBearerLoginModule") => {
                let Some(certain) = self.token_failure_certainty(&module) else { return };
                (Reason::Login, certain)
            }
            ClassLookup::Known(class) if class.kind == ClassKind::LoginModule => return,
            // The client finds the class but cannot cast it.
            ClassLookup::Known(_) | ClassLookup::Unrelated => (Reason::Login, true),
            ClassLookup::Missing => (Reason::ClassNotFoundLate, true),
            // The JVM's own modules log in while the client is constructed.
            ClassLookup::External if module.class.starts_with("com.sun.security.auth.module.") => {
                (Reason::Login, false)
            }
            ClassLookup::External => (Reason::ClassNotFoundLate, false),
        };
        let with = [key::SASL_MECHANISM, key::SASL_LOGIN_CALLBACK_HANDLER_CLASS];
        let with = if reason == Reason::Login { &with[..] } else { &[] };
        let throws = Impact::throws_wrapped("LoginException");
        self.record(reason, Some(key::SASL_JAAS_CONFIG), with, throws.certain_if(certain)).part =
            Some(module.class);
    }

    /// Returns whether getting an OAuth token is certain to fail (`Some(true)`), may fail (`Some(false)`) or
    /// does not fail (`None`).
    ///
    /// `OAuthBearerLoginModule` gets its token from the login callback handler during construction. The
    /// default OAUTHBEARER handler builds an unsecured token from the JAAS options using Jackson, which an
    /// application may lack. From 2.1.0 it builds none if there are no options.
    fn token_failure_certainty(&self, module: &jaas::JaasModule) -> Option<bool> {
        let handler = match self.configured_class(key::SASL_LOGIN_CALLBACK_HANDLER_CLASS) {
            None => return self.default_token_failure_certainty(module),
            Some(ClassLookup::Known(class)) => class.name,
            Some(_) => return Some(false),
        };
        if handler.ends_with(".OAuthBearerUnsecuredLoginCallbackHandler") {
            return self.default_token_failure_certainty(module);
        }
        Some(!handler.ends_with(".OAuthBearerLoginCallbackHandler"))
    }

    fn default_token_failure_certainty(&self, module: &jaas::JaasModule) -> Option<bool> {
        match self.mechanism() {
            Some("OAUTHBEARER") => {
                (!module.options.is_empty() || self.version < release!("2.1.0")).then_some(false)
            }
            Some(_) => Some(true),
            None => Some(false),
        }
    }
}
