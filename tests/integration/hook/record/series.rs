//! The quiet hook equals the whole comparison on generated series of commits.

use std::{collections::BTreeMap, fs, path::PathBuf};

use proptest::{prelude::*, sample::select};
use rayon::prelude::*;
use strum::VariantArray;

use super::{CLIENT, HOOK, constant, sender};
use crate::{
    project::{Project, Run},
    sample::{generated_cases, sample_size},
};

const MODULES: usize = 4;
const STEPS: usize = 12;

/// Where the client of a module gets its `acks`.
#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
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

/// A change to one module, or to its library.
#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum Edit {
    Document,
    NewDocument,
    UnusedField,
    UnusedImport,
    Label,
    Command,
    // Each of these makes a file matter that was only searched.
    CallOfFactory,
    Subclass,
    OtherPackage,
    SystemProperty,
    Export,
    ApplicationKey,
    // These change files that were consulted, or the listings.
    Client,
    Constant,
    UseOfPart,
    Resource,
    NewClass,
    MoveConstant,
    DeleteConstant,
    DeleteClient,
}

/// The first edits of [`Edit`], which no client depends on.
const UNRELATED: usize = 6;

/// How an edit gets into the history.
#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum Way {
    /// A commit that is undone if the hook blocks it twice.
    Commit,
    /// A commit that is made even if the hook blocks it.
    Forced,
    /// A commit without the hook, as from a colleague.
    Pulled,
    Amendment,
    AfterCheckout,
    Merge,
    InNewWorktree,
}

#[derive(Clone, Copy, Debug)]
struct Step {
    edit: Edit,
    module: usize,
    acks: &'static str,
    way: Way,
}

#[derive(Clone, Debug)]
struct Series {
    modules: Vec<Module>,
    has_requirement: bool,
    steps: Vec<Step>,
}

type Files = BTreeMap<String, String>;

fn series() -> impl Strategy<Value = Series> {
    let modules = prop::collection::vec((select(Supply::VARIANTS), 1..MODULES, any::<bool>()), MODULES);
    let edits = prop_oneof![1 => select(&Edit::VARIANTS[..UNRELATED]), 2 => select(Edit::VARIANTS)];
    let ways = prop_oneof![Just(Way::Commit), select(Way::VARIANTS)];
    let step = (edits, 0..MODULES, select(vec!["1", "0", "all"]), ways)
        .prop_map(|(edit, module, acks, way)| Step { edit, module, acks, way });

    (modules, any::<bool>(), prop::collection::vec(step, STEPS)).prop_map(
        |(modules, has_requirement, steps)| {
            let module = |(index, (supply, distance, declares_dependency))| Module {
                supply,
                library: (index + distance) % MODULES,
                declares_dependency,
            };
            Series { modules: modules.into_iter().enumerate().map(module).collect(), has_requirement, steps }
        },
    )
}

fn class(module: usize, name: &str) -> String {
    format!("m{module}/src/main/java/m{module}/{name}.java")
}

fn resource(module: usize) -> String {
    format!("m{module}/src/main/resources/kafka-m{module}.properties")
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
    files.insert(class(index, "Levels"), constant(&package, "Levels", "all"));
    files.insert(class(index, "Part"), format!("package {package};\nclass Part {{\n}}\n"));
    files.insert(format!("m{index}/run.sh"), "echo run\n".into());
    files.insert(format!("m{index}/labels.yml"), "bug: red\n".into());
    files.insert(format!("m{index}/pom.xml"), pom(index, module));
}

/// The result of one run of the hook.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Outcome {
    Skipped,
    Passed,
    Blocked,
}

/// A repository, and the work tree in which its series goes on.
struct History<'a> {
    series: &'a Series,
    project: Project,
    worktrees: Project,
    directory: PathBuf,
    /// The number of commits before `HEAD`, along its first parents.
    depth: usize,
    outcomes: Vec<(Step, Outcome)>,
}

impl<'a> History<'a> {
    fn start(series: &'a Series) -> Self {
        let (policy, release) = CLIENT;
        let requirement =
            if series.has_requirement { "[[require]]\nguarantees = ['acks-all']\n" } else { "" };
        let mut files = Files::from([(policy.into(), format!("{release}{requirement}"))]);
        for (index, module) in series.modules.iter().enumerate() {
            add_module(index, *module, &mut files);
        }

        let project = Project::with(&[("README.md", "# Shop\n")]);
        for (path, text) in files {
            project.write(&path, text);
        }
        project.commit();
        project.run_line(HOOK);
        let directory = project.path().into();
        Self { series, project, worktrees: Project::new(), directory, depth: 0, outcomes: Vec::new() }
    }

    fn git(&self, line: &str) {
        self.project.git(
            &["-C", self.directory.to_str().unwrap()].into_iter().chain(line.split(' ')).collect::<Vec<_>>(),
        );
    }

    fn write(&self, path: &str, text: &str) {
        let path = self.directory.join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    /// Stages an edit. It does nothing if an earlier one has removed its file.
    fn stage(&self, Step { edit, module, acks, .. }: Step, number: usize) {
        let library = self.series.modules[module].library;
        let read = |path: &str| fs::read_to_string(self.directory.join(path)).ok();
        let change = |path: &str, change: &dyn Fn(String) -> String| {
            if let Some(text) = read(path) {
                self.write(path, &change(text));
            }
        };
        let replace = |path: &str, old: &str, new: &str| change(path, &|text| text.replacen(old, new, 1));
        let append = |path: &str, line: &str| change(path, &|text| format!("{text}{line}\n"));
        let set_acks = |path: &str, before: &str, after: &str| {
            let spell = |acks| format!("{before}{acks}{after}");
            change(path, &|text| {
                ["all", "0", "1"].iter().fold(text, |text, old| text.replace(&spell(old), &spell(&acks)))
            });
        };
        let delete = |path: &str| drop(fs::remove_file(self.directory.join(path)));

        let [part, client, levels] =
            [class(module, "Part"), class(module, "Sender"), class(library, "Levels")];
        let add_member = |member: &str| replace(&part, "{\n", &format!("{{\n{member}\n"));
        let add_import = |class: &str| replace(&part, ";\n", &format!(";\nimport {class};\n"));
        match edit {
            Edit::Document => append("README.md", "Use acks=1."),
            Edit::NewDocument => self.write(&format!("m{module}/notes{number}.md"), "acks=1\n"),
            Edit::UnusedField => add_member(&format!("int count{number};")),
            Edit::UnusedImport => add_import(&format!("java.text.Format{number}")),
            Edit::Label => append(&format!("m{module}/labels.yml"), &format!("label{number}: blue")),
            Edit::Command => append(&format!("m{module}/run.sh"), "echo again"),
            Edit::CallOfFactory => {
                add_import(&format!("m{library}.Factory"));
                add_member(&format!("Object client{number} = Factory.open(\"{acks}\");"));
            }
            Edit::Subclass => replace(&part, "Part {", "Part extends Sender {"),
            Edit::OtherPackage => {
                replace(&part, &format!("package m{module}"), &format!("package m{library}"));
            }
            Edit::SystemProperty => add_member(&format!(
                "static {{ System.setProperty(\"spring.kafka.producer.acks\", \"{acks}\"); }}"
            )),
            Edit::Export => append(&format!("m{module}/run.sh"), &format!("export LEVEL={acks}")),
            Edit::ApplicationKey => {
                append(&format!("m{module}/labels.yml"), &format!("spring.kafka.producer.acks: {acks}"));
            }
            Edit::Client => set_acks(&client, "\"", "\""),
            Edit::Constant => {
                set_acks(&levels, "\"", "\"");
                set_acks(&part, "SAFE = \"", "\"");
            }
            Edit::UseOfPart => {
                add_member("static final String SAFE = \"all\";");
                change(&client, &|_| sender(&format!("m{module}"), "Part.SAFE"));
            }
            Edit::Resource => set_acks(&resource(library), "acks=", "\n"),
            Edit::NewClass => {
                self.write(&class(library, "Added"), &constant(&format!("m{library}"), "Added", acks));
            }
            Edit::MoveConstant => {
                if let Some(text) = read(&levels) {
                    delete(&levels);
                    self.write(
                        &levels.replacen(&format!("m{library}"), &format!("m{module}"), 1),
                        &text.replace("all", acks),
                    );
                }
            }
            Edit::DeleteConstant => delete(&levels),
            Edit::DeleteClient => delete(&client),
        }
        self.git("add .");
    }

    /// Runs the hook, and asserts that it prints what the whole comparison does.
    fn hook(&mut self, step: Step) -> Outcome {
        let arguments: Vec<_> = HOOK.split(' ').collect();
        let mut run = Run::of(
            self.project.command(&arguments).current_dir(&self.directory).env("ACKWARD_LOG", "debug"),
            b"",
        );
        let is_skipped = !run.err.contains("debug: reading the current files");
        run.err = run.err.split_inclusive('\n').filter(|line| !line.starts_with("debug: ")).collect();

        // A path rules the record out, and a new file makes the base get its pass.
        self.write("new.txt", "");
        self.git("add new.txt");
        let whole = Run::of(self.project.command(&arguments).arg(".").current_dir(&self.directory), b"");
        self.git("rm -qf new.txt");

        // The command that accepts the change repeats the path.
        let [printed, expected] = [&run, &whole].map(|run| {
            let lines: Vec<_> = run.out.lines().filter(|line| !line.starts_with("  ackward ")).collect();
            (run.status, lines, &run.err)
        });
        assert_eq!(printed, expected, "{step:?} after {:#?} in {:#?}", self.outcomes, self.series);

        let outcome = match run.status {
            0 if is_skipped => Outcome::Skipped,
            0 => Outcome::Passed,
            _ => Outcome::Blocked,
        };
        self.outcomes.push((step, outcome));
        outcome
    }

    fn commit(&mut self) {
        self.git("commit -q --allow-empty -m change");
        self.depth += 1;
    }

    fn take(&mut self, step: Step, number: usize) {
        match step.way {
            Way::AfterCheckout if self.depth > 0 => {
                self.git("checkout -q --detach HEAD~1");
                self.depth -= 1;
            }
            Way::Merge => self.git("checkout -q --detach"),
            Way::InNewWorktree => {
                let directory = self.worktrees.path().join(number.to_string());
                self.project.git(&[
                    "-C",
                    self.directory.to_str().unwrap(),
                    "worktree",
                    "add",
                    "-q",
                    "--detach",
                    directory.to_str().unwrap(),
                ]);
                self.directory = directory;
            }
            _ => {}
        }
        self.stage(step, number);
        if step.way == Way::Merge {
            self.git("commit -q --allow-empty -m side");
            self.git(&format!("branch side{number}"));
            self.git("checkout -q --detach HEAD~1");
            self.git(&format!("merge -q --no-ff --no-commit side{number}"));
        }

        let is_blocked = step.way != Way::Pulled && self.hook(step) == Outcome::Blocked;
        match step.way {
            Way::Commit if is_blocked => {
                assert_eq!(self.hook(step), Outcome::Blocked);
                self.git("reset -q --hard");
            }
            Way::Amendment => self.git("commit -q --allow-empty --amend -m amended"),
            _ => self.commit(),
        }
    }
}

#[test]
fn the_quiet_hook_equals_the_whole_comparison() {
    let outcomes = |series: &Series| {
        let mut history = History::start(series);
        for (number, step) in series.steps.iter().enumerate() {
            history.take(*step, number);
        }
        history.outcomes
    };
    let cases = generated_cases(0, sample_size(4, 100), &series());
    let outcomes: Vec<_> = cases.par_iter().flat_map(outcomes).collect();

    // The law says little unless runs are skipped and commits are blocked.
    let count = |wanted| outcomes.iter().filter(|(_, outcome)| *outcome == wanted).count();
    let counts = [Outcome::Skipped, Outcome::Passed, Outcome::Blocked].map(count);
    assert!(counts.iter().all(|count| count * 20 > outcomes.len()), "{counts:?}");
    for way in Way::VARIANTS.iter().filter(|way| **way != Way::Pulled) {
        assert!(outcomes.iter().any(|(step, _)| step.way == *way), "{way:?}");
    }
}
