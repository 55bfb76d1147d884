"""Pauses every variant in an open transaction, and fails if the advice does not save that transaction."""

import argparse
import asyncio
import json
import os
import signal
import subprocess
import sys
import time
from collections import defaultdict
from dataclasses import dataclass
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

import jvm
import restarts
from proxy import DroppingProxy, Proxy
from trials import Interruption, Trial, is_wrong, print_table, write_fixture
from variants import (
    APPLICATIONS,
    LIBRDKAFKA_RELEASE,
    RELEASE,
    ROOT,
    Variant,
    dialogue_variants,
    is_librdkafka,
    outage_variants_of,
    type_of,
    variants_of,
    write_files,
)

HERE = Path(__file__).resolve().parent
FIXTURES = ROOT / "fixtures/window"
FAULTS = ["stop", "outage", "silent-outage", "dropped-packets"]
WORKLOADS = ["commit", "send-commit", "send-wait-commit"]
# When each round begins. The short pauses of two rounds do not overlap.
ROUND_SECONDS = {1: 0, 2: 67, 3: 134}

@dataclass
class Programs:
    """The commands that run the applications of each library."""

    java: list[str]
    librdkafka: list[str]


@dataclass
class Host:
    """A process that runs PausedApplications or paused_librdkafka.py."""

    process: asyncio.subprocess.Process
    trials: list[Trial]

    def pause(self) -> None:
        self.process.send_signal(signal.SIGSTOP)
        # On a busy machine, a thread could otherwise commit before the signal arrives.
        os.waitid(os.P_PID, self.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def resume(self) -> None:
        self.process.send_signal(signal.SIGCONT)

    async def ask(self, command: str) -> str:
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(f"{command}\n".encode())
        answer = await asyncio.wait_for(self.process.stdout.readline(), 480)
        if not answer:
            raise RuntimeError(f"the applications ended with status {await self.process.wait()} during `{command}`")
        return answer.decode()


def trials_of(variant: Variant) -> list[Trial]:
    faults = [(fault, 1) for fault in FAULTS]
    if variant.variant == "shorter-pause":
        faults += [("dropped-packets", number) for number in ROUND_SECONDS if number > 1]
    return [Trial(variant, fault, workload, number) for (fault, number), workload in product(faults, WORKLOADS)]


def install_librdkafka() -> Path:
    directory = HERE.parents[1] / "target/window" / f"confluent-kafka-{LIBRDKAFKA_RELEASE}"
    if not directory.exists():
        pip = [sys.executable, "-m", "pip", "install", "--quiet", "--only-binary", ":all:"]
        subprocess.run([*pip, "--target", directory, f"confluent-kafka=={LIBRDKAFKA_RELEASE}"], check=True)
    return directory


def proxy_for(fault: str) -> Proxy:
    return DroppingProxy() if fault == "dropped-packets" else Proxy(silent=fault == "silent-outage")


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scenario", choices=["advice", "outages", "dialogue"])
    parser.add_argument("--record", action="store_true", help="write the fixture, unless a trial goes wrong")
    parser.add_argument("--application", action="append", choices=APPLICATIONS, help="run only this one; may be repeated")
    return parser.parse_args()


def main() -> int:
    arguments = parse_arguments()
    applications = list(dict.fromkeys(arguments.application or APPLICATIONS))
    if arguments.scenario == "outages":
        variants = [variant for application in applications for variant in outage_variants_of(application)]
        batches = [[Trial(variant, "dropped-packets", workload, 1) for variant, workload in product(variants, WORKLOADS)]]
    elif arguments.scenario == "dialogue":
        variants = dialogue_variants()
        cases = product(variants, ["outage", "dropped-packets"], WORKLOADS)
        batches = [[Trial(variant, fault, workload, 1) for variant, fault, workload in cases]]
    else:
        variants = [variant for application in applications for variant in variants_of(application)]
        # Together, the applications overload two cores, and then miss their limits for that reason alone.
        batches = [[trial for one in variants if one.application == name for trial in trials_of(one)] for name in applications]
    waits = run_batches(batches, restarts.cases_of(variants) if arguments.scenario == "advice" else {})
    trials = [trial for batch in batches for trial in batch]
    print_table(variants, trials)
    wrong = [f"{trial.name}: {trial.outcome}" for trial in trials if is_wrong(trial)] + restarts.wrong_waits(waits)
    for line in wrong:
        print("not as expected:", line)
    print(f"{len(trials) + len(waits) - len(wrong)} passed, {len(wrong)} failed")
    if wrong:
        return 1
    if arguments.record:
        write_fixture(FIXTURES / f"{arguments.scenario}.jsonl", variants, trials)
        if waits:
            restarts.write_fixture(FIXTURES / "restarts.jsonl", restarts.cases_of(variants), waits)
    return 0


def run_batches(batches: list[list[Trial]], restarted: restarts.Cases) -> dict[str, int]:
    """Gives each trial its outcome. Returns the wait of each restarted application, in milliseconds."""
    python = ["env", f"PYTHONPATH={install_librdkafka()}", sys.executable, "-B"]
    jars = jvm.classpath(f"streams-{RELEASE}", str(HERE.parent / "pom.xml"), "-Pstreams", f"-Dkafka.version={RELEASE}")
    waits: dict[str, int] = {}
    with TemporaryDirectory() as scratch:
        sources = [HERE.parent / "Observer.java", *HERE.glob("*.java")]
        subprocess.run(["javac", "-nowarn", "-proc:none", "-cp", jars, "-d", scratch, *sources], check=True)
        java = ["java", *jvm.FLAGS, "-Xmx1g", "-cp", f"{HERE}:{scratch}:{jars}"]
        if restarted:
            with jvm.broker() as broker:
                waits = restarts.measure(restarted, [*java, f"-Dbroker={broker}"], Path(scratch))
        for batch in batches:
            outages = {trial.interruption: trial.fault for trial in batch if trial.fault != "stop"}
            proxies = {outage: proxy_for(fault) for outage, fault in outages.items()}
            with jvm.broker([(proxy.port, proxy.target) for proxy in proxies.values()]) as broker:
                programs = Programs(
                    java=[*java, f"-Dbroker={broker}", "PausedApplications"],
                    librdkafka=[*python, str(HERE / "paused_librdkafka.py"), broker],
                )
                asyncio.run(run(batch, proxies, programs, broker, Path(scratch)))
    return waits


async def run(trials: list[Trial], proxies: dict[Interruption, Proxy], programs: Programs, broker: str, scratch: Path) -> None:
    for proxy in proxies.values():
        await proxy.start()
    # A stop affects a whole process, so each length needs its own. The outages of a round share one for each library.
    groups: dict[tuple[int, int | None, bool], list[Trial]] = defaultdict(list)
    for trial in trials:
        write_files(scratch / trial.name, trial.variant.applied_files)
        stop_ms = trial.variant.pause_ms if trial.fault == "stop" else None
        groups[trial.round, stop_ms, is_librdkafka(trial.variant.application)].append(trial)

    def argument(trial: Trial) -> str:
        address = broker if trial.fault == "stop" else f"{jvm.HOST}:{proxies[trial.interruption].port}"
        return f"{trial.name},{type_of(trial.variant.application)},{trial.workload},{trial.variant.pause_ms},{address}"

    targets: dict[int, list[tuple[Host | Proxy, int]]] = defaultdict(list)
    for (_, pause_ms, number), proxy in proxies.items():
        targets[number].append((proxy, pause_ms))
    hosts: list[Host] = []
    try:
        for (number, stop_ms, uses_librdkafka), group in groups.items():
            program = programs.librdkafka if uses_librdkafka else programs.java
            process = await asyncio.create_subprocess_exec(
                *program, *map(argument, group), cwd=scratch, stdin=subprocess.PIPE, stdout=subprocess.PIPE
            )
            hosts.append(Host(process, group))
            if stop_ms is not None:
                targets[number].append((hosts[-1], stop_ms))
        await ask_all(hosts, "start")
        await asyncio.gather(*(
            interrupt([host for host in hosts if host.trials[0].round == number], targets[number], ROUND_SECONDS[number])
            for number in targets
        ))
    finally:
        for host in hosts:
            if host.process.returncode is None:
                host.process.kill()
            await host.process.wait()


async def ask_all(hosts: list[Host], command: str) -> list[str]:
    print(time.strftime("%X"), command, file=sys.stderr)
    return await asyncio.gather(*(host.ask(command) for host in hosts))


async def interrupt(hosts: list[Host], targets: list[tuple[Host | Proxy, int]], after_seconds: int) -> None:
    await asyncio.sleep(after_seconds)
    await ask_all(hosts, "open")
    for target, pause_ms in targets:
        target.pause()
        asyncio.get_running_loop().call_later(pause_ms / 1000, target.resume)
    await ask_all(hosts, f"paused {time.time_ns() // 1_000_000}")
    for host, answer in zip(hosts, await ask_all(hosts, "report"), strict=True):
        for trial, outcome in zip(host.trials, json.loads(answer), strict=True):
            trial.outcome = outcome


if __name__ == "__main__":
    sys.exit(main())
