"""Runs random projects on a real framework and prints each with the result, one JSON object a line.

    record.py FRAMEWORK VERSION SEED COUNT
    record.py camel        prints src/input/frameworks/camel/options.tsv
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from random import Random

from projects import GENERATORS, RESOURCES

HERE = Path(__file__).resolve().parent
JVM = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
# The Spring Cloud Stream binder for each line of Spring Boot.
BINDERS = {"2.7": "3.2.10", "3.4": "4.2.0", "3.5": "4.3.0", "4.0": "5.0.5"}
CAMEL_VERSIONS = ["3.18.0", "3.20.0", "4.0.0", "4.8.0", "4.14.0"]


def build(framework: str, version: str) -> tuple[Path, str]:
    """Compiles the probe of a framework, and returns its directory and class path."""
    target = HERE.parent / "target" / "applications" / f"{framework}-{version}"
    shutil.copytree(HERE / framework, target, dirs_exist_ok=True)
    if not (target / "classpath").exists():
        goals = ["compile", "quarkus:build"] if framework == "quarkus" else []
        goals.append("org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath")
        options = [f"-Dframework={version}", f"-Dbinder={BINDERS.get(version[:3])}", "-Dmdep.outputFile=classpath"]
        environment = os.environ | {"MAVEN_OPTS": " ".join(JVM)}
        subprocess.run(["mvn", "-q", "-B", *options, *goals], cwd=target, env=environment, stdout=sys.stderr, check=True)
    classpath = (target / "classpath").read_text()
    javac = ["javac", *(f"-J{flag}" for flag in JVM), "-proc:none", "-cp", classpath, "-d", "classes"]
    subprocess.run([*javac, "Probe.java", str(HERE / "Projects.java")], cwd=target, check=True)
    return target, classpath


def probe(target: Path, classpath: str, lines: str) -> list[str]:
    project = target / "project"
    shutil.rmtree(project, ignore_errors=True)
    (project / RESOURCES).mkdir(parents=True)
    java = ["java", *JVM, "-cp", f"{RESOURCES}:../classes:{classpath}", "Probe"]
    return subprocess.run(java, cwd=project, input=lines, stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()


def client_release(classpath: str) -> str:
    return str(re.findall(r"kafka-clients-([\d.]+)\.jar", classpath)[0])


def record(framework: str, version: str, seed: str, count: str) -> None:
    target, classpath = build(framework, version)
    client = client_release(classpath)
    projects = [GENERATORS[framework](Random(f"{version} {seed} {index}")) for index in range(int(count))]
    answers = probe(target, classpath, "".join(json.dumps(project) + "\n" for project in projects))
    for project, answer in zip(projects, answers, strict=True):
        run = {"framework": framework, "version": version, "client": client, **project, **json.loads(answer)}
        print(json.dumps(run, separators=(",", ":")))


def camel_options() -> None:
    """Prints each option with the first and the last of the measured versions that have it with that default."""
    versions: dict[str, list[str]] = {}
    for version in CAMEL_VERSIONS:
        for row in probe(*build("camel", version), ""):
            versions.setdefault(row, []).append(version)
    print("role\toption\tkey\tdefault\tprotocol\tfrom\tto")
    for row, found in sorted(versions.items()):
        first = "-" if found[0] == CAMEL_VERSIONS[0] else found[0]
        print(row, first, "-" if found[-1] == CAMEL_VERSIONS[-1] else found[-1], sep="\t")


if __name__ == "__main__":
    if sys.argv[1:] == ["camel"]:
        camel_options()
    elif len(sys.argv) == 5:
        record(*sys.argv[1:])
    else:
        sys.exit(__doc__)
