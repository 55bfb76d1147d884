//! Finds the last code that can affect a client, so that evaluation can skip later calls.
//!
//! Most of an application runs after its clients are created. Evaluating it would parse much of the build and
//! exhaust the step budget needed for the next client.

use std::rc::Rc;

use foldhash::HashSet;

use super::{
    guard::Guard,
    machine::{Horizon, Machine, MapObject, Operation, RelevantNames},
    names::{find_client_target, target_class},
    value::SymbolicValue,
};
use crate::{
    input::code::{
        ir::{CompilationUnit, Expr, ExprKind, LiteralValue, Name, simple_name},
        jvm::COPY_FACTORY,
        keys::is_delivery_key,
    },
    kafka::KeyId,
};

/// Names and strings, other than client class names, that indicate that code configures a client.
const CONFIGURATION_MARKERS: &[&str] = &[
    "BOOTSTRAP_SERVERS_CONFIG",
    "ConsumerConfig",
    "ProducerConfig",
    "StreamsConfig",
    "bootstrap.servers",
    "kafka",
    COPY_FACTORY,
];

impl RelevantNames {
    pub(super) fn new(unit: &CompilationUnit, functions: HashSet<Name>) -> Self {
        let targets = unit.dialect.targets.iter();
        let paths =
            targets.clone().flat_map(|target| target.paths).map(|path| simple_name(target_class(path)));
        let accessors = targets.flat_map(|target| target.accessors).map(|(name, _)| *name);
        let others = unit.job_methods().chain(CONFIGURATION_MARKERS.iter().copied());
        Self { library: paths.chain(accessors).chain(others).collect(), functions }
    }

    /// Whether a name belongs to a client library, or is an import alias that may refer to one.
    fn may_be_library_name(&self, name: &str, unit: &CompilationUnit) -> bool {
        self.library.contains(name)
            || unit.imports.iter().any(|import| {
                import.alias.as_deref() == Some(name)
                    && (simple_name(&import.path) != name || find_client_target(unit, &import.path).is_some())
            })
    }
}

impl Horizon {
    /// Extends the horizon to cover the relevant code in `expr`. `end` is the end of the enclosing statement,
    /// or of the outermost loop if `is_in_loop`.
    fn scan(
        &mut self,
        expr: &Expr,
        (end, is_in_loop): (usize, bool),
        unit: &CompilationUnit,
        names: &RelevantNames,
    ) {
        let end = end.max(expr.span.end);
        let configures = match &expr.kind {
            ExprKind::Name(name)
            | ExprKind::Member(_, name)
            | ExprKind::Literal(LiteralValue::Text(name)) => {
                // The call may be the last relevant code here. Any other relevant statement is needed in
                // full.
                if names.functions.contains(name) {
                    self.end = self.end.max(end + usize::from(is_in_loop));
                }
                if matches!(expr.kind, ExprKind::Name(_)) {
                    let last = self.mentions.entry(name.clone()).or_default();
                    *last = (end + 1).max(*last);
                }
                unit.has_site(expr.span) || names.may_be_library_name(name, unit)
            }
            ExprKind::Call(callee, arguments) => {
                matches!(callee.kind, ExprKind::This | ExprKind::Super)
                    || arguments.iter().any(|argument| unit.is_keyword_site(argument))
            }
            ExprKind::Struct(name, fields) => {
                names.library.contains(simple_name(name))
                    || fields.iter().flatten().any(|field| unit.is_keyword_site(field))
            }
            _ => false,
        };
        if configures {
            self.end = self.end.max(end + 1);
        }

        let enclosing = match expr.kind {
            ExprKind::Loop(..) => (end, true),
            ExprKind::Block(_) | ExprKind::Exit(..) if !is_in_loop => (0, false),
            _ => (end, is_in_loop),
        };
        expr.for_each_child(&mut |child| self.scan(child, enclosing, unit, names));
    }
}

impl Machine<'_> {
    /// Computes the offsets in `code` after which nothing can affect a client.
    pub(super) fn relevance_horizon<'e>(
        &self,
        code: impl IntoIterator<Item = &'e Expr>,
        unit: &CompilationUnit,
    ) -> Rc<Horizon> {
        let mut horizon = Horizon::default();
        for expr in code {
            horizon.scan(expr, (0, false), unit, self.names);
        }
        horizon.into()
    }

    /// Whether a client may be affected by the code after `offset` in the current function, or by code that
    /// runs after that function.
    pub(super) fn has_relevant_code_after(&self, offset: usize) -> bool {
        let Some(horizon) = &self.frame.horizon else { return true };
        let is_used = |name| horizon.mentions.get(name).is_some_and(|last| offset < *last);
        let mut variables = self.frame.variables.iter();
        offset < horizon.end
            || variables
                .any(|(name, cell)| self.may_hold_settings(&self.heap.cells[*cell].value) && is_used(name))
            || self.frame.receivers.iter().any(|receiver| self.may_hold_settings(receiver))
            || self.heap.maps.iter().any(MapObject::has_pending_settings)
            || self
                .heap
                .configurations
                .iter()
                .flat_map(|configuration| &configuration.client)
                .any(|client| client.pending != Guard::NEVER)
    }

    /// Whether a value may contain client settings. Functions and library classes count, because calling them
    /// may create a client.
    fn may_hold_settings(&self, value: &SymbolicValue) -> bool {
        match value {
            SymbolicValue::Map(_)
            | SymbolicValue::Closure(_)
            | SymbolicValue::External(_)
            | SymbolicValue::Pair(_) => true,
            SymbolicValue::Unknown(symbol) => self.heap.external_maps.contains_key(&symbol.id),
            SymbolicValue::Choice(cases) => cases.iter().any(|(_, case)| self.may_hold_settings(case)),
            SymbolicValue::List(list) => self.heap.lists[*list]
                .iter()
                .flatten()
                .any(|item| matches!(item, SymbolicValue::Map(_) | SymbolicValue::Pair(_))),
            SymbolicValue::Struct(object) => self.heap.structs[*object].part_of.is_some(),
            SymbolicValue::Pointer(cell) => {
                let target = &self.heap.cells[*cell].value;
                !matches!(target, SymbolicValue::Pointer(_) | SymbolicValue::Choice(_))
                    && self.may_hold_settings(target)
            }
            _ => false,
        }
    }
}

impl MapObject {
    /// Whether the map is stored in a field and is either an unfinished client or settings that have not been
    /// copied yet. Any call may use such a map.
    fn has_pending_settings(&self) -> bool {
        let is_setting = |(_, operation): &(Guard, Operation)| matches!(operation, Operation::Write(key, ..) if KeyId::named(key).is_some() || is_delivery_key(key));
        self.is_stored
            && match &self.builder {
                Some(builder) => builder.pending != Guard::NEVER,
                None => !self.is_copied && self.log.iter().any(is_setting),
            }
    }
}
