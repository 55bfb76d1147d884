"""Uses the files that .ci/build-release wrote to $RELEASE_FILES as a new user would, without Rust."""

import os
import re
import shutil
import sys
import time
from pathlib import Path

from sandbox import FINDING, TARGET, TOP, VERSION, Hosted, release_step, write

FILES = Path(os.environ["RELEASE_FILES"]).resolve()


class BuiltFiles(Hosted):
    def setUp(self):
        super().setUp()
        shutil.copytree(FILES, self.root / "files")
        shutil.copy(TOP / "install.sh", self.root / "files")
        self.shell(release_step("github", "Checksums"), self.root)
        shutil.copytree(self.root / "files", self.release)
        self.bin = self.root / "bin"
        self.bin.mkdir()
        (self.bin / "pre-commit").symlink_to(Path(sys.executable).with_name("pre-commit"))
        without_rust = [part for part in os.get_exec_path() if not shutil.which("cargo", path=part)]
        self.env["PATH"] = os.pathsep.join([str(self.bin), *without_rust])
        self.expect(self.attempt("command -v cargo || command -v rustc || command -v ackward"), 1)

    def install_archive(self, target):
        """Downloads the release's install script, and installs a prebuilt archive with it."""
        commands = 'curl -fsSLO "$RELEASES/v$VERSION/install.sh"\nsh install.sh --base-url "$RELEASES" --version "$VERSION"'
        variables = {"RELEASES": f"{self.url}/releases/download", "VERSION": VERSION}
        self.shell(f"{commands} --target {target} --dir bin", self.root, variables)

    def follow_quickstart(self, name, start):
        """Writes each file and runs each command of the quickstart, and then tries the hook."""
        self.shell("git init -q")
        page = (TOP / "docs/quickstart.md").read_text().split("Then create")[1]
        first_finding = None
        for language, text in re.findall(r"```(\w+)\n(.*?)```", page, re.DOTALL):
            if language != "sh":
                heading, body = text.split("\n", 1)
                path = self.project / heading.removeprefix("# ")
                write(path, body)
                continue
            for line in text.splitlines():
                fails = "exits with 1" in line
                self.expect(self.attempt(line), int(fails), FINDING if fails else "")
                if fails and first_finding is None:
                    first_finding = time.monotonic() - start
        print(f"\n{name}: {first_finding:.1f} s from the download to the first finding", file=sys.stderr)
        self.expect(self.attempt("pre-commit install && git add . && git commit -m start"), 0, "Passed")
        for edit, rule in [("s/acks=all/acks=1/", "acks=1"), ("s/=150000/=60000/", "transaction-timeout-does-not-fit")]:
            self.expect(self.attempt(f"sed -i {edit} producer.properties && git commit -am weaker"), 1, rule)
            self.shell("git checkout -q .")

    def test_each_archive(self):
        archives = sorted(FILES.glob("ackward-x86_64-*-linux-*.tar.gz"))
        self.assertIn(FILES / f"ackward-{TARGET}.tar.gz", archives)
        for archive in archives:
            with self.subTest(archive.name):
                self.project = self.root / archive.stem
                self.project.mkdir()
                start = time.monotonic()
                self.install_archive(archive.name.removeprefix("ackward-").removesuffix(".tar.gz"))
                self.follow_quickstart(archive.name, start)

    def test_the_wheel(self):
        self.shell("python3 -m venv venv", self.root)
        start = time.monotonic()
        self.shell(f"venv/bin/pip install --no-index --find-links {self.url}/releases/download/v{VERSION}/ ackward", self.root)
        (self.bin / "ackward").symlink_to(self.root / "venv/bin/ackward")
        self.follow_quickstart("the wheel", start)

    def test_the_binary_needs_no_newer_glibc_than_its_wheel_says(self):
        (wheel,) = FILES.glob("*manylinux*x86_64.whl")
        promised = int(re.search(r"manylinux_2_(\d+)", wheel.name)[1])
        self.install_archive(TARGET)
        symbols = self.shell("objdump -T bin/ackward", self.root)
        self.assertLessEqual(max(int(minor) for minor in re.findall(r"GLIBC_2\.(\d+)", symbols)), promised)

    def test_the_workflow_runs_the_binary(self):
        (self.root / "fixtures").symlink_to(TOP / "fixtures")
        self.shell(release_step("build", "Run the archive"), self.root, {"TARGET": TARGET, "RUNNER_TEMP": str(self.root)})

    def test_a_release_needs_the_archive_for_linux(self):
        step = release_step("github", "Require")
        self.shell(step, self.root)
        (self.root / f"files/ackward-{TARGET}.tar.gz").unlink()
        self.assertNotEqual(self.attempt(step, self.root)[0], 0)
