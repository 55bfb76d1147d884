//! Describes the Spring clients and bindings that an application's source code declares.

use std::{borrow::Cow, collections::BTreeMap};

use super::conditions::BeanCondition;
use crate::{
    base::source::FileSpan,
    input::{document::ClientKind, frameworks::config_source::Environment},
};

/// The clients that source code asks Spring for. The default stands for code that is not in view.
#[derive(Clone, Default)]
#[allow(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct RequestedClients {
    /// Whether Spring Boot's own client of each role is used. A role is absent if that is unknown.
    pub(crate) uses_boot_client: BTreeMap<ClientKind, bool>,
    /// The conditions on the application's beans.
    pub(crate) conditions: Vec<BeanCondition>,
    /// The value of `uses_boot_client` for each combination of outcomes of `conditions` that was analysed.
    pub(crate) uses_by_outcomes: BTreeMap<Vec<Option<bool>>, BTreeMap<ClientKind, bool>>,
    /// Whether listeners may get Spring Boot's transaction manager and template, with its producer.
    pub(crate) lends_producer_to_listeners: bool,
    /// The bindings that `@Input`, `@Output` and calls to `StreamBridge` name.
    pub(crate) bindings: Vec<(ClientKind, String)>,
    /// Whether `StreamBridge` may send to a binding whose name is unknown.
    pub(crate) has_dynamic_output: bool,
    pub(crate) functions: Vec<FunctionBean>,
    /// A reactive input anywhere in the code. It may belong to a function that is not among `functions`.
    pub(crate) reactive_input: Option<FileSpan>,
    /// Whether only `bindings` and `functions` can create bindings.
    pub(crate) has_all_bindings: bool,
    /// Whether neither a bean nor a class can be a function.
    pub(crate) has_no_functions: bool,
    /// The channels, if the framework is Quarkus instead.
    pub(crate) channels: crate::input::frameworks::quarkus::DeclaredChannels,
}

/// A bean that Spring Cloud Stream can bind: a supplier, a function or a consumer.
#[derive(Clone)]
pub(crate) struct FunctionBean {
    pub(crate) name: String,
    pub(crate) has_input: bool,
    pub(crate) has_output: bool,
    /// Whether the Kafka Streams binder serves it.
    pub(crate) is_streams: bool,
    /// The declaration, if the function takes or returns a reactive type such as `Flux`.
    pub(crate) reactive_at: Option<FileSpan>,
}

impl RequestedClients {
    pub(crate) fn uses(&self, role: ClientKind) -> Option<bool> {
        self.uses_boot_client.get(&role).copied()
    }

    /// Returns the clients that code asks for once `environment` has decided the conditions on its beans.
    pub(super) fn under(&self, environment: &Environment) -> Cow<'_, Self> {
        let outcomes: Vec<_> = self.conditions.iter().map(|condition| condition.holds(environment)).collect();
        // An environment without profiles stands for all of them.
        if environment.profiles.is_empty() {
            return Cow::Borrowed(self);
        }
        self.uses_by_outcomes.get(&outcomes).map_or(Cow::Borrowed(self), |uses| {
            Cow::Owned(Self { uses_boot_client: uses.clone(), ..self.clone() })
        })
    }

    /// Returns the functions that are bound, with `None` for each whose beans are unknown.
    pub(super) fn bound_functions(&self, environment: &Environment) -> Vec<Option<FunctionBean>> {
        let names = ["spring.cloud.function.definition", "spring.cloud.stream.function.definition"];
        let Some(property) = names.into_iter().find(|name| !environment.get(name).is_empty()) else {
            let detects = environment.text("spring.cloud.stream.function.autodetect");
            return match &self.functions[..] {
                [only] if detects.as_deref() != Some("false") => vec![Some(only.clone())],
                beans => vec![None; beans.len()],
            };
        };
        let Some(definition) = environment.text(property) else { return vec![None] };

        let compose = |chain: &str| {
            let parts: Vec<&str> = chain.split(['|', ',']).map(str::trim).collect();
            let bean = |name: &str| self.functions.iter().find(|bean| bean.name == name);
            let first = bean(parts.first()?)?;
            let last = bean(parts.last()?)?;
            let reactive_at = parts.iter().find_map(|name| bean(name)?.reactive_at.clone());
            Some(FunctionBean { name: parts.concat(), has_output: last.has_output, reactive_at, ..*first })
        };
        definition.split(';').filter(|chain| !chain.trim().is_empty()).map(compose).collect()
    }
}

impl FunctionBean {
    /// Returns the role and the name of the function's first input and first output, and of each further one that is
    /// renamed. Only the conventional names show what the others are.
    pub(super) fn bindings(&self, environment: &Environment) -> Vec<(ClientKind, String)> {
        /// Reactor's longest tuple is `Tuple8`.
        const MAX_ARGUMENTS: usize = 8;

        let sides =
            [(self.has_input, ClientKind::Consumer, "in"), (self.has_output, ClientKind::Producer, "out")];
        let bindings = sides.into_iter().filter(|(exists, ..)| *exists).flat_map(|(_, role, side)| {
            (0..MAX_ARGUMENTS).filter_map(move |index| {
                let name = format!("{}-{side}-{index}", self.name);
                let renamed = environment.text(&format!("spring.cloud.stream.function.bindings.{name}"));
                Some((role, renamed.or_else(|| (index == 0).then_some(name))?))
            })
        });
        bindings.collect()
    }
}
