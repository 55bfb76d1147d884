"""Runs the generated projects on the real config server and client, and records or compares the results.

    record.py quick|check|record CLASSPATH_FILE

The complete answers, with the order of the property sources, are left next to the class path file.
"""

import json
import subprocess
import sys
from dataclasses import asdict
from pathlib import Path
from tempfile import TemporaryDirectory

from repositories import KEYS, Generator, Project

HERE = Path(__file__).resolve().parent
RECORDINGS = HERE.parents[2] / "fixtures/oracle/config-server"
# The kind of module and the number of projects in each recording.
SETS = {"repositories": (None, 210), "import": ("import", 28), "bootstrap": ("bootstrap", 14)}
# The quick sample has every 15th project, which includes each list of search paths.
QUICK_STEP = 15


def probe(classpath: Path, projects: list[Project]) -> list[str]:
    lines = "".join(json.dumps(asdict(project)) + "\n" for project in projects)
    with TemporaryDirectory() as scratch:
        java = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dlogging.level.root=error"]
        java += [f"-Djdk.net.hosts.file={HERE.parent / 'hosts'}", f"-Duser.home={scratch}", f"-Djava.io.tmpdir={scratch}"]
        jars = classpath.read_text()
        subprocess.run(["javac", "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", jars, "-d", scratch, HERE / "Probe.java"], check=True)
        answers = subprocess.check_output([*java, "-cp", f".:{jars}", "Probe"], cwd=scratch, input=lines, text=True)
    classpath.with_suffix(".jsonl").write_text(answers)
    return answers.splitlines()


def recording(project: Project, answers: str) -> str:
    requests = []
    for request, answer in zip(project.requests, json.loads(answers), strict=True):
        clients = {role: {key: answer[role][key] for key in keys.values() if key in answer[role]} for role, keys in KEYS.items()}
        requests.append({**request, **clients})
    return json.dumps({"files": project.files, "variables": project.variables, "requests": requests}, separators=(",", ":"))


def main(mode: str, classpath: Path) -> None:
    step = QUICK_STEP if mode == "quick" else 1
    projects = {(name, seed): Generator(seed, module).generate() for name, (module, size) in SETS.items() for seed in range(0, size, step)}
    answers = probe(classpath, list(projects.values()))
    lines = {key: recording(project, answer) for (key, project), answer in zip(projects.items(), answers, strict=True)}
    if mode == "record":
        for name, (_, size) in SETS.items():
            (RECORDINGS / f"{name}.jsonl").write_text("".join(lines[name, seed] + "\n" for seed in range(size)))
        return
    recorded = {name: (RECORDINGS / f"{name}.jsonl").read_text().splitlines() for name in SETS}
    changed = [f"{name}.jsonl:{seed + 1} is now {line}" for (name, seed), line in lines.items() if line != recorded[name][seed]]
    print(f"{len(changed)} of {len(lines)} projects differ from their recordings")
    if changed:
        sys.exit("\n".join(changed))


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
