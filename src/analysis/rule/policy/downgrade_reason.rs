//! The reasons that the engine finds outside a client's settings.

use crate::{analysis::finding::Message, base::version::Version};

/// A reason to lower a finding's severity, based on context outside the client's settings.
#[derive(Clone, Copy)]
pub(crate) enum DowngradeReason<'a> {
    /// The client was checked against the brokers in its file, but may connect to others.
    OtherBrokers,
    /// The release is a guess, and the setting suggests an older one.
    RemovedSetting,
    /// The release is a guess, and this equally likely release accepts the settings.
    AcceptedBy(Version),
    /// The release is a guess, and this other release does not have the error. The message describes the problem
    /// that the settings cause there instead, if any.
    NoErrorOn(Version, Option<&'a Message>),
    /// The client's release is newer than any known one, so it may have a key that is unknown here.
    NewerRelease,
    /// A source file may set the missing key.
    SetInCode { key: &'a str, path: &'a str },
    /// Source code names the ignored key, and may read it.
    KeyInCode,
    /// The ignored key has the client's only address, and the code that must then read it is not in the project.
    AddressOfAbsentCode,
    /// A file of the project gives the JVM a login.
    LoginInFile { path: &'a str },
    /// The workloads that run the client set the security protocol. This is the manifest of one.
    ProtocolInWorkload { path: &'a str },
    /// The security protocol is only the fallback of a variable, which a deployment may set.
    ProtocolIsFallback,
    /// Only a start without a profile lacks the setting, and this profile for production supplies it.
    SetInProduction { profile: &'a str },
    /// The limits that a pause reaches are only assumed, or those of a consumer that may not be the input.
    UncertainLimit,
    /// The finding rests on a setting that the client is not known to get.
    SecondReading,
    /// The project names only another library than the Java client, in its settings or in a dependency file.
    OtherLibrary,
}
