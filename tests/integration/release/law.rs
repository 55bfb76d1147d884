//! The law of the release, in generated projects: a producer that relies on the default never passes if it may run on
//! 3.0.0 or 3.1.0. Only `--client`, an override or a pipeline can overrule its build, its image or its policy.

use proptest::{option, prelude::*, sample::select};
use rayon::prelude::*;

use super::{RELIES_ON_DEFAULT, gradle, pom};
use crate::{project::Project, sample::generated_cases};

const WITH_BUG: [&str; 2] = ["3.0.0", "3.1.0"];
const RELEASES: [&str; 5] = ["3.0.0", "3.1.0", "3.0.1", "3.6.2", "3.9.1"];
const FILE: &str = "teams/orders/config/producer.properties";

type Release = &'static str;

/// What the service's own directory says about its release.
#[derive(Clone, Copy, Debug)]
enum Own {
    Maven,
    Gradle,
    /// The service is one of several modules, and the last of them.
    Module,
    Image,
}

#[derive(Clone, Copy, Debug)]
enum Exact {
    Flag,
    Override,
    Pipeline,
}

#[derive(Clone, Debug)]
struct Case {
    own: Option<(Own, Release)>,
    /// The release of a build that does not hold the file.
    neighbour: Option<Release>,
    root: Option<Release>,
    /// A team's `ackward.toml`, with its `client` and whether it has `root = true`.
    nested: Option<(Option<Release>, bool)>,
    exact: Option<(Exact, Release)>,
}

fn cases() -> impl Strategy<Value = Case> {
    let release = || select(&RELEASES[..]);
    let own = (select(&[Own::Maven, Own::Gradle, Own::Module, Own::Image][..]), release());
    let exact = (select(&[Exact::Flag, Exact::Override, Exact::Pipeline][..]), release());
    let nested = (option::of(release()), prop::bool::weighted(0.25));
    (
        option::of(own),
        option::of(release()),
        option::of(release()),
        option::of(nested),
        option::weighted(0.35, exact),
    )
        .prop_map(|(own, neighbour, root, nested, exact)| Case { own, neighbour, root, nested, exact })
}

impl Case {
    fn write(&self) -> Project {
        let project = Project::repository(&[(FILE, RELIES_ON_DEFAULT)]);
        match self.own {
            Some((Own::Maven, release)) => project.write("teams/orders/pom.xml", pom("orders", release)),
            Some((Own::Gradle, release)) => project.write("teams/orders/build.gradle", gradle(release)),
            Some((Own::Module, release)) => {
                let modules = "<module>api</module><module>app</module>";
                project.write(
                    "teams/orders/pom.xml",
                    format!("<project><modules>{modules}</modules></project>"),
                );
                project.write("teams/orders/api/pom.xml", "<project><artifactId>api</artifactId></project>");
                project.write("teams/orders/app/pom.xml", pom("app", release));
            }
            Some((Own::Image, release)) => {
                project.write("teams/orders/Dockerfile", format!("FROM bitnami/kafka:{release}\n"));
            }
            None => {}
        }
        if let Some(release) = self.neighbour {
            project.write("billing/pom.xml", pom("billing", release));
        }

        let client =
            |release: Option<Release>| release.map_or_default(|release| format!("client = '{release}'\n"));
        let block = match self.exact {
            Some((Exact::Override, release)) => {
                format!("[[override]]\npaths = ['teams/orders/**']\nclient = '{release}'\n")
            }
            Some((Exact::Pipeline, release)) => {
                format!("[[pipeline]]\nname = 'a'\nproducer = '{FILE}'\nclient = '{release}'\n")
            }
            _ => String::new(),
        };
        project.write("ackward.toml", client(self.root) + &block);
        if let Some((release, is_root)) = self.nested {
            project.write("teams/ackward.toml", format!("{}root = {is_root}\n", client(release)));
        }
        project
    }

    fn is_cut_off(&self) -> bool {
        self.nested.is_some_and(|(_, is_root)| is_root)
    }

    /// Returns the releases that the producer may run on. None means that nothing names one.
    fn releases(&self) -> Vec<Release> {
        match self.exact {
            Some((Exact::Flag, release)) => vec![release],
            Some((_, release)) if !self.is_cut_off() => vec![release],
            _ => {
                let inherited = self.root.filter(|_| !self.is_cut_off());
                let policy = self.nested.and_then(|(release, _)| release).or(inherited);
                policy.into_iter().chain(self.own.map(|(_, release)| release)).collect()
            }
        }
    }

    fn must_fail(&self) -> bool {
        let releases = self.releases();
        releases.is_empty() || releases.iter().any(|release| WITH_BUG.contains(release))
    }

    fn status(&self, project: &Project, line: &str) -> i32 {
        let flag = match self.exact {
            Some((Exact::Flag, release)) => format!(" --client {release}"),
            _ => String::new(),
        };
        project.run_line(&format!("{line}{flag}")).status
    }
}

#[test]
fn a_producer_that_relies_on_the_default_passes_exactly_if_its_releases_apply_it() {
    let cases = generated_cases(1, 200, &cases());
    assert!((60..140).contains(&cases.iter().filter(|case| case.must_fail()).count()));

    cases.par_iter().for_each(|case| {
        let project = case.write();
        for line in ["check", "check --require idempotent", &format!("check {FILE}")] {
            assert_eq!(case.status(&project, line), i32::from(case.must_fail()), "{line}: {case:?}");
        }
    });
}

#[test]
fn a_move_out_of_an_override_passes_only_if_the_releases_stay() {
    let mut cases = generated_cases(2, 600, &cases());
    cases.retain(|case| matches!(case.exact, Some((Exact::Override, _))) && !case.is_cut_off());
    assert!(cases.len() > 40);

    cases.par_iter().for_each(|case| {
        let project = case.write();
        project.commit();
        project.git(&["mv", "teams/orders", "teams/shop"]);

        let moved = Case { exact: None, ..case.clone() };
        let mut releases = moved.releases();
        releases.dedup();
        let expected = i32::from(releases != case.releases());
        assert_eq!(case.status(&project, "check --staged --diff-base HEAD"), expected, "{case:?}");
        // The override now matches no file, which is a finding of its own.
        let status = moved.status(&project, "check --ignore requirement-not-proved");
        assert_eq!(status, i32::from(moved.must_fail()), "{case:?}");
    });
}
