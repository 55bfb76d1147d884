"""Pauses every variant in an open transaction, and records which transactions commit."""

import asyncio
import json
import os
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
import restarts
from proxy import DroppingProxy, Proxy
from variants import (
    APPLICATIONS,
    LIBRDKAFKA_RELEASE,
    RELEASE,
    ROOT,
    Variant,
    is_librdkafka,
    type_of,
    variants_of,
    write_files,
)

HERE = Path(__file__).resolve().parent
FIXTURE = ROOT / "fixtures/window/advice.jsonl"
FAULTS = ["stop", "outage", "silent-outage", "dropped-packets"]
WORKLOADS = ["commit", "send-commit", "send-wait-commit"]
# When each round begins. The short pauses of two rounds do not overlap.
ROUND_SECONDS = {1: 0, 2: 67, 3: 134}

# A fault, its length in milliseconds and its round.
Interruption = tuple[str, int, int]


@dataclass
class Trial:
    variant: Variant
    fault: str
    workload: str
    round: int
    outcome: dict[str, object] = field(default_factory=dict)

    @property
    def name(self) -> str:
        return f"{self.variant.application}-{self.variant.variant}-{self.fault}-{self.workload}-{self.round}"

    @property
    def interruption(self) -> Interruption:
        return self.fault, self.variant.pause_ms, self.round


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
        answer = await asyncio.wait_for(self.process.stdout.readline(), 360)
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


def main() -> None:
    variants = [variant for application in APPLICATIONS for variant in variants_of(application)]
    trials = [trial for variant in variants for trial in trials_of(variant)]
    python = ["env", f"PYTHONPATH={install_librdkafka()}", sys.executable, "-B"]
    jars = jvm.classpath(f"streams-{RELEASE}", str(HERE.parent / "pom.xml"), "-Pstreams", f"-Dkafka.version={RELEASE}")
    with TemporaryDirectory() as scratch:
        sources = [HERE.parent / "Observer.java", *HERE.glob("*.java")]
        subprocess.run(["javac", "-nowarn", "-proc:none", "-cp", jars, "-d", scratch, *sources], check=True)
        java = ["java", *jvm.FLAGS, "-Xmx1g", "-cp", f"{HERE}:{scratch}:{jars}"]
        with jvm.broker() as broker:
            restarts.record(variants, [*java, f"-Dbroker={broker}"], Path(scratch))
        # Together, the applications overload two cores, and then miss their limits for that reason alone.
        for application in APPLICATIONS:
            batch = [trial for trial in trials if trial.variant.application == application]
            outages = {trial.interruption: trial.fault for trial in batch if trial.fault != "stop"}
            proxies = {outage: proxy_for(fault) for outage, fault in outages.items()}
            with jvm.broker([(proxy.port, proxy.target) for proxy in proxies.values()]) as broker:
                if is_librdkafka(application):
                    program = [*python, str(HERE / "paused_librdkafka.py"), broker]
                else:
                    program = [*java, f"-Dbroker={broker}", "PausedApplications"]
                asyncio.run(run(batch, proxies, program, broker, Path(scratch)))
    record(variants, trials)


async def run(trials: list[Trial], proxies: dict[Interruption, Proxy], program: list[str], broker: str, scratch: Path) -> None:
    for proxy in proxies.values():
        await proxy.start()
    # A stop affects a whole process, so each length needs its own. The outages of a round share one.
    groups: dict[tuple[int, int | None], list[Trial]] = defaultdict(list)
    for trial in trials:
        write_files(scratch / trial.name, trial.variant.applied_files)
        stop_ms = trial.variant.pause_ms if trial.fault == "stop" else None
        groups[trial.round, stop_ms].append(trial)

    def argument(trial: Trial) -> str:
        address = broker if trial.fault == "stop" else f"{jvm.HOST}:{proxies[trial.interruption].port}"
        return f"{trial.name},{type_of(trial.variant.application)},{trial.workload},{trial.variant.pause_ms},{address}"

    targets: dict[int, list[tuple[Host | Proxy, int]]] = defaultdict(list)
    for (_, pause_ms, number), proxy in proxies.items():
        targets[number].append((proxy, pause_ms))
    hosts: list[Host] = []
    try:
        for (number, stop_ms), group in groups.items():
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


def record(variants: list[Variant], trials: list[Trial]) -> None:
    with FIXTURE.open("w") as fixture:
        for variant in variants:
            own = [one for one in trials if one.variant is variant]
            outcomes = [{"fault": one.fault, "workload": one.workload, "round": one.round, **one.outcome} for one in own]
            print(json.dumps({**asdict(variant), "trials": outcomes}), file=fixture)
    print("application", "variant", *FAULTS, sep="\t")
    for variant in variants:
        cells = [[one.outcome["committed"] for one in trials if one.variant is variant and one.fault == fault] for fault in FAULTS]
        print(variant.application, variant.variant, *(f"{cell.count(True)} of {len(cell)}" for cell in cells), sep="\t")


if __name__ == "__main__":
    main()
