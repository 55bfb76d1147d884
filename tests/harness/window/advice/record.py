"""Pauses every variant in an open transaction, all at once, and records which transactions commit."""

import asyncio
import json
import signal
import subprocess
import sys
import time
from collections import defaultdict
from dataclasses import asdict, dataclass, field
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

import jvm
from proxy import Proxy
from variants import APPLICATIONS, RELEASE, ROOT, Variant, variants_of, write_files

HERE = Path(__file__).resolve().parent
FIXTURE = ROOT / "fixtures/window/advice.jsonl"
FAULTS = ["stop", "outage", "silent-outage"]
WORKLOADS = ["commit", "send-commit", "send-wait-commit"]


@dataclass
class Trial:
    variant: Variant
    fault: str
    workload: str
    outcome: dict[str, object] = field(default_factory=dict)

    @property
    def name(self) -> str:
        return f"{self.variant.application}-{self.variant.variant}-{self.fault}-{self.workload}"

    @property
    def interruption(self) -> tuple[str, int]:
        return self.fault, self.variant.pause_ms


@dataclass
class Host:
    """A JVM that runs PausedApplications."""

    process: asyncio.subprocess.Process
    trials: list[Trial]

    def pause(self) -> None:
        self.process.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        self.process.send_signal(signal.SIGCONT)

    async def ask(self, command: str) -> str:
        assert self.process.stdin and self.process.stdout
        self.process.stdin.write(f"{command}\n".encode())
        answer = await asyncio.wait_for(self.process.stdout.readline(), 360)
        if not answer:
            raise RuntimeError(f"the applications ended with status {await self.process.wait()} during `{command}`")
        return answer.decode()


def main() -> None:
    variants = [variant for application in APPLICATIONS for variant in variants_of(application)]
    trials = [Trial(*combination) for combination in product(variants, FAULTS, WORKLOADS)]
    jars = jvm.classpath(f"streams-{RELEASE}", str(HERE.parent / "pom.xml"), "-Pstreams", f"-Dkafka.version={RELEASE}")
    outages = {trial.interruption for trial in trials if trial.fault != "stop"}
    proxies = {(fault, pause_ms): Proxy(silent=fault == "silent-outage") for fault, pause_ms in outages}
    with TemporaryDirectory() as scratch:
        sources = [HERE.parent / "Observer.java", *HERE.glob("*.java")]
        subprocess.run(["javac", "-nowarn", "-proc:none", "-cp", jars, "-d", scratch, *sources], check=True)
        with jvm.broker([(proxy.port, proxy.target) for proxy in proxies.values()]) as broker:
            java = ["java", *jvm.FLAGS, "-Xmx512m", "-cp", f"{HERE}:{scratch}:{jars}", f"-Dbroker={broker}"]
            asyncio.run(run(trials, proxies, java, broker, Path(scratch)))
    record(variants, trials)


async def run(trials: list[Trial], proxies: dict[tuple[str, int], Proxy], java: list[str], broker: str, scratch: Path) -> None:
    for proxy in proxies.values():
        await proxy.start()
    # A stop affects a whole JVM, so each length needs its own. The outages share one.
    groups: dict[int | None, list[Trial]] = defaultdict(list)
    for trial in trials:
        write_files(scratch / trial.name, trial.variant.applied_files)
        groups[trial.variant.pause_ms if trial.fault == "stop" else None].append(trial)

    def argument(trial: Trial) -> str:
        address = broker if trial.fault == "stop" else f"{jvm.HOST}:{proxies[trial.interruption].port}"
        return f"{trial.name},{trial.variant.application},{trial.workload},{trial.variant.pause_ms},{address}"

    targets: list[tuple[Host | Proxy, int]] = [(proxy, pause_ms) for (_, pause_ms), proxy in proxies.items()]
    hosts: list[Host] = []
    try:
        for stop_ms, group in groups.items():
            process = await asyncio.create_subprocess_exec(
                *java, "PausedApplications", *map(argument, group), cwd=scratch, stdin=subprocess.PIPE, stdout=subprocess.PIPE
            )
            hosts.append(Host(process, group))
            if stop_ms is not None:
                targets.append((hosts[-1], stop_ms))
        await interrupt(hosts, targets)
    finally:
        for host in hosts:
            if host.process.returncode is None:
                host.process.kill()
            await host.process.wait()


async def interrupt(hosts: list[Host], targets: list[tuple[Host | Proxy, int]]) -> None:
    async def ask_all(command: str) -> list[str]:
        print(time.strftime("%X"), command, file=sys.stderr)
        return await asyncio.gather(*(host.ask(command) for host in hosts))

    await ask_all("start")
    await ask_all("open")
    for target, pause_ms in targets:
        target.pause()
        asyncio.get_running_loop().call_later(pause_ms / 1000, target.resume)
    await ask_all(f"paused {time.time_ns() // 1_000_000}")
    for host, answer in zip(hosts, await ask_all("report"), strict=True):
        for trial, outcome in zip(host.trials, json.loads(answer), strict=True):
            trial.outcome = outcome


def record(variants: list[Variant], trials: list[Trial]) -> None:
    with FIXTURE.open("w") as fixture:
        for variant in variants:
            outcomes = [{"fault": one.fault, "workload": one.workload, **one.outcome} for one in trials if one.variant is variant]
            print(json.dumps({**asdict(variant), "trials": outcomes}), file=fixture)
    print("variant", *FAULTS, sep="\t")
    for name in dict.fromkeys(variant.variant for variant in variants):
        cells = [[one.outcome["committed"] for one in trials if (one.variant.variant, one.fault) == (name, fault)] for fault in FAULTS]
        print(name, *(f"{cell.count(True)} of {len(cell)}" for cell in cells), sep="\t")


if __name__ == "__main__":
    main()
