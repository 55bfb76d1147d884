"""The action's last step with `diff-base: auto`, for each kind of event."""

import json

from action import ACTION, expand
from sandbox import ACKWARD, FINDING, Sandbox, write

OLD = "old/producer.properties"
NEW = "new/producer.properties"
NO_COMMIT = "0" * 40


class Events(Sandbox):
    def setUp(self):
        super().setUp()
        self.stub("ackward", f'exec "{ACKWARD}" "$@"')
        self.start_project()
        self.first = self.shell("git rev-parse HEAD")

    def commit(self, name, text):
        write(self.project / name, text)
        return self.shell("git add . && git commit -qm change && git rev-parse HEAD")

    def check(self, event, fields=None, sarif=""):
        inputs = {name: spec.get("default", "") for name, spec in ACTION["inputs"].items()}
        inputs |= {"diff-base": "auto", "sarif-file": sarif}
        context = {f"inputs.{name}": value for name, value in inputs.items()}
        context |= {"github.event_name": event, "github.event.repository.default_branch": "main"}
        context |= {f"github.{name}": value for name, value in (fields or {}).items()}

        step = ACTION["runs"]["steps"][-1]
        env = {name: expand(value, context) for name, value in step["env"].items()}
        env |= {"RUNNER_TEMP": str(self.root), "GITHUB_STEP_SUMMARY": str(self.root / "summary")}
        return self.attempt(step["run"], env=env)

    def assert_reports(self, result, files):
        self.expect(result, 1 if files else 0)
        self.assertEqual([name for name in (OLD, NEW) if f"file={name}" in result[1]], files, result[1])

    def test_a_pull_request_is_compared_with_its_target(self):
        self.assert_reports(self.check("pull_request_target", {"base_ref": "main"}), [OLD])

        self.commit(NEW, "acks=1\n")
        self.assert_reports(self.check("pull_request", {"base_ref": "main"}), [NEW])

    def test_a_merge_group_is_compared_with_its_base(self):
        ahead = self.commit(NEW, "acks=1\n")
        self.assert_reports(self.check("merge_group", {"event.merge_group.base_sha": self.first}), [NEW])

        self.commit("README.md", "harmless\n")
        self.assert_reports(self.check("merge_group", {"event.merge_group.base_sha": ahead}), [])

    def test_a_push_is_compared_with_the_commit_before_it(self):
        self.commit(NEW, "acks=1\n")
        self.commit("README.md", "harmless\n")
        self.shell("git update-ref refs/remotes/origin/main HEAD")
        self.assert_reports(self.check("push", {"event.before": self.first}), [NEW])

    def test_without_that_commit_the_default_branch_counts_unless_it_is_checked_out(self):
        self.commit(NEW, "acks=1\n")
        for before in (NO_COMMIT, "1" * 40):
            self.shell(f"git update-ref refs/remotes/origin/main {self.first}")
            self.assert_reports(self.check("push", {"event.before": before}), [NEW])

            self.shell("git update-ref refs/remotes/origin/main HEAD")
            self.assert_reports(self.check("push", {"event.before": before}), [OLD, NEW])

    def test_any_other_event_checks_everything(self):
        self.assert_reports(self.check("schedule"), [OLD])

    def test_a_missing_target_fails_for_its_own_reason(self):
        result = self.check("pull_request", {"base_ref": "gone"}, sarif=str(self.root / "ackward.sarif"))
        self.expect(result, 2, "unknown git revision")
        self.assertNotIn("jq", result[1])

    def sarif_results(self, before, status):
        path = self.root / "out" / "ackward.sarif"
        self.expect(self.check("push", {"event.before": before}, sarif=str(path)), status)

        run = json.loads(path.read_text())["runs"][0]
        self.assertEqual({rule["id"] for rule in run["tool"]["driver"]["rules"]}, {one["ruleId"] for one in run["results"]})
        return sorted((one["locations"][0]["physicalLocation"]["artifactLocation"]["uri"], one["ruleId"]) for one in run["results"])

    def test_sarif_has_the_old_findings_and_those_of_the_comparison(self):
        strong = self.commit(NEW, "acks=all\n")
        self.assertEqual(self.sarif_results(self.first, 0), [(OLD, FINDING)])

        self.commit(NEW, "acks=1\n")
        self.assertEqual(self.sarif_results(strong, 1), [(NEW, "guarantee-lost"), (NEW, FINDING), (OLD, FINDING)])

        self.stub("jq", "exit 127")
        self.assertEqual(self.sarif_results(strong, 1), [(NEW, FINDING), (OLD, FINDING)])
