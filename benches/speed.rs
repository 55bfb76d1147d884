//! Compares the CPU time of whole runs with that of programs that do the unavoidable work.
//!
//! `cargo bench --profile dist --bench speed -- [BINARY…] [DIRECTORY…]`
//!
//! Each binary gets a column; the default is this build, and `.ci/build-release` builds the released one. Further
//! binaries are also compared with the first. The directories are checked one by one, and their times are summed. They need `rg`.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a benchmark prints, and may panic")]

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use nix::sys::{
    resource::{UsageWho, getrusage},
    time::TimeValLike,
};
use tempfile::TempDir;

const PRODUCER: &str = include_str!("producer.properties");

/// Extra settings that bring a generated client to about 20 settings.
const TUNING: &str = "\
# Connections
client.dns.lookup=use_all_dns_ips
connections.max.idle.ms=180000
metadata.max.age.ms=60000
receive.buffer.bytes=65536
reconnect.backoff.max.ms=5000
reconnect.backoff.ms=100
request.timeout.ms=20000
retry.backoff.ms=200
send.buffer.bytes=131072

# Metrics
metric.reporters=org.apache.kafka.common.metrics.JmxReporter
metrics.num.samples=2
metrics.recording.level=INFO
metrics.sample.window.ms=30000
";

const SPRING_POM: &str = "\
<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>
<version>3.3.4</version></parent><artifactId>NAME</artifactId><dependencies><dependency>
<groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency></dependencies></project>
";

const SPRING_SETTINGS: &str = "\
spring.kafka:
  bootstrap-servers: kafka:9092
  producer.acks: all
  consumer.group-id: orders
";

const SPRING_LISTENER: &str = r#"package app;
import org.springframework.kafka.annotation.KafkaListener;
class Listener { @KafkaListener(topics = "orders") void receive(String order) {} }
"#;

const EMPTY_PROGRAM: &str = "fn main() {}";

const READING_PROGRAM: &str = r#"
fn read(directory: &std::path::Path) {
    for entry in std::fs::read_dir(directory).unwrap().map(Result::unwrap) {
        if !entry.file_type().unwrap().is_dir() {
            drop(std::fs::read(entry.path()));
        } else if entry.file_name() != ".git" {
            read(&entry.path());
        }
    }
}
fn main() { read(".".as_ref()) }
"#;

const CHECK_DIRECTORY: &[&str] = &["check", ".", "--format", "json", "--fail-on", "never"];
const CHECK_AS_TEXT: &[&str] = &["check", ".", "--fail-on", "never"];

/// A program and its arguments.
type Program<'a> = (&'a Path, &'a [&'a str]);

fn main() {
    let paths =
        env::args().skip(1).filter(|arg| arg != "--bench").map(|arg| fs::canonicalize(&arg).expect(&arg));
    let (directories, mut binaries): (Vec<_>, Vec<_>) = paths.partition(|path| path.is_dir());
    if binaries.is_empty() {
        binaries.push(env!("CARGO_BIN_EXE_ackward").into());
    }
    let temporary = TempDir::new().unwrap();
    // Start-up is faster for a file that was just written than for one that was read from the disk.
    for (index, binary) in binaries.iter_mut().enumerate() {
        let copy = temporary.path().join(format!("binary-{}", index + 1));
        fs::copy(std::mem::replace(binary, copy.clone()), copy).unwrap();
    }
    let (single, generated) = (temporary.path().join("single"), temporary.path().join("generated"));
    write(&single.join("producer.properties"), &format!("{PRODUCER}acks=1\n"));
    generate_project(&generated);

    let check_file = &["check", "producer.properties", "--client", "3.9.1", "--fail-on", "never"];
    // This must be the first child, because the system reports only the largest one so far.
    cpu_time((&binaries[0], check_file), &single);
    let peak_kib = getrusage(UsageWho::RUSAGE_CHILDREN).unwrap().max_rss();
    println!("the first binary needs {peak_kib} KiB for one file");

    let empty = compile(&temporary.path().join("empty"), EMPTY_PROGRAM);
    let reading = compile(&temporary.path().join("reading"), READING_PROGRAM);
    let compare = |title: &str, reference: Program<'_>, args: &[&str], directories: &[PathBuf], runs| {
        let programs: Vec<_> =
            [reference].into_iter().chain(binaries.iter().map(|path| (&**path, args))).collect();
        let times = sum_median_cpu_times(&programs, directories, runs);
        print!("{title:<48}{:>9.1} ms", times[0] * 1e3);
        times[1..].iter().for_each(|time| print!("{:>8.2}x", time / times[0]));
        times[2..].iter().for_each(|time| print!("{:>8.2} of the first", time / times[1]));
        println!();
    };
    compare("one file, against an empty program", (&empty, &[]), check_file, &[single], 301);
    let generated = [generated];
    compare(
        "generated files as JSON, against reading them",
        (&reading, &[]),
        CHECK_DIRECTORY,
        &generated,
        15,
    );
    compare("generated files as text, against reading them", (&reading, &[]), CHECK_AS_TEXT, &generated, 15);
    compare_gates(&binaries, temporary.path());
    if !directories.is_empty() {
        let search: Program<'_> = ("rg".as_ref(), &["-il", "kafka", "."]);
        compare("the directories, against rg -il kafka", search, CHECK_DIRECTORY, &directories, 3);
        compare("the directories, against reading them", (&reading, &[]), CHECK_DIRECTORY, &directories, 3);
    }
}

/// Prints the cost of the commit hook, and how the time grows with the number of requirements and of lines.
fn compare_gates(binaries: &[PathBuf], temporary: &Path) {
    let compare = |title: &str, [reference, args]: [&[&str]; 2], directory: &Path| {
        let programs: Vec<_> =
            binaries.iter().flat_map(|path| [(&**path, reference), (&**path, args)]).collect();
        let times = sum_median_cpu_times(&programs, &[directory.into()], 9);
        print!("{title:<48}{:>9.1} ms", times[0] * 1e3);
        times.chunks(2).for_each(|pair| print!("{:>8.2}x", pair[1] / pair[0]));
        times[2..].chunks(2).for_each(|pair| print!("{:>8.2} of the first", pair[1] / times[1]));
        println!();
    };
    let modules = temporary.join("modules");
    generate_modules(&modules);
    let compare_hook = |title: &str, path: &str, text: &str| {
        write(&modules.join(path), text);
        assert!(Command::new("git").args(["add", path]).current_dir(&modules).status().unwrap().success());
        compare(title, [&["check"], &["check", "--staged", "--diff-base", "HEAD", "--quiet"]], &modules);
    };
    compare_hook("hook, changed document, against a plain run", "README.md", "Changed.\n");
    compare_hook(
        "hook, changed class, against a plain run",
        "service-0/src/main/java/app/Item0.java",
        "package app;\nrecord Item0(String name) {}\n",
    );
    compare_hook(
        "hook, changed client, against a plain run",
        "service-0/src/main/resources/application-prod.yml",
        "spring.kafka.producer.acks: 1\n",
    );

    let required = temporary.join("required");
    for count in [100, 1_000] {
        let root = required.join(count.to_string());
        let block = |n| {
            write(&root.join(format!("service-{n}/producer.properties")), PRODUCER);
            format!("[[require]]\npaths = [\"service-{n}/**\"]\nguarantees = [\"idempotent\"]\n")
        };
        write(
            &root.join("ackward.toml"),
            &format!("client = \"3.9.1\"\n{}", (0..count).map(block).collect::<String>()),
        );
    }
    compare("1,000 requirements and files, against 100", [&["check", "100"], &["check", "1000"]], &required);

    let continued = temporary.join("continued");
    write(&continued.join("producer.properties"), &"acks=\\\n".repeat(20_000));
    compare("20,000 continued lines, text against JSON", [&["--format", "json"], &["check"]], &continued);
}

/// Commits 300 Spring Boot modules, each with a profile, a listener and 30 classes unrelated to Kafka.
fn generate_modules(root: &Path) {
    write(&root.join("README.md"), "Services.\n");
    for n in 0..300 {
        let write = |path: &str, text: &str| write(&root.join(format!("service-{n}/{path}")), text);
        write("pom.xml", &SPRING_POM.replace("NAME", &format!("service-{n}")));
        write("src/main/resources/application.yml", SPRING_SETTINGS);
        write(
            "src/main/resources/application-prod.yml",
            "spring.kafka.consumer.isolation-level: read_committed\n",
        );
        write("src/main/java/app/Listener.java", SPRING_LISTENER);
        for class in 0..30 {
            let text = format!("package app;\nrecord Item{class}(String name, int count) {{}}\n");
            write(&format!("src/main/java/app/Item{class}.java"), &text);
        }
    }
    for args in
        ["init -q", "add .", "-c user.name=bench -c user.email=bench@example.invalid commit -qm modules"]
    {
        assert!(Command::new("git").args(args.split(' ')).current_dir(root).status().unwrap().success());
    }
    // Git compares the contents of files that are as new as its index.
    std::thread::sleep(std::time::Duration::from_secs(1));
    Command::new("git").arg("status").current_dir(root).output().unwrap();
}

/// Writes 4,000 files: 40 % producers, 30 % consumers, 10 % Connect workers, and the rest unrelated to Kafka.
fn generate_project(root: &Path) {
    write(&root.join("ackward.toml"), "client = \"3.9.1\"\n");
    for n in 0..4_000 {
        let text = match n % 10 {
            0 if n % 50 == 0 => format!("{PRODUCER}{TUNING}acks=1\n"),
            0..4 => format!("{PRODUCER}{TUNING}transactional.id=orders-{n}\n"),
            4..7 => format!(
                "bootstrap.servers=broker-1:9092\ngroup.id=group-{n}\nisolation.level=read_committed\n\
                 enable.auto.commit=false\nmax.poll.records={n}\n{TUNING}"
            ),
            7 => format!(
                "bootstrap.servers=broker-1:9092\ngroup.id=connect-{n}\noffset.storage.topic=offsets-{n}\n\
                 key.converter=org.apache.kafka.connect.json.JsonConverter\nproducer.linger.ms=20\n{TUNING}"
            ),
            _ => format!("message=text number {n} of the application\n").repeat(20),
        };
        write(&root.join(format!("service-{}/file-{n}.properties", n / 50)), &text);
    }
}

fn write(path: &Path, text: &str) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

fn compile(program: &Path, source: &str) -> PathBuf {
    let file = program.with_extension("rs");
    write(&file, source);
    assert!(Command::new("rustc").args(["-O", "-o"]).args([program, &file]).status().unwrap().success());
    program.into()
}

/// Times each program in every directory, and returns the sum of its median CPU times. Runs are interleaved
/// so that changes in machine load affect all programs.
fn sum_median_cpu_times(programs: &[Program<'_>], directories: &[PathBuf], runs: usize) -> Vec<f64> {
    let mut sums = vec![0.0; programs.len()];
    for directory in directories {
        let mut samples = vec![Vec::new(); programs.len()];
        for _ in 0..runs {
            samples
                .iter_mut()
                .zip(programs)
                .for_each(|(times, program)| times.push(cpu_time(*program, directory)));
        }
        for (sum, times) in sums.iter_mut().zip(&mut samples) {
            times.sort_by(f64::total_cmp);
            *sum += times[runs / 2];
        }
    }
    sums
}

/// Runs a program once, and returns its user and system CPU time in seconds.
fn cpu_time((program, args): Program<'_>, directory: &Path) -> f64 {
    let microseconds = || {
        let usage = getrusage(UsageWho::RUSAGE_CHILDREN).unwrap();
        (usage.user_time() + usage.system_time()).num_microseconds()
    };
    let before = microseconds();
    let mut command = Command::new(program);
    command
        .args(args)
        .current_dir(directory)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    let status = command.status().unwrap_or_else(|error| panic!("{}: {error}", program.display()));
    assert!(
        matches!(status.code(), Some(0..=2)),
        "{} in {}: {status}",
        program.display(),
        directory.display()
    );
    f64::from(u32::try_from(microseconds() - before).unwrap()) / 1e6
}
