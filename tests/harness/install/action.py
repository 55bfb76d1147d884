"""The steps of action.yml, run by a small model of GitHub's runner and of actions/cache."""

import json
import re
import shutil
import tempfile
from pathlib import Path

import yaml
from sandbox import FINDING, REPOSITORY, TAG, TARGET, TOP, Hosted, recipe, write

ACTION = yaml.safe_load((TOP / "action.yml").read_text())


def expand(text: str, context: dict[str, str]) -> str:
    return re.sub(r"\$\{\{ (.*?) \}\}", lambda match: context.get(match[1], ""), text)


def holds(condition: str, context: dict[str, str]) -> bool:
    terms = [re.fullmatch(r"(\S+) != '(.*)'", term) for term in condition.split(" && ")]
    return all(context.get(term[1], "") != term[2] for term in terms)


class Action(Hosted):
    def setUp(self):
        super().setUp()
        self.start_project()

    def job(self, path: Path, ref: str = "", inputs: dict | None = None, event: dict | None = None) -> tuple[int, str]:
        """Runs the action on a fresh runner. Only the cache outlives a job."""
        temp = Path(tempfile.mkdtemp(dir=self.root))
        inputs = {name: spec.get("default", "") for name, spec in ACTION["inputs"].items()} | (inputs or {})
        context = {f"inputs.{name}": value for name, value in inputs.items()}
        context |= {"github.action_path": str(path), "github.action_ref": ref, "github.action_repository": ref and REPOSITORY}
        env = {"RUNNER_TEMP": str(temp), "RUNNER_OS": "Linux", "RUNNER_ARCH": "X64", "GITHUB_SERVER_URL": self.server}
        env |= event or {}
        env |= {name: str(temp / name) for name in ["GITHUB_OUTPUT", "GITHUB_PATH", "GITHUB_STEP_SUMMARY"]}
        write(temp / "GITHUB_PATH", "")
        status, log = 0, ""
        for step in ACTION["runs"]["steps"]:
            if status != 0 or "if" in step and not holds(step["if"], context):
                continue
            if "uses" in step:
                outputs = self.cache(step["uses"], *(expand(step["with"][name], context) for name in ["key", "path"]))
            else:
                write(temp / "GITHUB_OUTPUT", "")
                env["PATH"] = ":".join([*(temp / "GITHUB_PATH").read_text().splitlines(), self.env["PATH"]])
                step_env = {name: expand(value, context) for name, value in step.get("env", {}).items()}
                directory = self.project / expand(step.get("working-directory", ""), context)
                status, output = self.attempt(step["run"], directory, env | step_env)
                log += output
                outputs = dict(line.split("=", 1) for line in (temp / "GITHUB_OUTPUT").read_text().splitlines())
            context |= {f"steps.{step.get('id')}.outputs.{name}": value for name, value in outputs.items()}
        return status, log

    def cache(self, action: str, key: str, path: str) -> dict[str, str]:
        entry = self.root / "cache" / key
        if action.startswith("actions/cache/save@"):
            shutil.copytree(path, entry)
        elif entry.exists():
            shutil.copytree(entry, path)
            return {"cache-hit": "true"}
        return {}

    def uses(self, ref: str) -> tuple[int, str]:
        """`uses: owner/ackward@ref`, for which the runner unpacks the commit without its history."""
        path = self.root / "_actions" / REPOSITORY / ref
        self.shell(f'mkdir -p "{path}" && git archive {ref} | tar -xC "{path}"', self.clone)
        return self.job(path, ref)

    def assert_ran(self, result: tuple[int, str], origin: str, builds: int) -> None:
        self.expect(result, 1, FINDING)
        self.assertEqual((set(re.findall(r"^<(.*)>$", result[1], re.MULTILINE)), self.builds()), ({origin}, builds))

    def test_the_release_is_downloaded_for_its_tag_and_its_commit(self):
        self.publish()
        self.assert_ran(self.uses(TAG), TARGET, builds=0)
        self.assert_ran(self.uses(self.released), TARGET, builds=0)

    def test_another_commit_with_the_same_version_is_built(self):
        self.publish()
        write(self.clone / "src/main.rs", "// later")
        self.assert_ran(self.uses(self.commit()), "built", builds=1)
        self.assert_ran(self.uses("main"), "built", builds=1)

    def test_the_ref_of_an_enclosing_action_is_ignored(self):
        self.publish()
        write(self.clone / "src/main.rs", "// later")
        self.commit()
        self.assert_ran(self.job(self.clone, TAG), "built", builds=1)

    def test_a_wrong_checksum_fails_even_with_a_cached_build(self):
        self.assert_ran(self.uses(TAG), "built", builds=1)
        self.publish()
        self.corrupt()
        result = self.uses(TAG)
        self.expect(result, 1, "wrong checksum")
        self.assertNotRegex(result[1], "<built>|<another>")

    def test_a_missing_archive_is_built_once_although_the_job_fails(self):
        self.assert_ran(self.uses(TAG), "built", builds=1)
        self.assert_ran(self.uses(TAG), "built", builds=1)

    def test_only_a_change_of_the_source_needs_a_new_build(self):
        self.assert_ran(self.uses("main"), "built", builds=1)
        for name, builds in [("README.md", 1), ("rules/a.toml", 2), ("Cargo.lock", 3)]:
            write(self.clone / name, "changed")
            self.commit()
            self.assert_ran(self.uses("main"), "built", builds)

    def test_the_check_runs_in_the_working_directory(self):
        self.publish()
        write(self.project / "clean/producer.properties", "acks=all\n")
        self.expect(self.job(self.clone, inputs={"working-directory": "clean"}), 0)
        self.expect(self.job(self.clone, inputs={"working-directory": "old", "sarif-file": "ackward.sarif"}), 1, FINDING)
        self.assertIn("old/producer.properties", (self.project / "old/ackward.sarif").read_text())

    def test_the_recipe(self):
        self.publish()
        workflow = yaml.safe_load(recipe("GitHub Actions", "yaml", "pull-requests.md"))
        _, clone, action = workflow["jobs"]["ackward"]["steps"]
        self.shell(clone["run"], env={"ACKWARD_URL": self.url, "ACKWARD_REV": self.released})
        self.shell("git commit -qm change --allow-empty")
        path = self.project / action["uses"]
        inputs = action["with"]
        base, head = self.shell("git rev-parse HEAD~1 HEAD").split()
        write(self.root / "event.json", json.dumps({"pull_request": {"base": {"sha": base}, "head": {"sha": head}}}))
        event = {"GITHUB_ACTIONS": "true", "GITHUB_EVENT_NAME": "pull_request", "GITHUB_EVENT_PATH": str(self.root / "event.json")}
        # YAML 1.1 reads the key `on` as true.
        self.assertEqual(set(workflow[True]), {"pull_request", "merge_group", "push"})
        self.expect(self.job(path, inputs=inputs, event=event), 0)
        write(self.project / "producer.properties", "acks=0\n")
        self.assert_ran(self.job(path, inputs=inputs, event=event), TARGET, builds=0)
        # An edited clone is no longer the release.
        write(path / "src/main.rs", "// edited")
        self.assert_ran(self.job(path, inputs=inputs, event=event), "built", builds=1)
