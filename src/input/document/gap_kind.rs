//! The kinds of gap, as JSON output names them.

/// The category of a gap. Each foreign format is one too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GapKind(&'static str);

impl GapKind {
    pub(crate) const ENVIRONMENT: Self = Self("environment");
    pub(crate) const EXPECTED_FAILURE: Self = Self("expected-failure");
    pub(crate) const FAILED_RENDER: Self = Self("render");
    pub(crate) const FLINK: Self = Self("flink");
    pub(crate) const FRAMEWORK_CLIENT: Self = Self("framework-client");
    /// The values and patches of Argo CD and Flux.
    pub(crate) const GITOPS: Self = Self("gitops");
    pub(crate) const HOCON: Self = Self("hocon");
    pub(crate) const IMPORT: Self = Self("import");
    /// A size or a count is too large. The command exits with status 2.
    pub(crate) const LIMIT: Self = Self("limit");
    pub(crate) const LOG: Self = Self("log");
    pub(crate) const LOGSTASH: Self = Self("logstash");
    pub(crate) const LOG_SHIPPER: Self = Self("log-shipper");
    pub(crate) const NOT_LOADED: Self = Self("not-loaded");
    /// A client release that is older than the oldest supported one.
    pub(crate) const OLD_CLIENT: Self = Self("old-client");
    pub(crate) const OTHER_SYNTAX: Self = Self("other-syntax");
    /// The client of a tool whose configuration is not read.
    pub(crate) const OTHER_TOOL: Self = Self("other-tool");
    pub(crate) const ROLE: Self = Self("role");
    pub(crate) const SAVED_WINDOW: Self = Self("saved-window");
    pub(crate) const SCRIPT: Self = Self("script");
    pub(crate) const SEARCH: Self = Self("search");
    pub(crate) const SOURCE_CODE: Self = Self("source-code");
    pub(crate) const TEMPLATE: Self = Self("template");
    pub(crate) const UNCLAIMED_SETTING: Self = Self("unclaimed-setting");
    /// A delivery setting in a variable that reaches no known client.
    pub(crate) const UNCLAIMED_VARIABLE: Self = Self("unclaimed-variable");
    pub(crate) const UNKNOWN_VALUE: Self = Self("unknown-value");
    /// A prefix that looks like a further client of its file. The prefix may be empty.
    pub(crate) const UNREAD_PREFIX: Self = Self("unread-prefix");
    /// A transaction timeout that reaches no known client, in a project that checks timeouts.
    pub(crate) const UNREAD_TIMEOUT: Self = Self("unread-timeout");
    pub(crate) const UNRESOLVED_CLIENT: Self = Self("unresolved-client");

    /// Returns the kind for a file in the foreign format of this name.
    pub(crate) const fn of_format(name: &'static str) -> Self {
        Self(name)
    }

    /// Returns the name in JSON output.
    pub const fn name(self) -> &'static str {
        self.0
    }

    /// Whether the gap is a log shipper's client, to which requirements do not apply.
    pub(crate) fn is_of_shipper(self) -> bool {
        matches!(self, Self::LOGSTASH | Self::LOG_SHIPPER)
    }
}
