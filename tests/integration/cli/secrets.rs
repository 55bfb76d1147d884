//! Secrets never appear in the output, in any format.

use std::fs;

use super::FORMATS;
use crate::project::Project;

const SECRETS: &str = "\
bootstrap.servers=admin:s3cr3t-bare@broker-1:9092
cs=Endpoint=sb://x/;SharedAccessKey=s3cr3t-azure=
# ssl.key.password=s3cr3t-comment
acks=1
acks=all
ssl.key.password=s3cr3t-known
ssl.key.pasword=s3cr3t-misspelt
ssl.key.pasword=s3cr3t-misspelt-again
enable.idempotent=true
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
  username=\"s3cr3t-user\" \\
  password=\"s3cr3t-jaas\";
sasl.jaas.confg=org.apache.kafka.common.security.plain.PlainLoginModule required password=\"s3cr3t-typo\";
schema.registry.url=https://bob:s3cr3t-url@registry:8081
basic.auth.user.info=bob:s3cr3t-info
bearer.auth.token=s3cr3t-token
my.client.secret=s3cr3t-other
vault.credential=s3cr3t-credential
compresion.type=s3cr3t-plain
export SSL_PASSWORD=s3cr3t-export
ssl.truststore.password=s3cr3t-store # s3cr3t-tail
client.id=Authorization: Bearer s3cr3t-bearer
ssl.keystore.passwords3cr3t-run-on
#ssl.keystore.passwords3cr3t-run-on-comment
retries=s3cr3t-knownXX
db.passwords3cr3t-run-on-other
producer.ssl.key.password;s3cr3t-sign=
";

#[test]
fn no_format_shows_a_secret() {
    let project = Project::with(&[("a.properties", SECRETS)]);
    // The value of `compresion.type` is not a secret, which confirms that values are printed at all.
    assert!(project.run(&["a.properties", "--client", "3.9.1"]).out.contains("s3cr3t-plain"));
    for format in
        ["text", "concise", "json", "sarif", "github", "gitlab", "junit", "checkstyle", "rdjson", "markdown"]
    {
        for complete in [&[][..], &["--complete"]] {
            let run = project
                .run(&[&["a.properties", "--client", "3.0.0..", "--format", format], complete].concat());
            run.assert_status(1);
            let all = (run.out + &run.err).replace("s3cr3t-plain", "");
            assert!(!all.contains("s3cr3t"), "{format}: {all}");
        }
    }
    for format in ["text", "json", "properties"] {
        let run = project.run(&[
            "effective",
            "a.properties",
            "--client",
            "3.0.0,4.0.0..",
            "--format",
            format,
            "--role",
            "producer",
        ]);
        run.assert_status(0);
        assert!(
            !(run.out.clone() + &run.err).replace("s3cr3t-plain", "").contains("s3cr3t"),
            "{format}: {}",
            run.out
        );
    }
}

#[test]
fn no_fix_shows_a_secret() {
    let project = Project::with(&[("a.properties", SECRETS)]);
    let run = project.run(&["a.properties", "--client", "3.9.1", "--diff", "--unsafe-fixes"]);
    assert!(run.out.contains('+'), "there is something to fix: {}", run.err);
    assert!(!(run.out.clone() + &run.err).replace("s3cr3t-plain", "").contains("s3cr3t"), "{}", run.out);
}

#[test]
fn a_pem_line_without_a_continuation_is_redacted() {
    let line = "MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC7VJTUt9Us8cKj";
    let text =
        format!("acks=all\nssl.keystore.key=-----BEGIN PRIVATE KEY-----\n{line}\nenable.idempotent=true\n");
    let project = Project::with(&[("a.properties", &text)]);
    for format in ["text", "concise", "json"] {
        let run =
            project.run(&["a.properties", "--client", "3.9.1", "--format", format, "--role", "producer"]);
        // The finding on the next line would quote the PEM line as its context.
        assert!(run.out.contains("enable.idempotent"), "{format}: {}{}", run.out, run.err);
        assert!(!run.out.contains("MIIEvQIBADANBgkqh"), "{format}: {}", run.out);
    }
}

#[test]
fn output_files_contain_no_secrets() {
    let project = Project::with(&[("a.properties", SECRETS)]);
    project.run(&[
        "a.properties",
        "--client",
        "3.9.1",
        "--format",
        "json=out.json",
        "--format",
        "text=out.txt",
    ]);
    for name in ["out.json", "out.txt"] {
        let text = fs::read_to_string(project.path().join(name)).unwrap();
        assert!(text.contains("ssl.key.pasword"), "{name}: {text}");
        assert!(!text.replace("s3cr3t-plain", "").contains("s3cr3t"), "{text}");
    }
}

#[test]
fn no_format_diff_or_baseline_shows_a_secret() {
    let text = "\
acks=1
acks=1
# ssl.key.password=s3cr3t-comment
ssl.key.password=\"s3cr3t-quoted\"
ssl.keystore.pasword=s3cr3t-misspelt
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
  username=\"s3cr3t-user\" password=\"s3cr3t-jaas\"
schema.registry.url=https://bob:s3cr3t-url@registry:8081
my.api.token=s3cr3t-token # comment
export SSL_PASSWORD=s3cr3t-export
";
    let project = Project::with(&[("a.properties", text)]);
    let assert_redacted =
        |label: &str, output: &str| assert!(!output.contains("s3cr3t"), "{label}: {output}");
    for format in FORMATS {
        for more in [&[][..], &["--complete"], &["--color", "always"]] {
            let run = project
                .run(&[&["--client", "3.0.0..", "--role", "producer", "--format", format], more].concat());
            assert!(run.out.contains("ssl.key"), "{format}: {}", run.out);
            assert_redacted(format, &(run.out + &run.err));
        }
    }
    for flags in [
        &["--diff"][..],
        &["--diff", "--unsafe-fixes"],
        &["--write-baseline", "known.json"],
        &["--statistics"],
    ] {
        let run = project.run(&[&["--client", "3.9.1", "--role", "producer"], flags].concat());
        assert_redacted(&flags.join(" "), &(run.out + &run.err));
    }
    assert_redacted("the baseline", &fs::read_to_string(project.path().join("known.json")).unwrap());
}
