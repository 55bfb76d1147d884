"""The GitLab, Jenkins, Maven and Gradle recipes of docs/reference/ci.md."""

import re

import yaml
from sandbox import FINDING, Hosted, Sandbox, binary, recipe, write

# The README's four main checks: release, file and settings.
MAIN_CHECKS = [
    ("3.9.1", "producer.properties", "acks=1"),
    ("3.0.0", "producer.properties", "linger.ms=5"),
    ("3.9.1", "producer.properties", "max.in.flight.requests.per.connection=6"),
    ("3.9.1", "consumer.properties", "group.id=g\nisolation.level=read_committed"),
]
POM = """<project><modelVersion>4.0.0</modelVersion>{}<packaging>pom</packaging></project>"""
ROOT = "<groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>"


class Servers(Hosted):
    def test_gitlab_builds_once_and_fails_on_a_new_finding(self):
        self.start_project()
        job = yaml.safe_load(recipe("GitLab", "yaml"))["ackward"]
        script = "\n".join(job["script"])
        env = {"ACKWARD_URL": self.url, "ACKWARD_REV": self.released}
        env |= {"GITLAB_CI": "true", "CI_DEFAULT_BRANCH": "main", "CI_COMMIT_BRANCH": "topic"}
        self.shell(script, env=env)
        self.assertIn(FINDING, (self.project / job["artifacts"]["reports"]["codequality"]).read_text())
        self.shell(f"git clean -qfdx -e {job['cache']['paths'][0]}")
        write(self.project / "producer.properties", "acks=0\n")
        self.expect(self.attempt(script, env=env), 1, FINDING)
        self.assertEqual(self.builds(), 1)

    def test_jenkins_fails_on_the_main_checks(self):
        self.start_project()
        write(self.root / "stubs/ackward", binary("installed"))
        command = " && ".join(re.findall(r"sh '(.*?)'", recipe("Jenkins", "groovy")))
        report = re.search(r"pattern: '(.*?)'", recipe("Jenkins", "groovy"))[1]
        self.env |= {"JENKINS_HOME": str(self.root), "BRANCH_NAME": "topic"}
        self.shell(command)
        for release, name, settings in MAIN_CHECKS:
            with self.subTest(settings):
                write(self.project / "ackward.toml", f'client = "{release}"\n')
                write(self.project / name, f"bootstrap.servers=a:9092,b:9092\n{settings}\n")
                self.expect(self.attempt(command), 1, name)
                self.assertRegex((self.project / report).read_text(), rf'<file name="{name}">\s*<error [^>]*"warning"')
                (self.project / name).unlink()


class Build(Sandbox):
    def assert_gate(self, command: str) -> None:
        """The command runs ackward once, and fails only if the module `app` has a finding."""
        write(self.root / "stubs/ackward", binary("installed"))
        settings = self.project / "app/src/main/resources/producer.properties"
        write(settings, "acks=all\n")
        self.assertEqual(self.shell(command).count("<installed>"), 1)
        write(settings, "acks=1\n")
        self.expect(self.attempt(command), 1, FINDING)


class Maven(Build):
    def test_modules(self):
        build = f"<build><plugins>{recipe('Maven', 'xml')}</plugins></build>"
        write(self.project / "pom.xml", POM.format(f"{ROOT}<modules><module>app</module></modules>{build}"))
        write(self.project / "app/pom.xml", POM.format(f"<parent>{ROOT}</parent><artifactId>app</artifactId>"))
        self.assert_gate("mvn -q -B -ntp verify")


class Gradle(Build):
    def check(self, language: str, name: str) -> None:
        write(self.project / "settings.gradle", "include 'app'\n")
        write(self.project / name, recipe("Gradle", language))
        self.assert_gate("gradle -q --no-daemon --offline --configuration-cache --warning-mode fail build")

    def test_kotlin(self):
        self.check("kotlin", "build.gradle.kts")

    def test_groovy(self):
        self.check("groovy", "build.gradle")
