//! Checks for security settings that contradict each other.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            client_context::ClientContext,
            definition::{Argument, KeyRef, Variant},
            message::display_value,
            nearest,
            report::ClientProblem,
        },
    },
    base::text::simple_name,
    base::version::release,
    kafka::{Value, VendorClass, equals_ignoring_case, java_trim, key},
    model::effective::{Effective, Reason},
};

/// The login modules and the mechanisms that they support.
const MODULES: [(&str, &[&str]); 5] = [
    ("org.apache.kafka.common.security.plain.PlainLoginModule", &["PLAIN"]),
    ("org.apache.kafka.common.security.scram.ScramLoginModule", &["SCRAM-SHA-256", "SCRAM-SHA-512"]),
    ("org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule", &["OAUTHBEARER"]),
    ("com.sun.security.auth.module.Krb5LoginModule", &["GSSAPI"]),
    ("software.amazon.msk.auth.iam.IAMLoginModule", &["AWS_MSK_IAM"]),
];

/// Returns the JAAS login module that matches the client's SASL mechanism.
pub(in crate::analysis::rule) fn expected_login_module(effective: &Effective<'_>) -> Option<&'static str> {
    let mechanism = effective.value(key::SASL_MECHANISM).and_then(Value::as_text)?;
    MODULES.into_iter().find(|(_, mechanisms)| mechanisms.contains(&mechanism)).map(|(class, _)| class)
}

/// Splits a client's `sasl.jaas.config` into the login module's simple class name and the remaining text.
fn split_login_module<'a>(client: &'a Effective<'_>) -> Option<(&'a str, &'a str)> {
    let jaas = java_trim(client.value(key::SASL_JAAS_CONFIG)?.as_text()?);
    let end = jaas.find(|char: char| char.is_whitespace() || char == ';').unwrap_or(jaas.len());
    Some((simple_name(&jaas[..end]), &jaas[end..]))
}

/// Returns the simple name and the supported SASL mechanisms of the login module in `sasl.jaas.config`, or
/// `None` if it is not recognised.
pub(in crate::analysis::rule) fn login_module_in_use(
    client: &Effective<'_>,
) -> Option<(&'static str, &'static [&'static str])> {
    let (module, _) = split_login_module(client)?;
    MODULES
        .into_iter()
        .map(|(class, mechanisms)| (simple_name(class), mechanisms))
        .find(|(name, _)| *name == module)
}

/// Reports a login module that does not support the mechanism, although the client starts.
pub(super) fn check_login_module(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let client = cx.own.effective;
    let mechanism = cx.string(key::SASL_MECHANISM)?;
    let (module, supported) = login_module_in_use(client)?;
    // Both modules store the same credentials, and the JDK itself provides PLAIN.
    if (module, mechanism) == ("ScramLoginModule", "PLAIN") {
        return None;
    }
    if supported.contains(&mechanism) {
        return None;
    }
    // A misspelled mechanism has its own finding.
    let expected = expected_login_module(client)?;

    // A handler may supply other credentials, but only its login module registers this mechanism.
    let has_own_credentials = mechanism != "AWS_MSK_IAM"
        && (client.is_set(key::SASL_CLIENT_CALLBACK_HANDLER_CLASS) || client.is_set(key::SASL_LOGIN_CLASS));
    // GSSAPI without a service name fails to start, which has its own finding.
    let fails = client.refusals.iter().any(|refusal| refusal.reason == Reason::KerberosServiceNameMissing);
    let is_set = client.is_set(key::SASL_MECHANISM);
    (!has_own_credentials && !fails).then(|| {
        ClientProblem::new([key::SASL_JAAS_CONFIG, key::SASL_MECHANISM])
            // Code may set the mechanism.
            .grade(if is_set { Severity::Error } else { Severity::Warning }, Outcome::FailsLater)
            .variant(Variant::explicit_or_default(is_set))
            .arg(Argument::Module, module)
            .arg(Argument::Mechanisms, supported.join(" or "))
            .arg(Argument::Meant, expected)
    })
}

/// Reports one of Kafka's login modules without a user name or a password.
pub(super) fn check_credentials(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let (module, options) = split_login_module(cx.own.effective)?;
    let handlers = [
        key::SASL_CLIENT_CALLBACK_HANDLER_CLASS,
        key::SASL_LOGIN_CALLBACK_HANDLER_CLASS,
        key::SASL_LOGIN_CLASS,
    ];
    // A placeholder may hold options.
    if !matches!(module, "PlainLoginModule" | "ScramLoginModule")
        || options.contains(['{', '$', '<', '%', '@'])
        || handlers.into_iter().any(|key| cx.own.effective.is_set(key))
    {
        return None;
    }
    let has_option = |name: &str| {
        options.match_indices(name).any(|(at, _)| options[at + name.len()..].trim_start().starts_with('='))
    };
    let missing = ["username", "password"].into_iter().find(|name| !has_option(name))?;
    Some(
        ClientProblem::new([key::SASL_JAAS_CONFIG])
            .arg(Argument::Module, module)
            .arg(Argument::Part, missing),
    )
}

/// Reports a vendor's callback handler under the wrong key, or together with another mechanism.
pub(super) fn check_callback_handlers(cx: &ClientContext<'_>) -> impl Iterator<Item = ClientProblem> {
    let keys = [key::SASL_CLIENT_CALLBACK_HANDLER_CLASS, key::SASL_LOGIN_CALLBACK_HANDLER_CLASS];
    keys.into_iter().filter_map(|key| {
        let class = cx.string(key)?;
        let handler = VendorClass::handler(class)?;

        let (problem, intended) = if handler.key != key {
            (ClientProblem::new([key]).variant(Variant::OtherKey), handler.key.name())
        } else if cx.own.effective.is_set(key::SASL_MECHANISM)
            && cx.string(key::SASL_MECHANISM)? != handler.mechanism
        {
            (
                ClientProblem::new([key, key::SASL_MECHANISM]).variant(Variant::OtherMechanism),
                handler.mechanism,
            )
        } else {
            return None;
        };
        Some(problem.arg(Argument::Key, key.name()).arg(Argument::Part, class).arg(Argument::Meant, intended))
    })
}

/// Reports an OAUTHBEARER login that cannot obtain a token. The default handler only creates unsecured test
/// tokens from its JAAS options; without any option, the client starts but has no token.
pub(super) fn check_oauth_token(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let (module, options) = split_login_module(cx.own.effective)?;
    if module != "OAuthBearerLoginModule" || options.contains("unsecuredLogin") {
        return None;
    }
    let (variant, outcome) = if options.contains('=') {
        (Variant::OtherOptions, Outcome::RefusesToStart)
    } else {
        (Variant::NoOptions, Outcome::FailsLater)
    };
    let keys = [key::SASL_LOGIN_CALLBACK_HANDLER_CLASS, key::SASL_JAAS_CONFIG];
    Some(ClientProblem::new(keys).grade(Severity::Warning, outcome).variant(variant))
}

/// Reports a misspelled mechanism.
pub(super) fn check_mechanism(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let configured = cx.string(key::SASL_MECHANISM)?;
    let known_mechanisms = || MODULES.iter().flat_map(|(_, mechanisms)| mechanisms.iter().copied());
    if configured.is_empty() || known_mechanisms().any(|mechanism| mechanism == configured) {
        return None;
    }

    let upper = configured.to_uppercase().replace('_', "-");
    let intended = if let Some(hash) = upper.strip_prefix("SCRAM") {
        if hash.contains("512") { "SCRAM-SHA-512" } else { "SCRAM-SHA-256" }
    } else {
        nearest::closest_word(known_mechanisms(), configured)?
    };

    // The OAuth module logs in at start-up, and gets its default callback handler only under the right name.
    let fails_to_start =
        cx.own.effective.refusals.iter().any(|refusal| refusal.reason == Reason::Login && refusal.certain);
    let problem = ClientProblem::new([key::SASL_MECHANISM]).arg(Argument::Meant, intended);
    Some(problem.grade_if(fails_to_start, Severity::Error, Outcome::RefusesToStart))
}

/// Reports a key store or trust store whose path starts with a URL scheme.
pub(super) fn check_store_paths(cx: &ClientContext<'_>) -> impl Iterator<Item = ClientProblem> {
    [key::SSL_KEYSTORE_LOCATION, key::SSL_TRUSTSTORE_LOCATION].into_iter().filter_map(|location| {
        let (scheme, rest) = cx.string(location)?.split_once(':')?;
        let name = cx.entry(KeyRef::Own(location))?.1.raw_key().to_lowercase().replace('_', ".");

        // Spring resolves its own properties to a file path. Spring Cloud Stream copies the stores in a binder's
        // map since 3.1, which comes with 2.6.0.
        let is_spring_property = !name.ends_with(location.name());
        let is_copied =
            name.contains(".binder.configuration.") && cx.own.effective.version >= release!("2.6.0");
        if is_copied {
            return None;
        }

        let variant = match scheme {
            "classpath" if is_spring_property => Variant::InJar,
            "file" if !is_spring_property => Variant::File,
            "classpath" | "http" | "https" | "resource" if !is_spring_property => Variant::Elsewhere,
            _ => return None,
        };
        ClientProblem::new([location])
            .grade_if(variant == Variant::InJar, Severity::Info, Outcome::FailsLater)
            .variant(variant)
            .arg(Argument::Part, format!("{scheme}:"))
            .arg(Argument::Path, display_value(location.name(), rest.trim_start_matches("//")))
            .into()
    })
}

/// Reports a key store or trust store whose file extension contradicts its type.
pub(super) fn check_store_types(cx: &ClientContext<'_>) -> impl Iterator<Item = ClientProblem> {
    let stores = [
        (key::SSL_KEYSTORE_LOCATION, key::SSL_KEYSTORE_TYPE),
        (key::SSL_TRUSTSTORE_LOCATION, key::SSL_TRUSTSTORE_TYPE),
    ];
    stores.into_iter().filter_map(|(location, kind)| {
        let path = cx.string(location)?;
        let configured = cx.string(kind)?;
        let expected = match path.to_lowercase().rsplit_once('.')?.1 {
            "p12" | "pfx" => "PKCS12",
            "jks" => "JKS",
            "pem" | "crt" | "cer" => "PEM",
            _ => return None,
        };
        let is_type = |name| equals_ignoring_case(configured, name);
        (!is_type(expected) && ["JKS", "PKCS12", "PEM"].into_iter().any(is_type)).then(|| {
            ClientProblem::new([location, kind])
                // Java reads JKS and PKCS12 interchangeably, but not PEM.
                .grade_if(expected == "PEM" || is_type("PEM"), Severity::Warning, Outcome::RefusesToStart)
                .variant(Variant::explicit_or_default(cx.own.effective.is_set(kind)))
                .arg(Argument::Path, display_value(location.name(), path))
                .arg(Argument::Meant, expected)
                .arg(Argument::Key, kind.name())
                .arg(Argument::Value, display_value(kind.name(), configured))
        })
    })
}
