"""install.sh."""

import shutil

from sandbox import RELEASE_JOBS, TARGET, VERSION, Hosted, write


class Script(Hosted):
    def install(self, arguments: str = "", script: str = "../clone/install.sh") -> tuple[int, str]:
        return self.attempt(f"{script} --dir 'my bin' --base-url {self.url}/releases/download/ {arguments}")

    def assert_installed(self, origin: str, name: str = "ackward") -> None:
        self.assertEqual([path.name for path in self.project.glob("my bin/*")], [name])
        self.expect(self.attempt(f"'my bin/{name}' --version"), 0, f"<{origin}>")

    def assert_nothing_happened(self) -> None:
        self.assertEqual((list(self.project.glob("my bin/*")), self.builds()), ([], 0))

    def test_every_released_target_is_installed_on_its_platform(self):
        for row in RELEASE_JOBS["build"]["strategy"]["matrix"]["include"]:
            target = row["target"]
            with self.subTest(target):
                processor, vendor = target.split("-")[:2]
                system = {"unknown": "Linux", "apple": "Darwin", "pc": "MINGW64_NT-10.0"}[vendor]
                self.platform(system, processor.replace("aarch64", "arm64") if vendor == "apple" else processor, "gnu" in target)
                self.publish(target)
                self.expect(self.install(), 0)
                self.assert_installed(target, "ackward.exe" if vendor == "pc" else "ackward")
                shutil.rmtree(self.project / "my bin")
        self.assertEqual(self.builds(), 0)

    def test_wget_and_shasum_are_enough(self):
        self.publish()
        for tool in ["sh", "wget", "shasum", "tar", "gzip", "awk", "sed", "grep", "tr", "head", "dirname"]:
            (self.root / "stubs" / tool).symlink_to(shutil.which(tool))
        for tool in ["mktemp", "mkdir", "cp", "mv", "rm", "chmod"]:
            (self.root / "stubs" / tool).symlink_to(shutil.which(tool))
        script = f'PATH="{self.root}/stubs" ../clone/install.sh'
        self.expect(self.install(script=script), 0)
        self.assert_installed(TARGET)
        self.corrupt()
        self.expect(self.install(script=script), 1, "wrong checksum")

    def test_a_piped_script_downloads_but_never_builds(self):
        piped = "cat ../clone/install.sh | sh -s --"
        self.expect(self.install(script=piped), 2, "--version")
        self.expect(self.install(f"--version={VERSION}", piped), 3, "cannot download")
        self.assert_nothing_happened()
        self.publish()
        self.expect(self.install(f"--version v{VERSION}", piped), 0)
        self.assert_installed(TARGET)

    def test_a_wrong_or_absent_checksum_installs_nothing(self):
        self.publish()
        self.corrupt()
        self.expect(self.install(), 1, "wrong checksum")
        checksums = self.release / "SHA256SUMS"
        write(checksums, checksums.read_text().replace(".tar.gz", ".tar.gz.sig"))
        self.expect(self.install(), 1, "no checksum")
        checksums.unlink()
        self.expect(self.install(), 1, "cannot be verified")
        self.assert_nothing_happened()

    def test_an_unusable_binary_does_not_replace_the_installed_one(self):
        self.publish()
        self.expect(self.install(), 0)
        for program, cause in [("exit 1", "does not run"), ("echo ackward 0.0.1", f"not {VERSION}")]:
            self.publish(program=f"#!/bin/sh\n{program}\n")
            self.expect(self.install(), 1, cause)
            self.assert_installed(TARGET)

    def test_a_missing_archive_is_built(self):
        self.expect(self.install(), 0, "building from source")
        self.assert_installed("built")

    def test_a_platform_without_archives_is_built(self):
        self.platform("Linux", "riscv64")
        self.expect(self.install(), 0, "no archive is built for Linux riscv64")
        self.assert_installed("built")

    def test_without_arguments_the_clone_is_built(self):
        self.shell("./install.sh", self.clone)
        self.expect(self.attempt("~/.local/bin/ackward --version"), 0, "<built>")

    def test_a_missing_archive_fails_if_it_cannot_be_built(self):
        self.expect(self.install("--no-build"), 3, "404")
        self.expect(self.install("--version 0.0.1"), 3, f"the clone is version {VERSION}")
        self.stub("cargo", "exit 101")
        self.expect(self.install(), 1, "the build failed")
        self.assert_nothing_happened()

    def test_invalid_arguments(self):
        for arguments in ["--dir", "--dir ''", "--dir --no-build", "--force", "--version ../1", "--base-url releases"]:
            self.expect(self.install(arguments), 2, "error")
        self.assert_nothing_happened()
