"""Resolves random builds with Maven or Gradle, and prints each with its kafka-clients release as a JSON line.

    record.py maven|gradle|gradle-settings SEED COUNT

All builds are modules of one build, so that one JVM resolves them. The first line has the files that they share.
A build is left out if the tool rejects it or its module `app` does not get kafka-clients.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from random import Random

import gradle_builds
import gradle_settings
import maven_builds

Files = dict[str, str]
JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx3g"
GRADLE_ROOT = """
subprojects {
    repositories { mavenCentral() }
    if (name == 'app') tasks.register('release') {
        def result = project.configurations.runtimeClasspath.incoming.resolutionResult
        def output = project.file('resolved.txt')
        doLast {
            def failures = result.allDependencies.findAll { it instanceof UnresolvedDependencyResult }
            output.text = failures ? '' : result.allComponents*.moduleVersion.collect { "$it.name:jar:$it.version:" }.join('\\n')
        }
    }
}
"""


def write(root: Path, files: Files) -> None:
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


def resolve_with_maven(root: Path, builds: dict[str, Files]) -> None:
    modules = "".join(f"<module>{name}</module>" for name in builds)
    head = maven_builds.coordinates("all:all:1") + f"<packaging>pom</packaging><modules>{modules}</modules>"
    write(root, {"pom.xml": f"<project><modelVersion>4.0.0</modelVersion>{head}</project>"})
    goal = ["org.apache.maven.plugins:maven-dependency-plugin:3.8.1:tree", "-DoutputFile=resolved.txt"]
    # With several threads, Maven 3.8 fails if two of them download the same file.
    command = ["mvn", "-q", "-B", *goal]
    subprocess.run(command, cwd=root, env=os.environ | {"MAVEN_OPTS": JVM}, stdout=sys.stderr, check=True)


def resolve_with_gradle(root: Path, builds: dict[str, Files]) -> None:
    projects = [f"{name}:{Path(path).parent}" for name, files in builds.items() for path in files if "/build." in path]
    settings = "pluginManagement { repositories { mavenCentral() } }\n" + "".join(f"include '{path}'\n" for path in projects)
    write(root, {"settings.gradle": settings, "build.gradle": GRADLE_ROOT})
    command = ["gradle", "-q", "--no-daemon", f"-Dorg.gradle.jvmargs={JVM}", "release"]
    subprocess.run(command, cwd=root, stdout=sys.stderr, check=True)


def resolve_included_builds(root: Path, builds: dict[str, Files]) -> None:
    write(root, {f"{name}/build.gradle": GRADLE_ROOT for name in builds})
    write(root, {"settings.gradle": "".join(f"includeBuild '{name}'\n" for name in builds)})
    tasks = [f":{name}:app:release" for name in builds]
    subprocess.run(["gradle", "-q", "--no-daemon", f"-Dorg.gradle.jvmargs={JVM}", *tasks], cwd=root, stdout=sys.stderr, check=True)


def record(tool: str, seed: str, count: str) -> None:
    generate, resolve, shared = {
        "maven": (maven_builds.generate, resolve_with_maven, {}),
        "gradle": (gradle_builds.generate, resolve_with_gradle, gradle_builds.SHARED | {"settings.gradle": ""}),
        "gradle-settings": (None, resolve_included_builds, {}),
    }[tool]
    if generate:
        builds = {f"b{index}": generate(Random(f"{seed} {index}"), f"b{index}") for index in range(int(count))}
    else:
        builds = {f"b{index}": files for index, files in enumerate(gradle_settings.builds())}
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory)
        write(root, shared)
        for name, files in builds.items():
            write(root / name, files)
        resolve(root, builds)
        print(json.dumps({"directory": ".", "release": None, "files": shared}))
        for name, files in builds.items():
            output = root / name / "app/resolved.txt"
            found = re.search(r"kafka-clients:jar:([\d.]+):", output.read_text() if output.exists() else "")
            if found:
                print(json.dumps({"directory": name, "release": found[1], "files": files}))


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    record(*sys.argv[1:])
