"""Runs consumers that commit after processing and then fail, and records or checks whether records are lost.

    commits.py record|check
"""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from application import artifact
from jvm import FLAGS, TARGET, broker, generated_classpath
from record import FIXTURES

PYTHON_RELEASES = ["2.0.2", "2.16.0"]
JAVA_RELEASES = ["2.1.1", "3.9.1", "4.4.0"]
PYTHON = """import os
import time
from confluent_kafka import Consumer

def store(value):
    if value == b"b":
        time.sleep(2)
        os._exit(1)
    print("processed", flush=True)

consumer = Consumer({
    "bootstrap.servers": os.environ["BROKERS"],
    "group.id": "GROUP",
    "auto.offset.reset": "earliest",
    SETTING
})
consumer.subscribe(["dues"])
while True:
    message = consumer.poll(1.0)
    if message is None or message.error():
        continue
    store(message.value())
    consumer.commit(message, asynchronous=False)
"""
PYTHON_SETTINGS = {
    "default": '"auto.commit.interval.ms": 100,',
    "auto_commit_off": '"enable.auto.commit": False,',
    "offset_store_off": '"auto.commit.interval.ms": 100, "enable.auto.offset.store": False,',
    "timer_off": '"auto.commit.interval.ms": 0,',
}
JAVA = """import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

public class Worker {
  static final Map<TopicPartition, OffsetAndMetadata> done = new ConcurrentHashMap<>();

  static void store(ConsumerRecord<String, String> record) {
    if (record.value().equals("b")) throw new IllegalStateException();
    done.put(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1));
    System.out.println("processed");
  }

  public static void main(String[] args) {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", System.getenv("BROKERS"));
    settings.put("group.id", "GROUP");
    settings.put("auto.offset.reset", "earliest");
    settings.put("auto.commit.interval.ms", "100");
    SETTING
    BODY
  }
}
"""
CREATE = "KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())"
LOOP = """consumer.subscribe(List.of("dues"));
    for (int empty = 0, seen = 0; seen == 0 || empty < 5; empty++) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(200));
      if (!records.isEmpty()) { seen++; empty = 0; }
      for (ConsumerRecord<String, String> record : records) %s
    }"""
AT_ONCE = LOOP % "store(record);\n      consumer.commitSync();"
BUFFERED = LOOP % "buffer.add(record);\n      if (buffer.size() >= 10) { buffer.forEach(Worker::store); consumer.commitSync(); buffer.clear(); }"
HANDED_OFF = LOOP % "pool.execute(() -> store(record));\n      consumer.commitSync(new HashMap<>(done));"
SLOW_POOL = "Executor pool = CompletableFuture.delayedExecutor(1, TimeUnit.HOURS);"
CRASH = "Runtime.getRuntime().halt(1);"
JAVA_BODIES = {
    "never_closed": f"{CREATE};\n    {AT_ONCE}",
    "closed_in_finally": f"{CREATE};\n    try {{\n    {AT_ONCE}\n    }} finally {{ consumer.close(); }}",
    "resource": f"try ({CREATE}) {{\n    {AT_ONCE}\n    }}",
    "buffered": f"{CREATE};\n    List<ConsumerRecord<String, String>> buffer = new ArrayList<>();\n    {BUFFERED}\n    {CRASH}",
    "handed_off": f"{CREATE};\n    {SLOW_POOL}\n    {HANDED_OFF}\n    {CRASH}",
}
JAVA_SETTINGS = {"": "", "_auto_commit_off": 'settings.put("enable.auto.commit", "false");'}
PRODUCE = "p = Producer({'bootstrap.servers': BROKERS})\nfor value in 'abc': p.produce('dues', value)\nassert p.flush(60) == 0"
COMMITTED = "print(Consumer({'bootstrap.servers': BROKERS, 'group.id': %r}).committed([TopicPartition('dues', 0)], 60)[0].offset)"


def wheel(release: str) -> dict[str, str]:
    """Returns the variables with which Python imports a release of confluent-kafka."""
    directory = TARGET / f"confluent-kafka-{release}"
    if not directory.exists():
        pip = [sys.executable, "-m", "pip", "install", "--quiet", "--only-binary", ":all:", "--target", str(directory)]
        subprocess.run([*pip, f"confluent-kafka=={release}"], check=True)
    return {"PYTHONPATH": str(directory)}


def ask_broker(code: str, address: str) -> str:
    program = f"from confluent_kafka import *\nBROKERS = {address!r}\n{code}"
    return subprocess.check_output([sys.executable, "-c", program], env=os.environ | wheel(PYTHON_RELEASES[-1]), text=True)


def programs() -> Iterator[tuple[str, dict[str, str], list[str], dict[str, str]]]:
    """Yields the name, the files, the command and the variables of each consumer."""
    for release in PYTHON_RELEASES:
        for name, setting in PYTHON_SETTINGS.items():
            group = f"python-{release}-{name}"
            source = PYTHON.replace("GROUP", group).replace("SETTING", setting)
            files = {"requirements.txt": f"confluent-kafka=={release}\n", "worker.py": source}
            yield group, files, [sys.executable, "worker.py"], wheel(release)
    for release in JAVA_RELEASES:
        dependency = artifact("dependency", f"org.apache.kafka:kafka-clients:{release}")
        own = "<groupId>shop</groupId><artifactId>worker</artifactId><version>1</version>"
        pom = f"<project>\n<modelVersion>4.0.0</modelVersion>\n{own}\n<dependencies>\n{dependency}</dependencies>\n</project>\n"
        command = ["java", *FLAGS, "-cp", generated_classpath(pom), "src/main/java/Worker.java"]
        for name, body in JAVA_BODIES.items():
            for suffix, setting in JAVA_SETTINGS.items():
                group = f"java-{release}-{name}{suffix}"
                source = JAVA.replace("GROUP", group).replace("SETTING", setting).replace("BODY", body)
                yield group, {"pom.xml": pom, command[-1]: source}, command, {}


def main(mode: str) -> None:
    text = ""
    with broker() as address:
        ask_broker(PRODUCE, address)
        for name, files, command, variables in programs():
            with TemporaryDirectory(dir=TARGET) as directory:
                for path, contents in files.items():
                    Path(directory, path).parent.mkdir(parents=True, exist_ok=True)
                    Path(directory, path).write_text(contents)
                environment = os.environ | variables | {"BROKERS": address}
                run = subprocess.run(command, cwd=directory, env=environment, capture_output=True, text=True, timeout=300, check=False)
            if "error:" in run.stderr or "Traceback" in run.stderr:
                sys.exit(f"{name} did not run:\n{run.stderr}")
            committed = max(int(ask_broker(COMMITTED % name, address)), 0)
            outcome = {"name": name, "processed": run.stdout.count("processed"), "committed": committed}
            print(outcome, flush=True)
            text += json.dumps(outcome | {"files": files}, separators=(",", ":")) + "\n"
    fixture = FIXTURES / "commits" / "poll-loops.jsonl"
    if mode == "record":
        fixture.write_text(text)
    elif text != fixture.read_text():
        sys.exit(f"these runs differ from {fixture}")


if __name__ == "__main__":
    if sys.argv[1:] not in [["record"], ["check"]]:
        sys.exit(__doc__)
    main(sys.argv[1])
