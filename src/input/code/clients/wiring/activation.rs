//! Finds the code that `@Profile` and `@Conditional…` switch off, and the profiles under which they do so.

use super::regions::{encloses, method_location, whole_file};
use crate::{
    base::{sort::sorted_unique, stage::means_production},
    input::{
        client::LayeredClient,
        code::{
            clients::{
                annotations::{array_elements, constant_text, jvm_files_mentioning},
                scan::ScannedFile,
            },
            ir::{
                Annotation, ClassDef, Expr, ExprKind, Function, LiteralValue, Modifiers, qualify, simple_name,
            },
            module::Module,
            site::{Location, is_known},
            source_file::SourceFile,
        },
        frameworks::{
            application::{Application, Scenario},
            config_source::Environment,
            spring::{BeanCondition, stage_profiles},
        },
    },
};

/// The annotations that make Spring create an instance of a class.
pub(super) const COMPONENTS: [&str; 5] =
    ["Configuration", "Component", "RestController", "Service", "SpringBootApplication"];

/// The conditional code of a module, and the ways to start its application.
#[derive(Default)]
pub(in super::super) struct Activation {
    pub(super) conditions: Vec<BeanCondition>,
    /// The conditional classes and bean methods, each with the index of one of its conditions.
    regions: Vec<(Location, usize)>,
    pub(super) launches: Vec<Launch>,
    /// The conditional constructions, once for each set of profiles that gives them other settings.
    versions: Vec<(Location, Option<String>)>,
    /// Whether the launches are those of one container.
    pub(super) is_deployed: bool,
}

/// One set of profiles that the application may start with.
pub(super) struct Launch {
    profiles: Vec<String>,
    /// The profiles as the clients of this launch name them.
    label: Option<String>,
    /// Whether each condition holds.
    pub outcomes: Vec<Option<bool>>,
    /// Whether a variable or the command line decides each condition.
    is_final: Vec<bool>,
    /// Whether only code names the profiles, so that the launch shares the properties of the first one.
    pub is_only_in_code: bool,
}

impl Activation {
    /// Reads the conditions, and evaluates them in the `deployed` scenarios or else in the module's own.
    pub(in super::super) fn of(
        module: &Module<'_>,
        scanned: &[ScannedFile<'_>],
        deployed: Option<&[Scenario]>,
    ) -> Self {
        let mut files =
            ["Profile", "ConditionalOnProperty"].map(|word| jvm_files_mentioning(module, word)).concat();
        files.retain(|file| {
            file.source.contains_any(&["afka"]) && file.source.contains_any(&["@Profile", "@Cond"])
        });

        let mut activation = Self { is_deployed: deployed.is_some(), ..Self::default() };
        let Some(first) = files.first() else { return activation };
        for file in &files {
            activation.add_regions(module, file);
        }
        activation.add_launches(module, first, deployed);

        for file in scanned {
            for code in &file.evaluation.clients {
                if activation.is_conditional(&code.site) {
                    activation
                        .versions
                        .push((code.site.clone(), file.scenario().and_then(Scenario::profile)));
                }
            }
        }
        activation
    }

    fn add_regions(&mut self, module: &Module<'_>, file: &SourceFile) {
        let Some(unit) = file.unit() else { return };
        let is_exact = module.files.project().profiles().is_some();
        let mut add = |modifiers: &Modifiers, at: Location| {
            let annotations = modifiers.annotations.iter();
            for condition in annotations.flat_map(|annotation| read_conditions(file, annotation, is_exact)) {
                let position = self.conditions.iter().position(|listed| *listed == condition);
                self.regions.push((at.clone(), position.unwrap_or(self.conditions.len())));
                if position.is_none() {
                    self.conditions.push(condition);
                }
            }
        };

        for class in &unit.classes {
            // A subclass has conditions of its own.
            if class.modifiers.annotation(&COMPONENTS).is_none() || is_extended(module, file, class) {
                continue;
            }

            let is_shared =
                |function: &Function| function.modifiers.is_static && !function.modifiers.is_private;
            let mut functions = unit.all_classes().flat_map(|class| &class.functions);
            if unit.classes.len() == 1 && !functions.any(|function| is_shared(function)) {
                add(&class.modifiers, whole_file(file));
            }

            for function in &class.functions {
                if function.modifiers.annotation(&["Bean"]).is_some()
                    && let Some(at) = method_location(file, function)
                {
                    add(&class.modifiers, at.clone());
                    add(&function.modifiers, at);
                }
            }
        }
    }

    /// Whether a condition has another outcome in one of `scenarios` than the module has by default.
    pub(in super::super) fn differs_in(&self, scenarios: &[Scenario]) -> bool {
        let defaults = self.launches.iter().take(1).flat_map(|launch| &launch.outcomes);
        self.conditions.iter().zip(defaults).any(|(condition, default)| {
            scenarios.iter().any(|scenario| condition.holds(&scenario.environment) != *default)
        })
    }

    /// Whether a deployment can switch the construction of `client` on or off.
    pub(in super::super) fn can_switch(&self, client: &LayeredClient) -> bool {
        client.site.is_some_and(|span| self.is_switchable(&Location { source: client.file.clone(), span }))
    }

    fn add_launches(&mut self, module: &Module<'_>, file: &SourceFile, deployed: Option<&[Scenario]>) {
        let application = Application::for_source_file(&file.path, module.files);
        let project = module.files.project();
        let scenarios = deployed.or_else(|| Some(&application.as_ref()?.scenarios[..])).into_iter().flatten();
        let mut environments: Vec<_> =
            scenarios.map(|scenario| (scenario.environment.clone(), scenario.profile())).collect();
        if environments.is_empty() {
            environments.push((with_profiles(project.profiles().unwrap_or(&["default".into()])), None));
        }
        let in_files = environments.len();

        // Each stage that only a condition names gets a launch too.
        let open_conditions = self
            .conditions
            .iter()
            .filter(|condition| !self.is_deployed && !condition.is_set_by_variable(&environments[0].0));
        let mut stages: Vec<_> = open_conditions.flat_map(BeanCondition::stages).collect();
        // Production needs no file of its own.
        let mut named = environments.iter().flat_map(|(environment, _)| &environment.profiles).chain(&stages);
        if !stages.is_empty() && !named.any(|name| means_production(name) == Some(true)) {
            stages.push("prod".into());
        }
        for stage in stages.into_iter().filter(|stage| stage != "test" && project.profiles().is_none()) {
            if environments.iter().all(|(environment, _)| !environment.profiles.contains(&stage)) {
                let environment = Environment { profiles: vec![stage.clone()], ..environments[0].0.clone() };
                environments.push((environment, Some(stage)));
            }
        }

        for (index, (environment, label)) in environments.into_iter().enumerate() {
            let outcomes = self.conditions.iter().map(|condition| condition.holds(&environment)).collect();
            let is_final = self.conditions.iter().map(|condition| {
                self.is_deployed
                    || matches!(condition, BeanCondition::Profile { is_exact: true, .. })
                    || condition.is_set_by_variable(&environment)
            });
            let is_final = is_final.collect();
            let is_only_in_code = index >= in_files;
            self.launches.push(Launch {
                profiles: environment.profiles,
                label,
                outcomes,
                is_final,
                is_only_in_code,
            });
        }
    }

    fn conditions_at<'a>(&'a self, at: &'a Location) -> impl Iterator<Item = usize> {
        self.regions.iter().filter(|(region, _)| encloses(region, at)).map(|(_, condition)| *condition)
    }

    /// Whether the code at `at` has conditions that were read.
    pub(super) fn is_conditional(&self, at: &Location) -> bool {
        self.conditions_at(at).next().is_some()
    }

    /// Whether a deployment can change the outcome of a condition on the code at `at`.
    pub(super) fn is_switchable(&self, at: &Location) -> bool {
        self.conditions_at(at)
            .any(|index| !matches!(self.conditions[index], BeanCondition::Profile { is_exact: true, .. }))
    }

    /// Whether the code at `at` runs in all of `launches` or in none. `None` if that is unknown or varies.
    pub(super) fn runs(&self, at: &Location, launches: &[Launch]) -> Option<bool> {
        let conditions: Vec<usize> = self.conditions_at(at).collect();
        let is_off = |launch: &Launch| conditions.iter().any(|index| launch.outcomes[*index] == Some(false));
        let is_on = |launch: &Launch| conditions.iter().all(|index| launch.outcomes[*index] == Some(true));
        if launches.iter().all(is_on) {
            return Some(true);
        }

        // Code that no file switches on is presumably switched on by a deployment.
        let is_deselected = conditions.iter().any(|index| {
            launches.iter().all(|launch| launch.is_final[*index] && launch.outcomes[*index] == Some(false))
        });
        let runs_only_in_other_launches = || launches.iter().all(is_off) && !self.launches.iter().all(is_off);
        (is_deselected || runs_only_in_other_launches()).then_some(false)
    }

    /// Returns the classes and methods that run in no launch.
    pub(super) fn dead_code(&self) -> impl Iterator<Item = &Location> {
        self.regions
            .iter()
            .map(|(region, _)| region)
            .filter(|at| self.runs(at, &self.launches) == Some(false))
    }

    /// Records the profiles under which the client that is constructed at `site` does and does not exist.
    pub(in super::super) fn restrict(&self, client: &mut LayeredClient, site: &Location) {
        let versions = self.versions.iter().filter(|(at, _)| at == site).map(|(_, label)| label);
        let versions: Vec<_> = versions.collect();
        let Some(first) = versions.first() else { return };

        let (mut running, stopped): (Vec<_>, Vec<_>) = self
            .launches
            .iter()
            .partition(|launch| self.runs(site, std::slice::from_ref(launch)) != Some(false));
        let names =
            |launches: &[&Launch]| sorted_unique(launches.iter().flat_map(|launch| launch.profiles.clone()));

        let is_other_stage = |stage: &String| {
            let environment = with_profiles(std::slice::from_ref(stage));
            self.conditions_at(site).any(|index| self.conditions[index].holds(&environment) == Some(false))
        };
        let enabling = names(&running);
        client.application.profiles.without_client =
            (stage_profiles().map(String::from).filter(is_other_stage))
                .chain(names(&stopped))
                .filter(|name| !enabling.contains(name))
                .collect();

        // Keep the launches that get this version of the client. A launch that has no version of its own gets
        // the first version.
        running.retain(|launch| {
            let version = if versions.contains(&&launch.label) { &launch.label } else { *first };
            client.metadata.profile == *version
        });

        let is_known_launch = self.launches.iter().any(|launch| launch.label == client.metadata.profile);
        client.application.profiles.is_switched_off =
            running.is_empty() && (is_known_launch || enabling.is_empty());
        client.is_unused |= client.application.profiles.is_switched_off;
        if !stopped.is_empty() {
            client.application.profiles.with_client = names(&running);
        }
    }
}

fn with_profiles(profiles: &[String]) -> Environment {
    Environment { profiles: profiles.to_vec(), ..Environment::default() }
}

fn is_extended(module: &Module<'_>, file: &SourceFile, class: &ClassDef) -> bool {
    module.files_extending(simple_name(&class.name)).iter().any(|index| {
        let other = &module.sources[*index];
        !other.is_test && other.path != file.path
    })
}

/// Whether an annotation makes a bean conditional.
pub(super) fn is_condition(annotation: &Annotation) -> bool {
    &*annotation.name == "Profile" || annotation.name.starts_with("Conditional")
}

fn read_conditions(file: &SourceFile, annotation: &Annotation, is_exact: bool) -> Vec<BeanCondition> {
    if !is_condition(annotation) {
        return Vec::new();
    }

    let text =
        |value: &Expr| Some(constant_text(file, value)).filter(|text| is_known(text) && !text.contains('$'));
    let member = |name: &str| annotation.argument(name).map_or_else(|| Some(String::new()), text);
    let read = || {
        let list = annotation.argument("value").or_else(|| annotation.argument("name"))?;
        let names: Vec<String> = array_elements(file, list).into_iter().map(text).collect::<Option<_>>()?;
        if &*annotation.name == "Profile" {
            return Some(vec![BeanCondition::Profile { expressions: names.join(","), is_exact }]);
        }

        let prefix = member("prefix")?;
        let value = member("havingValue")?;
        let matches_if_missing = (annotation.argument("matchIfMissing"))
            .is_some_and(|flag| matches!(flag.kind, ExprKind::Literal(LiteralValue::Boolean(true))));
        let conditions = names.iter().map(|name| BeanCondition::Property {
            name: qualify(prefix.trim_end_matches('.'), name).to_string(),
            value: value.clone(),
            matches_if_missing,
        });
        (&*annotation.name == "ConditionalOnProperty").then(|| conditions.collect())
    };
    read().unwrap_or_else(|| vec![BeanCondition::Unknown])
}
