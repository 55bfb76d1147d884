//! The outcome of constructing a client: whether it starts and, if not, the exception that it throws.

use crate::kafka::{KeyId, ValueError};

/// A start-up failure: one reason why a client cannot be constructed.
///
/// It records the settings involved and the exception that the real client throws. A failure that depends on
/// the environment, such as a file that may be missing, is recorded too, with `certain` set to false.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Refusal {
    /// The kind of failure.
    pub reason: Reason,
    /// The setting at fault, as reported in JSON output.
    pub key: Option<KeyId>,
    /// Other settings that contribute to the failure.
    pub with: Vec<KeyId>,
    /// Whether the failure occurs in every environment.
    pub certain: bool,
    /// The simple class name of the innermost exception that explains the failure.
    pub exception: &'static str,
    /// Whether the exception is wrapped in a `KafkaException`.
    pub wrapped: bool,
    /// The name of the setting at fault, if it belongs to a framework rather than a client.
    pub framework_key: Option<&'static str>,
    /// The part of the value at fault, such as one address or class in a list. `None` for the whole value.
    pub part: Option<String>,
}

impl Refusal {
    /// Creates a failure that occurs in every environment and is not tied to a key.
    pub(crate) const fn without_key(reason: Reason, exception: &'static str) -> Self {
        let key = None;
        let framework_key = None;
        let part = None;
        Self { reason, key, with: Vec::new(), certain: true, exception, wrapped: false, framework_key, part }
    }

    /// Returns the exception name, or a generic description if the client does not use exceptions.
    pub(crate) fn error_name(&self) -> &'static str {
        if self.exception.is_empty() { "a configuration error" } else { self.exception }
    }

    /// Returns the name of the invalid setting. It may contain the user-defined alias of a provider,
    /// transformation or topic group, as in `config.providers.<name>.class`.
    pub fn key_name(&self) -> Option<&str> {
        let part_is_key = matches!(
            self.reason,
            Reason::ConfigProviderClass | Reason::Missing | Reason::FrameworkValueRefused
        );
        match (self.key, self.part.as_deref()) {
            (Some(key), _) => Some(key.name()),
            (None, Some(name)) if part_is_key => Some(name),
            (None, _) => self.framework_key,
        }
    }
}

/// The outcome of constructing a client.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Construction {
    /// Whether the client starts.
    pub verdict: StartupVerdict,
    /// The failure that occurs, or that may occur depending on the environment.
    pub refusal: Option<Refusal>,
}

/// Whether a client starts.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum StartupVerdict {
    /// The client starts in every environment.
    Starts,
    /// The client fails to start in every environment.
    Refuses,
    /// Whether the client starts depends on the environment.
    Depends,
}

impl StartupVerdict {
    /// Returns the name used in JSON output.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

impl Construction {
    /// Derives the outcome from the first certain failure, or else from the first that depends on the
    /// environment.
    pub(super) fn of(refusals: &[Refusal]) -> Self {
        let certain = refusals.iter().find(|refusal| refusal.certain);
        let refusal = certain.or(refusals.first()).cloned();
        let verdict = match (&refusal, certain) {
            (None, _) => StartupVerdict::Starts,
            (Some(_), Some(_)) => StartupVerdict::Refuses,
            (Some(_), None) => StartupVerdict::Depends,
        };
        Self { verdict, refusal }
    }
}

/// Declares the `Reason` enum, with the JSON name and description of each variant and a list of all variants.
macro_rules! reasons {
    ($($variant:ident = $name:literal, $doc:literal;)*) => {
        /// The reason why a client fails to start.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        #[non_exhaustive]
        pub enum Reason {
            $(#[doc = $doc] $variant,)*
        }

        impl Reason {
            /// Every reason.
            pub const ALL: &'static [Self] = &[$(Self::$variant),*];

            /// Returns the name used in JSON output.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }

            /// Returns a short description of the reason.
            pub const fn about(self) -> &'static str {
                match self {
                    $(Self::$variant => $doc,)*
                }
            }

            /// Whether this is a generic parsing or validation failure that any key can have.
            pub const fn applies_to_any_key(self) -> bool {
                matches!(
                    self,
                    Self::NotANumber
                        | Self::NotBoolean
                        | Self::ClassNotFound
                        | Self::ClassNotFoundLate
                        | Self::BelowMin
                        | Self::AboveMax
                        | Self::NotInRange
                        | Self::NotInEnum
                        | Self::Empty
                        | Self::Missing
                        | Self::ListEmpty
                        | Self::ListEmptyElement
                        | Self::WrongClass
                        | Self::ClassCast
                        | Self::NotInstantiable
                        | Self::Placeholder
                )
            }

            /// Looks up a reason by its JSON name.
            pub fn named(name: &str) -> Option<Self> {
                match name {
                    $($name => Some(Self::$variant),)*
                    _ => None,
                }
            }
        }
    };
}

reasons! {
    MalformedEscape = "malformed-escape",
        "`\\u` without four hexadecimal digits: `Properties.load` rejects the file";
    BrokenSyntax = "broken-syntax", "the file has a syntax error";
    NotANumber = "not-a-number", "the value is not a valid number for the setting's type";
    NotBoolean = "not-boolean", "the value is neither true nor false";
    ClassNotFound = "class-not-found", "a class that cannot be loaded";
    BelowMin = "below-min", "the value is below the minimum";
    AboveMax = "above-max", "the value is above the maximum";
    NotInRange = "not-in-range", "the value is out of range";
    NotInEnum = "not-in-enum", "the value is not one of the allowed values";
    Empty = "empty", "the value must not be empty";
    Missing = "missing", "a required setting is missing";
    ListEmpty = "list-empty", "the list must not be empty (KIP-1161)";
    ListEmptyElement = "list-empty-element", "no element of the list may be empty (KIP-1161)";
    IdempotenceNeedsAcksAll = "idempotence-needs-acks-all", "idempotence with acks of 0 or 1";
    IdempotenceNeedsRetries = "idempotence-needs-retries", "idempotence with retries=0";
    IdempotenceNeedsInFlight1 = "idempotence-needs-in-flight-1",
        "0.11: idempotence with more than one request in flight";
    IdempotenceNeedsInFlight5 = "idempotence-needs-in-flight-5",
        "idempotence with more than five requests in flight";
    TransactionalNeedsIdempotence = "transactional-needs-idempotence",
        "a transactional.id without idempotence";
    TwoPhaseCommitForbidsTimeout = "two-phase-commit-forbids-timeout",
        "transaction.timeout.ms set together with two-phase commit (KIP-939)";
    DeliveryBelowLingerPlusRequest = "delivery-below-linger-plus-request",
        "delivery.timeout.ms below linger.ms + request.timeout.ms (KIP-91)";
    RackAwareNeedsRack = "rack-aware-needs-rack", "partitioner.rack.aware without client.rack";
    IncrementalBufferForbidsCompression = "incremental-buffer-forbids-compression",
        "incremental buffer allocation with compression";
    RequestNotAboveSessionAndFetchWait = "request-not-above-session-and-fetch-wait",
        "up to 1.1.1: request.timeout.ms not above session.timeout.ms and fetch.max.wait.ms";
    HeartbeatNotBelowSession = "heartbeat-not-below-session",
        "heartbeat.interval.ms not below session.timeout.ms";
    HeartbeatNegative = "heartbeat-negative", "a negative session or heartbeat time";
    AutoCommitWithoutGroup = "auto-commit-without-group", "enable.auto.commit=true without a group.id";
    GroupIdEmpty = "group-id-empty", "group.id is empty";
    GroupIdMissing = "group-id-missing", "a share consumer without a group.id";
    GroupInstanceIdInvalid = "group-instance-id-invalid",
        "group.instance.id has invalid characters or is too long";
    ForbiddenWithProtocol = "forbidden-with-protocol", "a setting that this group protocol does not allow (KIP-848)";
    ForbiddenWithShareGroup = "forbidden-with-share-group", "a setting that share groups do not allow (KIP-932)";
    AssignorTwice = "assignor-twice", "two assignors with the same name";
    SaslMechanismEmpty = "sasl-mechanism-empty", "SASL with an empty sasl.mechanism";
    DefaultApiTimeoutBelowRequest = "default-api-timeout-below-request",
        "admin: default.api.timeout.ms set below request.timeout.ms";
    BootstrapTwice = "bootstrap-twice", "admin: both bootstrap.servers and bootstrap.controllers (KIP-919)";
    NoBootstrap = "no-bootstrap", "no usable bootstrap address";
    BadAddress = "bad-address", "an address is not host:port";
    BadPort = "bad-port", "a port above 65535";
    UnknownHost = "unknown-host", "a host does not resolve";
    ClassNotFoundLate = "class-not-found-late", "a class cannot be loaded when it is needed";
    WrongClass = "wrong-class", "a class of the wrong type";
    ClassCast = "class-cast", "a class of the wrong type (ClassCastException)";
    NotInstantiable = "not-instantiable", "a class without a public no-argument constructor";
    JaasMissing = "jaas-missing", "SASL without sasl.jaas.config; a JVM property may provide it";
    JaasInvalid = "jaas-invalid", "sasl.jaas.config does not parse";
    JaasModuleNotAllowed = "jaas-module-not-allowed", "a disallowed login module";
    KerberosServiceNameMissing = "kerberos-service-name-missing", "GSSAPI without a service name";
    KerberosServiceNameConflict = "kerberos-service-name-conflict", "GSSAPI with conflicting service names";
    Login = "login", "the login module authenticates at start-up";
    Keystore = "keystore", "a keystore or truststore that cannot be read";
    SslProtocol = "ssl-protocol", "a TLS protocol that the JVM does not support";
    SslAlgorithm = "ssl-algorithm", "a provider or an algorithm that the JVM may not have";
    ConfigProviderFile = "config-provider-file", "a file that a config provider reads";
    ConfigProviderClass = "config-provider-class", "a config provider that cannot be loaded";
    ConfigProviderNotAllowed = "config-provider-not-allowed",
        "a config provider that is not on the JVM's allow-list";
    ClientIdNotAJmxName = "client-id-not-a-jmx-name", "up to 0.11.0.3: a colon in client.id";
    NetworkThreadLate = "network-thread-late",
        "default.api.timeout.ms leaves the network thread no time to start";
    Placeholder = "placeholder", "a value that is resolved at run time";
    FrameworkValueRefused = "framework-value-refused", "the framework rejects a value";
    CommitIntervalAboveTransactionTimeout = "commit-interval-above-transaction-timeout",
        "Streams: commit.interval.ms above the transaction timeout";
    OverrideNotAllowed = "override-not-allowed",
        "Connect: a client override that the worker's policy does not allow";
    ExactlyOnceUnsupported = "exactly-once-unsupported",
        "Connect: exactly-once is required, but the worker or connector does not support it";
    GroupClash = "group-clash", "Connect: a sink's consumer group equals the worker group";
    NullPointerBug = "null-pointer-bug", "a client bug hides the cause";
}

impl Reason {
    /// Whether the failure occurs in a framework, before any client is created.
    pub const fn is_framework_failure(self) -> bool {
        matches!(
            self,
            Self::FrameworkValueRefused
                | Self::CommitIntervalAboveTransactionTimeout
                | Self::OverrideNotAllowed
                | Self::ExactlyOnceUnsupported
                | Self::GroupClash
        )
    }
}

impl From<ValueError> for Reason {
    fn from(error: ValueError) -> Self {
        match error {
            ValueError::NotANumber => Self::NotANumber,
            ValueError::NotBoolean => Self::NotBoolean,
            ValueError::BelowMin => Self::BelowMin,
            ValueError::AboveMax => Self::AboveMax,
            ValueError::NotInRange => Self::NotInRange,
            ValueError::NotInEnum => Self::NotInEnum,
            ValueError::Empty => Self::Empty,
            ValueError::ListEmpty => Self::ListEmpty,
            ValueError::ListEmptyElement => Self::ListEmptyElement,
        }
    }
}
