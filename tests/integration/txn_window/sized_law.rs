//! A saved window guards the writers that were sized, and no others. The law is tried on a seeded sample of small modules,
//! whose real timeouts follow from how they are built.

use proptest::{prelude::*, sample::select};
use rayon::prelude::*;

use super::{
    FITTING, all_text,
    layers::loader,
    reach::{SHARED, TILL, module},
    run_in,
};
use crate::{
    project::Project,
    sample::{generated_cases, sample_size},
};

const AUDIT: &str = "src/main/java/Audit.java";
const KEY: &str = "transaction.timeout.ms";
const FROM_VARIABLE: &str =
    "var timeout = System.getenv(\"TIMEOUT\"); if (timeout != null) outSettings.put(KEY, timeout);";

/// What `Till` does after it has loaded the file.
const STATEMENTS: [&str; 6] = [
    "",
    "outSettings.put(KEY, \"5000\");",
    "outSettings.put(KEY, \"450000\");",
    "outSettings.putIfAbsent(KEY, \"450000\");",
    "outSettings.put(KEY, outSettings.getProperty(KEY, \"450000\"));",
    FROM_VARIABLE,
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum SecondClass {
    None,
    Loader,
    /// It only uses a constant of `Till`, and has a short timeout of its own.
    Referrer,
}

#[derive(Debug)]
struct Case {
    in_file: Option<u32>,
    statement: &'static str,
    second: SecondClass,
    has_id_in_file: bool,
    target: &'static str,
    fixes: bool,
}

fn any_case() -> impl Strategy<Value = Case> {
    let parts = (
        select(&[None, Some(5_000), Some(450_000)][..]),
        select(&STATEMENTS[..]),
        select(&[SecondClass::None, SecondClass::Loader, SecondClass::Referrer][..]),
        any::<bool>(),
        select(&[SHARED, TILL, "."][..]),
        any::<bool>(),
    );
    parts.prop_map(|(in_file, statement, second, has_id_in_file, target, fixes)| Case {
        in_file,
        statement,
        second,
        has_id_in_file,
        target,
        fixes,
    })
}

impl Case {
    fn project(&self) -> Project {
        let id_line = if self.has_id_in_file { "transactional.id=till\n" } else { "" };
        let timeout_line = self.in_file.map_or_default(|timeout| format!("{KEY}={timeout}\n"));
        let id = |name| format!("outSettings.put(\"transactional.id\", \"{name}\");\n");

        let own_id = if self.has_id_in_file { String::new() } else { id("till") };
        let till = loader(&(own_id + &self.statement.replace("KEY", &format!("\"{KEY}\""))));
        let audit = match self.second {
            SecondClass::None => String::new(),
            SecondClass::Loader => loader(&id("audit")),
            SecondClass::Referrer => format!(
                "var outSettings = new java.util.Properties();\noutSettings.put(\"bootstrap.servers\", Till.SERVERS);\n{}\
                 outSettings.put(\"{KEY}\", \"15000\");\nvar out = new KafkaProducer<>(outSettings, keys, values);\n",
                id("audit")
            ),
        };

        let project =
            module(&format!("acks=all\n{id_line}{timeout_line}"), &[("Till", &till), ("Audit", &audit)]);
        let with_constant = "class Till { static final String SERVERS = \"k:9092\";";
        project.write(TILL, project.read(TILL).replace("class Till {", with_constant));
        project
    }

    fn selects_second_class(&self) -> bool {
        match self.second {
            SecondClass::None => false,
            SecondClass::Loader => self.target != TILL,
            SecondClass::Referrer => self.target == ".",
        }
    }

    fn do_selected_fit(&self, project: &Project) -> bool {
        let fits = |class| (444_000..=470_000).contains(&timeout_of(class, project));
        fits(TILL) && (!self.selects_second_class() || fits(AUDIT))
    }
}

/// Returns the timeout that a class runs with if its variable is not set, by following its lines.
fn timeout_of(class: &str, project: &Project) -> u32 {
    let number_in = |line: &str| line.split(['"', '=']).find_map(|part| part.parse::<u32>().ok());
    let in_file = project.read(SHARED).lines().filter(|line| line.starts_with(KEY)).find_map(number_in);

    let mut timeout = None;
    for line in project.read(class).lines() {
        let is_default = line.contains("putIfAbsent") || line.contains("getProperty");
        if line.contains(".load(") {
            timeout = in_file.or(timeout);
        } else if line.contains(KEY) && is_default {
            timeout = timeout.or(number_in(line));
        } else if line.contains(KEY) {
            timeout = number_in(line).or(timeout);
        }
    }
    timeout.unwrap_or(60_000)
}

fn assert_law(case: &Case) {
    let project = case.project();
    let second_timeout = timeout_of(AUDIT, &project);
    let has_other_writer = case.second != SecondClass::None && !case.selects_second_class();
    let has_variable = case.statement == FROM_VARIABLE;

    let fix = if case.fixes { "--fix" } else { "" };
    let run = run_in(&project, &format!("{} {FITTING} --save {fix}", case.target));
    let text = all_text(&run);
    let context = format!("{case:?}\n{text}\n{}", project.read("ackward.toml"));
    let all_fit = case.do_selected_fit(&project);

    assert!(!text.contains("now passes") || (all_fit && !has_variable), "{context}");
    if case.fixes {
        assert!(all_fit || (run.status != 0 && has_other_writer), "{context}");

        let unsaved = case.project();
        run_in(&unsaved, &format!("{} {FITTING} --fix", case.target));
        for file in [SHARED, TILL, AUDIT] {
            assert_eq!(project.read(file), unsaved.read(file), "{context}");
        }
    }

    assert_eq!(project.run_line("check").status, i32::from(!all_fit), "{context}");
    if all_fit && !has_other_writer && !has_variable {
        assert_eq!(run_in(&project, "--check --fail-on-unchecked").status, 0, "{context}");
    }

    if has_other_writer {
        project.run_line("check --fix");
        assert_eq!(timeout_of(AUDIT, &project), second_timeout, "{context}");
    }
}

#[test]
fn a_saved_window_guards_the_sized_writers_and_no_others() {
    generated_cases(2027, sample_size(16, 200), &any_case()).par_iter().for_each(assert_law);
}
