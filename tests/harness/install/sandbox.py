"""A scratch machine: a copy of the repository, a server on loopback that hosts it, and a stub for cargo."""

import os
import re
import shutil
import subprocess
import tempfile
import threading
import unittest
import zipfile
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import yaml

TOP = Path(__file__).resolve().parents[3]
ACKWARD = Path(os.environ.get("ACKWARD", TOP / "target/debug/ackward")).resolve()
VERSION = re.search(r'^version = "(.*)"', (TOP / "Cargo.toml").read_text(), re.MULTILINE)[1]
TAG = f"v{VERSION}"
REPOSITORY = "owner/ackward"
RELEASE_JOBS = yaml.safe_load((TOP / ".github/workflows/release.yml").read_text())["jobs"]
TARGET = "x86_64-unknown-linux-gnu"
FINDING = "idempotence-silently-off"


def recipe(heading: str, language: str, page: str = "reference/ci.md") -> str:
    """The first code block in that language below a heading of a page in docs."""
    section = (TOP / "docs" / page).read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return section.split(f"```{language}\n")[1].split("```")[0]


def release_step(job: str, name: str) -> str:
    return next(step["run"] for step in RELEASE_JOBS[job]["steps"] if step.get("name", "").startswith(name))


def binary(origin: str) -> str:
    """Stands for a compiled ackward, and says where it came from."""
    return f'#!/bin/sh\necho "<{origin}>" >&2\nexec "{ACKWARD}" "$@"\n'


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    if text.startswith("#!"):
        path.chmod(0o755)


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class Sandbox(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="ackward install ")))
        self.project = self.root / "project"
        self.project.mkdir()
        self.env = {name: value for name, value in os.environ.items() if not name.startswith(("GIT_", "GITHUB_"))} | {
            "PATH": f"{self.root}/stubs:{os.environ['PATH']}",
            "GIT_CONFIG_GLOBAL": str(self.root / "gitconfig"),
            "GIT_CONFIG_NOSYSTEM": "1",
            "TMPDIR": str(self.root),
            "no_proxy": "127.0.0.1",
        }
        write(self.root / "gitconfig", "[user]\nname = t\nemail = t@example.invalid\n[init]\ndefaultBranch = main\n")

    def stub(self, name: str, script: str) -> None:
        write(self.root / "stubs" / name, f"#!/bin/sh\n{script}\n")

    def attempt(self, script: str, cwd: Path | None = None, env: dict | None = None) -> tuple[int, str]:
        command = ["bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script]
        done = subprocess.run(
            command,
            cwd=cwd or self.project,
            env=self.env | (env or {}),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        return done.returncode, done.stdout

    def shell(self, script: str, cwd: Path | None = None, env: dict | None = None) -> str:
        status, output = self.attempt(script, cwd, env)
        self.assertEqual(status, 0, output)
        return output.strip()

    def expect(self, result: tuple[int, str], status: int, text: str = "") -> None:
        self.assertEqual(result[0], status, result[1])
        self.assertIn(text, result[1])

    def start_project(self) -> None:
        """A repository whose main branch has an old finding."""
        write(self.project / "ackward.toml", 'client = "3.9.1"\n')
        write(self.project / "old/producer.properties", "acks=1\n")
        self.shell("git init -q && git add . && git commit -qm old && git update-ref refs/remotes/origin/main HEAD")


class Hosted(Sandbox):
    """Has `clone`, whose one commit is tagged as the release, and serves it at `url`. The machine is `TARGET`."""

    def setUp(self):
        super().setUp()
        self.env["HOME"] = str(self.root / "home")
        self.clone = self.root / "clone"
        for name in ["Cargo.lock", "build.rs", "build/kafka.rs", "rules/a.toml", "src/main.rs"]:
            write(self.clone / name, "")
        for name in ["Cargo.toml", "install.sh", "action.yml"]:
            shutil.copy(TOP / name, self.clone)
        self.hosted = self.root / "www" / REPOSITORY
        self.release = self.hosted / "releases/download" / TAG
        self.shell(f'git init -q --bare "{self.hosted}" && git init -q "{self.clone}"')
        self.released = self.commit(f"git tag -am release {TAG}")

        server = ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=self.root / "www"))
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.server = f"http://127.0.0.1:{server.server_port}"
        self.url = f"{self.server}/{REPOSITORY}"

        write(self.root / "built", binary("built"))
        self.stub(
            "cargo",
            f"""[ "$1 $2 $3 $4 $5" = 'install --locked --path . --root' ] && [ -f Cargo.lock ] || exit 9
            echo >> "{self.root}/builds" && mkdir "$6/bin" && cp "{self.root}/built" "$6/bin/ackward" """,
        )
        self.platform("Linux", "x86_64")

    def platform(self, system: str, processor: str, has_glibc: bool = True) -> None:
        self.stub("uname", f"case $1 in -s) echo {system} ;; -m) echo {processor} ;; *) echo {system} {processor} ;; esac")
        self.stub("getconf", "echo glibc 2.39" if has_glibc else "exit 1")

    def commit(self, then: str = "true") -> str:
        push = f'git push -q --tags "{self.hosted}" main && git -C "{self.hosted}" update-server-info'
        return self.shell(f"git add . && git commit -qm next && {then} && {push} && git rev-parse HEAD", self.clone)

    def publish(self, target: str = TARGET, program: str | None = None) -> None:
        """Packs a wheel's binary with the steps of release.yml."""
        job = Path(tempfile.mkdtemp(dir=self.root))
        with zipfile.ZipFile(job / "ackward.whl", "w") as wheel:
            wheel.writestr("ackward.data/scripts/ackward" + ".exe" * ("windows" in target), program or binary(target))
        self.shell(f'"{TOP}/.ci/build-release" {target} files ackward.whl', job)
        self.shell(release_step("github", "Checksums"), job)
        shutil.copytree(job / "files", self.release, dirs_exist_ok=True)

    def corrupt(self) -> None:
        """Replaces the archive with another one that works, and keeps the checksum."""
        checksums = (self.release / "SHA256SUMS").read_text()
        self.publish(program=binary("another"))
        write(self.release / "SHA256SUMS", checksums)

    def builds(self) -> int:
        log = self.root / "builds"
        return len(log.read_text()) if log.exists() else 0
