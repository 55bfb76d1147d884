//! The quiet hook equals the whole comparison on generated commits across modules.

use std::collections::BTreeMap;

use proptest::{prelude::*, sample::select};
use rayon::prelude::*;

use super::{CLIENT, DELETED, HOOK, assert_equals_whole, sender, staged, takes_shortcut};
use crate::sample::{generated_cases, sample_size};

const MODULES: usize = 8;

/// Where the client of a module gets its `acks`.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Supply {
    Literal,
    /// A constant of the module's library.
    Constant,
    /// A class of that library which does not exist yet.
    MissingClass,
    /// The argument with which the module calls a factory of its library.
    Argument,
    /// A resource of its library.
    Resource,
    Variable,
}

#[derive(Clone, Copy, Debug)]
struct Module {
    supply: Supply,
    /// The index of the module whose code or resources this one uses.
    library: usize,
    declares_dependency: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Edit {
    Document,
    UnusedField,
    FieldOfClient,
    Client,
    Constant,
    NewClass,
    Resource,
    Script,
    MoveConstant,
    MoveClient,
    DeleteConstant,
    DeleteClient,
}

impl Edit {
    /// Each edit, with the supply of the client that it is made for.
    const ALL: [(Self, Supply); 13] = [
        (Self::Document, Supply::Literal),
        (Self::UnusedField, Supply::Constant),
        (Self::FieldOfClient, Supply::Argument),
        (Self::Client, Supply::Literal),
        (Self::Client, Supply::Argument),
        (Self::Constant, Supply::Constant),
        (Self::NewClass, Supply::MissingClass),
        (Self::Resource, Supply::Resource),
        (Self::Script, Supply::Variable),
        (Self::MoveConstant, Supply::Constant),
        (Self::MoveClient, Supply::Constant),
        (Self::DeleteConstant, Supply::Constant),
        (Self::DeleteClient, Supply::Literal),
    ];
}

#[derive(Clone, Debug)]
struct Case {
    /// The edit is made for the first of these.
    modules: Vec<Module>,
    edit: Edit,
    acks: &'static str,
    has_requirement: bool,
}

type Files = BTreeMap<String, String>;

fn cases(edit: Edit, supply: Supply) -> impl Strategy<Value = Case> {
    // Most modules stand alone, because a repository that is all connected has nothing to leave out.
    let supplies =
        prop_oneof![4 => Just(Supply::Literal), 1 => select(Edit::ALL.map(|(_, supply)| supply).to_vec())];
    let modules = prop::collection::vec((supplies, 1..MODULES, any::<bool>()), MODULES);
    (modules, select(vec!["1", "0", "-1"]), any::<bool>()).prop_map(
        move |(modules, acks, has_requirement)| {
            let module = |(index, (other_supply, distance, declares_dependency))| Module {
                supply: if index == 0 { supply } else { other_supply },
                library: (index + distance) % MODULES,
                declares_dependency,
            };
            Case {
                modules: modules.into_iter().enumerate().map(module).collect(),
                edit,
                acks,
                has_requirement,
            }
        },
    )
}

fn class(module: usize, name: &str) -> String {
    format!("m{module}/src/main/java/m{module}/{name}.java")
}

fn resource(module: usize) -> String {
    format!("m{module}/src/main/resources/kafka-m{module}.properties")
}

fn constant(module: usize, class: &str, acks: &str) -> String {
    format!(
        "package m{module};\npublic class {class} {{\npublic static final String SAFE = \"{acks}\";\n}}\n"
    )
}

fn pom(index: usize, module: Module) -> String {
    let coordinates =
        |module| format!("<groupId>shop</groupId><artifactId>m{module}</artifactId><version>1</version>");
    let needs_dependency =
        module.supply == Supply::Resource || (module.supply != Supply::Literal && module.declares_dependency);
    let dependency = if needs_dependency {
        format!("<dependency>{}</dependency>", coordinates(module.library))
    } else {
        String::new()
    };
    format!("<project>{}<dependencies>{dependency}</dependencies></project>\n", coordinates(index))
}

fn add_module(index: usize, module: Module, files: &mut Files) {
    let package = format!("m{index}");
    let library = module.library;
    let client = match module.supply {
        Supply::Literal => sender(&package, "\"all\""),
        Supply::Constant => sender(&package, &format!("m{library}.Levels.SAFE")),
        Supply::MissingClass => sender(&package, &format!("m{library}.Added.SAFE")),
        Supply::Variable => {
            files.insert(format!("m{index}/start.sh"), "export LEVEL=all\n".into());
            sender(&package, "System.getenv().getOrDefault(\"LEVEL\", \"all\")")
        }
        Supply::Argument => {
            let factory = sender(&format!("m{library}"), "level").replace(
                "class Sender {\nObject open()",
                "public class Factory {\npublic static Object open(String level)",
            );
            files.insert(class(library, "Factory"), factory);
            format!(
                "package {package};\nimport m{library}.Factory;\nclass Sender {{\nObject open() {{ return Factory.open(\"all\"); }}\n}}\n"
            )
        }
        Supply::Resource => {
            files.insert(resource(library), "spring.kafka.producer.acks=all\n".into());
            let import = format!(
                "spring.config.import=classpath:kafka-m{library}.properties\nspring.kafka.bootstrap-servers=k:1\n"
            );
            files.insert(format!("m{index}/src/main/resources/application.properties"), import);
            format!("package {package};\nclass Sender {{\nKafkaTemplate<String, String> out;\n}}\n")
        }
    };
    files.insert(class(index, "Sender"), client);
    files.insert(class(index, "Levels"), constant(index, "Levels", "all"));
    files.insert(format!("m{index}/pom.xml"), pom(index, module));
}

impl Case {
    fn before(&self) -> Files {
        let (policy, release) = CLIENT;
        let requirement = if self.has_requirement { "[[require]]\nguarantees = ['acks-all']\n" } else { "" };
        let mut files = Files::from([
            (policy.into(), format!("{release}{requirement}")),
            ("README.md".into(), "# Shop\n".into()),
        ]);
        for (index, module) in self.modules.iter().enumerate() {
            add_module(index, *module, &mut files);
        }
        files
    }

    fn change(&self, before: &Files) -> Files {
        let library = self.modules[0].library;
        let other = library % (MODULES - 1) + 1;
        let client = class(0, "Sender");
        let levels = class(library, "Levels");

        let replace =
            |path: &String, old: &str, new: &str| (path.clone(), before[path].replacen(old, new, 1));
        let weaken = |path: &String| replace(path, "all", self.acks);
        let delete = |path: &String| (path.clone(), DELETED.to_owned());
        let move_to_other = |path: &String| {
            let (_, below) = path.split_once('/').unwrap();
            Files::from([delete(path), (format!("m{other}/{below}"), weaken(path).1)])
        };
        match self.edit {
            Edit::Document => [replace(&"README.md".into(), "Shop", "Use acks=1")].into(),
            Edit::UnusedField => [replace(&levels, "{\n", "{\nint count;\n")].into(),
            Edit::FieldOfClient => [replace(&client, "{\n", "{\nint count;\n")].into(),
            Edit::Client => [weaken(&client)].into(),
            Edit::Constant => [weaken(&levels)].into(),
            Edit::NewClass => [(class(library, "Added"), constant(library, "Added", self.acks))].into(),
            Edit::Resource => [weaken(&resource(library))].into(),
            Edit::Script => [weaken(&"m0/start.sh".into())].into(),
            Edit::MoveConstant => move_to_other(&levels),
            Edit::MoveClient => move_to_other(&client),
            Edit::DeleteConstant => [delete(&levels)].into(),
            Edit::DeleteClient => [delete(&client)].into(),
        }
    }
}

fn borrowed(files: &Files) -> Vec<(&str, &str)> {
    files.iter().map(|(path, text)| (&**path, &**text)).collect()
}

#[test]
fn the_quiet_hook_equals_the_whole_comparison() {
    let by_edit = Edit::ALL.into_iter().zip(0..);
    let cases = by_edit.flat_map(|((edit, supply), seed)| {
        let mut cases = generated_cases(seed, 12, &cases(edit, supply));
        // The sample needs a value that can block the commit.
        cases.sort_by_key(|case| case.acks == "-1");
        cases.into_iter().take(sample_size(1, usize::MAX))
    });

    let outcome = |case: Case| {
        let before = case.before();
        let project = staged(&borrowed(&before), &borrowed(&case.change(&before)));
        let run = assert_equals_whole(&project, HOOK, &format!("{case:#?}"));
        (case.edit, run.status, takes_shortcut(&project, HOOK))
    };
    let outcomes: Vec<_> = Vec::from_iter(cases).into_par_iter().map(outcome).collect();

    // The law says little unless the shortcut is taken, and the edits in other modules block.
    for edit in [Edit::Document, Edit::UnusedField, Edit::FieldOfClient] {
        assert!(
            outcomes.iter().all(|outcome| outcome.0 != edit || *outcome == (edit, 0, true)),
            "{edit:?}: {outcomes:?}"
        );
    }
    for edit in [
        Edit::Client,
        Edit::Constant,
        Edit::NewClass,
        Edit::Resource,
        Edit::Script,
        Edit::MoveConstant,
        Edit::DeleteConstant,
    ] {
        assert!(outcomes.contains(&(edit, 1, false)), "{edit:?}: {outcomes:?}");
    }
}
