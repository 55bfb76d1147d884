"""Runs applications with a database and a transactional producer, and records or checks whether a failure rolls back a row.

    managers.py record|check [VERSION]...
"""

import json
import os
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from application import artifact, properties
from jvm import FLAGS, TARGET, broker, generated_classpath
from record import FIXTURES

VERSIONS = ["2.3.12.RELEASE", "2.7.18", "3.5.7", "4.2.0"]
PREFIX = {"spring.kafka.producer.transaction-id-prefix": "fees-"}
# The starters that the rule accepts together with that of the database.
UNRELATED = "actuator cache json mail security thymeleaf validation web webflux"
MAIN = """package shop;
import org.springframework.boot.autoconfigure.SpringBootApplication;
@SpringBootApplication
public class Application {}
"""
PROBE = """package shop;
import org.springframework.boot.SpringApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
public class Probe {
  public static void main(String[] args) {
    var context = SpringApplication.run(Application.class, args);
    var database = context.getBean(JdbcTemplate.class);
    database.execute("create table fee(ship varchar(9))");
    String error = "";
    try { context.getBean(Fees.class).charge("tern"); } catch (RuntimeException e) { error = e.getClass().getSimpleName(); }
    String managers = String.join(",", new java.util.TreeSet<>(context.getBeansOfType(PlatformTransactionManager.class).keySet()));
    System.out.println("RESULT " + database.queryForObject("select count(*) from fee", int.class) + " " + error + " " + managers);
    Runtime.getRuntime().halt(0);
  }
}
"""
FEES = """package shop;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
@Service
public class Fees {
  private final JdbcTemplate database;
  private final KafkaTemplate<String, String> kafka;
  Fees(JdbcTemplate database, KafkaTemplate<String, String> kafka) { this.database = database; this.kafka = kafka; }
  @Transactional
  public void charge(String ship) {
    database.update("insert into fee(ship) values (?)", ship);
    kafka.send("fees", ship);
    throw new ArithmeticException();
  }
}
"""
OWN = """package shop;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
@Configuration
public class Database {
  @Bean @Primary DataSourceTransactionManager transactionManager(javax.sql.DataSource source) { return new DataSourceTransactionManager(source); }
}
"""
# A name, the starters, the settings and further classes.
CASES = [
    ("jdbc", "jdbc", PREFIX, {}),
    ("no_prefix", "jdbc", {}, {}),
    ("own_manager", "jdbc", PREFIX, {"Database": OWN}),
    ("jdbc_with_unrelated_starters", f"jdbc {UNRELATED}", PREFIX, {}),
    ("data_jdbc", "data-jdbc", PREFIX, {}),
    ("data_jpa", "data-jpa", PREFIX, {}),
    ("data_jpa_with_unrelated_starters", f"data-jpa {UNRELATED}", PREFIX, {}),
]


def files_of(version: str, starters: str, settings: dict[str, str], classes: dict[str, str]) -> dict[str, str]:
    boot = "org.springframework.boot:spring-boot-starter"
    kafka = f"{boot}-kafka" if version.startswith("4.") else "org.springframework.kafka:spring-kafka"
    listed = [*(f"{boot}-{name}" for name in starters.split()), kafka, "com.h2database:h2"]
    dependencies = "".join(artifact("dependency", one) for one in listed)
    parent = artifact("parent", f"{boot}-parent:{version}")
    settings = settings | {"spring.kafka.bootstrap-servers": "${KAFKA_BROKERS}", "spring.main.web-application-type": "none"}
    return {
        "pom.xml": f"<project>\n<modelVersion>4.0.0</modelVersion>\n{parent}<artifactId>shop</artifactId>\n<dependencies>\n{dependencies}</dependencies>\n</project>\n",
        "src/main/resources/application.properties": properties(settings),
    } | {f"src/main/java/shop/{name}.java": text for name, text in ({"Application": MAIN, "Fees": FEES} | classes).items()}


def run(files: dict[str, str], address: str) -> dict[str, object]:
    jars = generated_classpath(files["pom.xml"])
    files = files | {"Probe.java": PROBE}
    with TemporaryDirectory(dir=TARGET) as directory:
        for path, text in files.items():
            Path(directory, Path(path).name).write_text(text)
        sources = [Path(path).name for path in files if path.endswith(".java")]
        javac = ["javac", *(f"-J{flag}" for flag in FLAGS), "--release", "11", "-proc:none", "-cp", jars, "-d", "."]
        subprocess.run([*javac, *sources], cwd=directory, check=True)
        java, environment = ["java", *FLAGS, "-cp", f".:{jars}", "shop.Probe"], os.environ | {"KAFKA_BROKERS": address}
        output = subprocess.run(java, cwd=directory, env=environment, capture_output=True, text=True, timeout=300, check=False)
    if "RESULT " not in output.stdout:
        sys.exit(f"the application failed:\n{output.stdout}{output.stderr}")
    rows, error, managers = output.stdout.split("RESULT ")[1].splitlines()[0].split(" ")
    return {"rows": int(rows), "error": error, "managers": managers.split(",")}


def main(mode: str, *versions: str) -> None:
    with broker() as address:
        for version in versions or VERSIONS:
            text = ""
            for name, *case in CASES:
                files = files_of(version, *case)
                outcome = {"name": name} | run(files, address)
                print(version, outcome, flush=True)
                text += json.dumps(outcome | {"files": files}, separators=(",", ":")) + "\n"
            fixture = FIXTURES / "managers" / f"spring-{version}.jsonl"
            if mode == "record":
                fixture.write_text(text)
            elif text != fixture.read_text():
                sys.exit(f"these runs differ from {fixture}")


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1] not in ["record", "check"]:
        sys.exit(__doc__)
    main(*sys.argv[1:])
