//! Finds the `@Transactional` methods that lose the database's transaction manager once Spring Boot creates Kafka's.
//!
//! The order of auto-configurations decides whether the database still gets one, and any starter can change that
//! order. So only the starters that `tests/harness/wiring/managers.py` runs are accepted.

use super::{
    bean_index::{BeanIndex, as_call},
    regions::method_location,
    visibility::APPLICATION,
};
use crate::{
    base::{rule_id, source::FileSpan, version::releases},
    input::{
        client::{LayeredClient, Problem},
        code::{
            clients::annotations::jvm_files_mentioning,
            ir::{Annotation, ClassDef, Expr, ExprKind, Function, Passing, simple_name},
            module::Module,
        },
        frameworks::{
            application::Application,
            spring::{TRANSACTION_PREFIX, is_transaction_prefix},
        },
        layout::Dependency,
    },
};

const TRANSACTIONAL: &str = "Transactional";

/// The starters that do not affect transaction managers, without `spring-boot-starter-`.
const UNRELATED_STARTERS: &[&str] =
    &["actuator", "cache", "json", "kafka", "mail", "security", "thymeleaf", "validation", "web", "webflux"];
/// Other artifacts that add no auto-configuration to a deployed application.
const UNRELATED_ARTIFACTS: &[&str] = &[
    "spring-boot",
    "spring-boot-configuration-processor",
    "spring-boot-devtools",
    "spring-boot-starter",
    "spring-kafka",
];

/// The substrings that show that code may define or choose a transaction manager, or change the auto-configuration.
const CUSTOMIZATIONS: &[&str] = &["AutoConfiguration", "DataSource", "ImportResource", "TransactionManage"];

/// A `@Transactional` method of an application that has only Spring Boot's transaction managers.
pub(in super::super) struct DefaultTransaction {
    method: FileSpan,
    /// The variant of the message: whether Kafka's manager replaces that of the database, or joins it.
    variant: &'static str,
    application: String,
}

impl DefaultTransaction {
    pub(in super::super) fn find(index: &BeanIndex<'_>) -> Option<Self> {
        let module = index.module;
        let files = jvm_files_mentioning(module, TRANSACTIONAL);
        let application = Application::for_source_file(&files.first()?.path, module.files)?;

        let environments = || application.scenarios.iter().map(|scenario| &scenario.environment);
        let may_exclude = environments()
            .any(|environment| !environment.definitions_under("spring.autoconfigure").is_empty());
        let has_prefix =
            environments().any(|environment| environment.get(TRANSACTION_PREFIX).last().is_some());
        if !has_prefix
            || may_exclude
            || !index.has_any(&APPLICATION[..1])
            || module.sources.iter().any(|file| !file.is_test && file.source.contains_any(CUSTOMIZATIONS))
        {
            return None;
        }

        let variant = variant_for_starters(module)?;
        let method = files.into_iter().find_map(|file| {
            file.unit()?.classes.iter().find_map(|class| {
                let methods = class.functions.iter().filter(|method| uses_default_manager(class, method));
                // A method that only sends records is right to use Kafka's manager.
                let mut methods =
                    methods.filter(|method| variant == "ambiguous" || writes_rows(class, method, module, 1));
                methods.find_map(|method| {
                    let at = method_location(file, method)?;
                    (index.creates(class, &class.modifiers, &at) == Some(true))
                        .then_some(FileSpan { source: at.source, span: at.span })
                })
            })
        })?;
        Some(Self { method, variant, application: application.id.clone() })
    }

    /// Adds a problem to Spring Boot's `producer`, if it has the prefix and all its settings were read.
    pub(in super::super) fn report(&self, producer: &mut LayeredClient) {
        let prefix = producer
            .settings()
            .filter(|setting| setting.key == "transactional.id")
            .find_map(|setting| setting.location().filter(|at| is_transaction_prefix(&at.raw_key)));
        let Some(prefix) = prefix else { return };
        if producer.application.id.as_ref() != Some(&self.application) || producer.is_open() {
            return;
        }

        let problem = Problem::new(rule_id::DATABASE_TRANSACTION_MANAGER_LOST, &*prefix.raw_key)
            .with_location(FileSpan { source: prefix.source().clone(), span: prefix.entry().span() })
            .variant(self.variant)
            .with_arg(
                "path",
                format!("{}:{}", self.method.source.file_name().escape_debug(), self.method.line()),
            )
            // Spring Boot 2.3 is the oldest release that was run.
            .with_releases(releases!("2.5.0"..));
        producer.problems.push(problem);
        producer.depends_on.push(self.method.source.clone());
    }
}

/// Returns what happens with the module's starters, unless an unknown library may change that.
fn variant_for_starters(module: &Module<'_>) -> Option<&'static str> {
    let dependencies = module.dependencies();
    if !dependencies.modules.is_empty()
        || dependencies.has_unfamiliar_library()
        || dependencies.has_outside_parent
    {
        return None;
    }

    let mut variant = None;
    let artifacts = dependencies.libraries.iter().map(Dependency::name);
    for artifact in artifacts.filter(|name| may_auto_configure(name)) {
        variant = match artifact.strip_prefix("spring-boot-starter-")? {
            "data-jdbc" | "data-jpa" => Some("ambiguous"),
            "jdbc" => variant.or(Some("replaced")),
            _ => return None,
        };
    }
    variant
}

/// Whether an artifact may have an auto-configuration that affects transaction managers.
fn may_auto_configure(artifact: &str) -> bool {
    let is_unrelated = UNRELATED_ARTIFACTS.contains(&artifact)
        || artifact.ends_with("-test")
        || artifact
            .strip_prefix("spring-boot-starter-")
            .is_some_and(|name| UNRELATED_STARTERS.contains(&name));
    (artifact.contains("spring-") || artifact.contains("starter")) && !is_unrelated
}

/// Whether a method starts a transaction with the default manager.
fn uses_default_manager(class: &ClassDef, method: &Function) -> bool {
    let is_plain = |annotation: &Annotation| {
        annotation.arguments.iter().all(|argument| {
            matches!(&argument.passing, Passing::Keyword(name, _) if name.starts_with("rollback") || &**name == "timeout")
        })
    };
    let annotations =
        [&class.modifiers, &method.modifiers].map(|modifiers| modifiers.annotation(&[TRANSACTIONAL]));
    !method.modifiers.is_private
        && !method.modifiers.is_static
        && annotations.iter().any(Option::is_some)
        && annotations.into_iter().flatten().all(is_plain)
}

/// Whether a method updates the database through a field that is a JDBC template, or through `depth` other classes.
fn writes_rows(class: &ClassDef, method: &Function, module: &Module<'_>, depth: usize) -> bool {
    method.body.iter().flat_map(Expr::descendants).any(|part| {
        let (ExprKind::Call(callee, _), Some((name, _))) = (&part.kind, as_call(part)) else { return false };
        let ExprKind::Member(receiver, _) = &callee.kind else { return false };

        // `JdbcClient` ends a chain of calls with `update`.
        let field_type = receiver.descendants().find_map(|part| {
            class.fields.iter().find(|field| Some(&field.name) == part.last_name())?.declared_type.as_deref()
        });

        match field_type.map(simple_name) {
            Some(kind)
                if ["JdbcTemplate", "JdbcOperations", "JdbcClient"].iter().any(|end| kind.ends_with(end)) =>
            {
                matches!(name, "update" | "batchUpdate")
            }
            Some(kind) if depth > 0 => {
                let files = jvm_files_mentioning(module, kind)
                    .into_iter()
                    .filter(|file| file.source.contains_any(&["Jdbc"]));
                let mut classes = files.filter_map(|file| file.unit()).flat_map(|unit| &unit.classes);
                classes.any(|other| {
                    (*other.name == *kind || other.parents.iter().any(|parent| **parent == *kind))
                        && other.functions.iter().any(|called| {
                            *called.name == *name && writes_rows(other, called, module, depth - 1)
                        })
                })
            }
            _ => false,
        }
    })
}
