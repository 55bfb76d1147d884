//! Writes the model as files.

use std::collections::{BTreeMap, BTreeSet};

use super::model::{Client, Format, Key, Kind, Layer, Repository, Role, Service};

pub(super) type Files = BTreeMap<String, String>;
type Entries = Vec<(String, String)>;

/// The model has no rule that compares two clients.
const CONFIGURATION: &str = "ignore = ['auto-commit-behind-transactions', \
    'read-uncommitted-behind-transactions', 'transactional-id-shared']\n";

const JAVA_IMPORTS: &str = "import java.util.*;\nimport org.apache.kafka.clients.consumer.*;\n\
    import org.apache.kafka.clients.producer.*;\nimport org.apache.kafka.common.serialization.*;\n";

const SPRING_IMPORTS: &str = "import org.springframework.context.annotation.*;\n\
    import org.springframework.kafka.annotation.KafkaListener;\nimport org.springframework.kafka.core.*;\n";

const SPRING_MAIN: &str = "import org.springframework.boot.autoconfigure.SpringBootApplication;\n\
    @SpringBootApplication\npublic class Main {}\n";

pub(super) fn files(repository: &Repository) -> Files {
    let mut configuration = vec![CONFIGURATION.to_owned()];
    if !repository.required.is_empty() {
        configuration.push(format!("[[require]]\nguarantees = {:?}\n", repository.required));
        configuration.extend(repository.required_profile.map(|name| format!("profiles = ['{name}']\n")));
    }
    let mut files = Files::from([
        ("ackward.toml".into(), configuration.concat()),
        ("README.md".into(), format!("# {}\n", repository.readme)),
    ]);
    for service in &repository.services {
        let own =
            [build_files(service), settings_files(service), source_files(service)].into_iter().flatten();
        files.extend(own.map(|(path, text)| (format!("{}/{path}", service.directory), text)));
        add_manifests(service, &mut files);
    }
    files
}

fn lines(entries: &Entries, line: impl Fn(&str, &str) -> String) -> String {
    entries.iter().map(|(key, value)| line(key, value) + "\n").collect()
}

fn in_order<T>(service: &Service, items: impl Iterator<Item = T>) -> Vec<T> {
    let mut items: Vec<_> = items.collect();
    if service.is_reversed {
        items.reverse();
    }
    items
}

/// Returns a client's settings in one layer, with Kafka's names.
fn entries(service: &Service, client: &Client, layer: Layer) -> Entries {
    let settings = client.settings.iter().filter(|((other, _), _)| *other == layer);
    let entries = settings.map(|((_, key), is_strong)| {
        let (name, strong, weak) = match key {
            Key::Acks => ("acks", "all", "1"),
            Key::Idempotence => ("enable.idempotence", "true", "false"),
            Key::TransactionalId => ("transactional.id", client.topic.as_str(), ""),
            Key::Isolation => ("isolation.level", "read_committed", "read_uncommitted"),
            Key::AutoCommit => ("enable.auto.commit", "false", "true"),
        };
        (name.into(), if *is_strong { strong } else { weak }.into())
    });
    in_order(service, entries)
}

/// Returns all settings of a client that no framework configures.
fn standalone_entries(service: &Service, role: Role, client: &Client, layer: Layer) -> Entries {
    let id = if role == Role::Producer { "client.id" } else { "group.id" };
    let mut all = vec![("bootstrap.servers".into(), "kafka:9092".into()), (id.into(), client.topic.clone())];
    if service.kind != Kind::Python {
        let codec = if role == Role::Producer { "Serializer" } else { "Deserializer" };
        let class = format!("org.apache.kafka.common.serialization.String{codec}");
        all.extend(["key", "value"].map(|part| (format!("{part}.{}", codec.to_lowercase()), class.clone())));
    }
    [all, entries(service, client, layer)].concat()
}

/// Returns the properties of a Spring or Quarkus application in one layer.
fn framework_entries(service: &Service, layer: Layer) -> Entries {
    let is_spring = service.kind == Kind::Spring;
    let mut all = vec![(if is_spring { "server.port" } else { "quarkus.http.port" }.into(), "8080".into())];
    if layer == Layer::Base && !service.clients.is_empty() {
        let key = if is_spring { "spring.kafka.bootstrap-servers" } else { "kafka.bootstrap.servers" };
        all.push((key.into(), "kafka:9092".into()));
    }
    for ((role, _), client) in in_order(service, service.clients.iter()) {
        let mut own = entries(service, client, layer);
        if !is_spring && layer == Layer::Base {
            own.extend([
                ("connector".into(), "smallrye-kafka".into()),
                ("topic".into(), client.topic.clone()),
            ]);
        }
        let property = |key: &str| match (is_spring, role, key) {
            (false, Role::Producer, _) => format!("mp.messaging.outgoing.{}.{key}", client.name),
            (false, Role::Consumer, _) => format!("mp.messaging.incoming.{}.{key}", client.name),
            (true, Role::Consumer, _) => format!("spring.kafka.consumer.{}", key.replace('.', "-")),
            (true, _, "acks") => "spring.kafka.producer.acks".into(),
            (true, _, "transactional.id") => "spring.kafka.producer.transaction-id-prefix".into(),
            (true, ..) => format!("spring.kafka.producer.properties.{key}"),
        };
        all.extend(own.into_iter().map(|(key, value)| (property(&key), value)));
    }
    all
}

fn properties(entries: &Entries) -> String {
    lines(entries, |key, value| format!("{key}={value}"))
}

/// Writes nested YAML, with a level for each part of a key.
fn yaml(entries: &Entries, indent: &str) -> String {
    let mut seen = BTreeSet::new();
    let nodes = entries.iter().filter_map(|(key, value)| {
        let Some((head, _)) = key.split_once('.') else { return Some(format!("{indent}{key}: {value}\n")) };
        let prefix = seen.insert(head).then(|| format!("{head}."))?;
        let children = entries
            .iter()
            .filter_map(|(key, value)| Some((key.strip_prefix(&prefix)?.into(), value.clone())));
        Some(format!("{indent}{head}:\n{}", yaml(&children.collect(), &format!("{indent}  "))))
    });
    nodes.collect()
}

fn settings_files(service: &Service) -> Files {
    let mut files = Files::new();
    let mut append = |path: String, text: String| {
        files.entry(path).or_insert_with(|| "# A comment.\n".repeat(service.comments)).push_str(&text);
    };
    if service.kind == Kind::Plain {
        for ((role, _), client) in &service.clients {
            let path = format!("{}/{}-{role:?}.properties", client.unit, client.name).to_lowercase();
            append(path, properties(&standalone_entries(service, *role, client, Layer::Base)));
        }
    } else if service.kind.is_framework() {
        for profile in [None].into_iter().chain(in_order(service, service.profiles.iter().copied().map(Some)))
        {
            let entries = framework_entries(service, profile.map_or(Layer::Base, Layer::Profile));
            let suffix = profile.map_or_default(|name| format!("-{name}"));
            let (ending, text) = match (service.kind, service.format, profile) {
                (Kind::Quarkus, Format::Properties, Some(name)) => {
                    (".properties".into(), lines(&entries, |key, value| format!("%{name}.{key}={value}")))
                }
                (Kind::Quarkus, Format::SingleYaml, Some(name)) => {
                    (".yml".into(), format!("'%{name}':\n{}", yaml(&entries, "  ")))
                }
                (_, Format::SingleYaml, Some(name)) => (
                    ".yml".into(),
                    format!("---\nspring.config.activate.on-profile: {name}\n{}", yaml(&entries, "")),
                ),
                (_, Format::Properties, _) => (suffix + ".properties", properties(&entries)),
                _ => (suffix + ".yml", yaml(&entries, "")),
            };
            append(format!("src/main/resources/application{ending}"), text);
        }
    }
    files
}

fn source_files(service: &Service) -> Files {
    let mut units: BTreeMap<&str, String> = BTreeMap::new();
    for ((role, _), client) in in_order(service, service.clients.iter()) {
        let code = match service.kind {
            Kind::Plain | Kind::Quarkus => continue,
            Kind::Spring => spring_members(service, *role, client),
            Kind::Java => format!(
                "  {role:?}<String, String> {}() {{\n{}    return new Kafka{role:?}<>(settings);\n  }}\n",
                client.name,
                java_map(&standalone_entries(service, *role, client, Layer::Base)),
            ),
            Kind::Python => {
                let entries = standalone_entries(service, *role, client, Layer::Base);
                let items = lines(&entries, |key, value| format!("    '{key}': '{value}',"));
                format!("{} = {role:?}({{\n{items}}})\n", client.name)
            }
        };
        units.entry(&client.unit).or_default().push_str(&code);
    }
    let file = |(unit, code): (&str, String)| {
        if service.kind == Kind::Python {
            let comments = "# A comment.\n".repeat(service.comments);
            return (
                unit.to_lowercase() + ".py",
                format!("{comments}from confluent_kafka import Consumer, Producer\n{code}"),
            );
        }
        let comments = "// A comment.\n".repeat(service.comments);
        let spring = if service.kind == Kind::Spring {
            format!("{SPRING_IMPORTS}@Configuration\n")
        } else {
            String::new()
        };
        (
            format!("src/main/java/{unit}.java"),
            format!("{comments}{JAVA_IMPORTS}{spring}class {unit} {{\n{code}}}\n"),
        )
    };
    let main = (service.kind == Kind::Spring).then(|| ("src/main/java/Main.java".into(), SPRING_MAIN.into()));
    units.into_iter().map(file).chain(main).collect()
}

fn java_map(entries: &Entries) -> String {
    let puts = lines(entries, |key, value| format!("    settings.put(\"{key}\", \"{value}\");"));
    format!("    Map<String, Object> settings = new HashMap<>();\n{puts}")
}

/// Returns the code that uses a template or declares a listener, and the factory bean if there is one.
fn spring_members(service: &Service, role: Role, client: &Client) -> String {
    let Client { name, topic, .. } = client;
    let usage = match role {
        Role::Producer => format!(
            "  @Bean\n  Runnable {name}(KafkaTemplate<Object, Object> template) {{\n    \
             return () -> template.send(\"{topic}\", \"record\");\n  }}\n"
        ),
        Role::Consumer => format!(
            "  @KafkaListener(topics = \"{topic}\", groupId = \"{topic}\")\n  void {name}(String record) {{}}\n"
        ),
    };
    if !client.has_factory {
        return usage;
    }
    let map = java_map(&standalone_entries(service, role, client, Layer::Factory));
    format!(
        "{usage}  @Bean\n  {role:?}Factory<Object, Object> {name}Factory() {{\n{map}    \
         return new DefaultKafka{role:?}Factory<>(settings);\n  }}\n"
    )
}

fn build_files(service: &Service) -> Files {
    let coordinates = |text: &str| {
        let parts = ["groupId", "artifactId", "version", "type", "scope"].into_iter().zip(text.split(':'));
        parts.map(|(tag, value)| format!("<{tag}>{value}</{tag}>")).collect::<Vec<_>>().concat()
    };
    let dependencies = |all: &[&str]| {
        let all: Vec<_> =
            all.iter().map(|text| format!("<dependency>{}</dependency>\n", coordinates(text))).collect();
        format!("<dependencies>\n{}</dependencies>\n", all.concat())
    };
    let body = match service.kind {
        Kind::Python => return Files::from([("requirements.txt".into(), "confluent-kafka==2.6.1\n".into())]),
        Kind::Plain | Kind::Java => dependencies(&["org.apache.kafka:kafka-clients:3.9.1"]),
        Kind::Spring => format!(
            "<parent>{}</parent>\n{}",
            coordinates("org.springframework.boot:spring-boot-starter-parent:3.3.4"),
            dependencies(&["org.springframework.kafka:spring-kafka"]),
        ),
        Kind::Quarkus => format!(
            "<dependencyManagement>{}</dependencyManagement>\n{}",
            dependencies(&["io.quarkus.platform:quarkus-bom:3.15.1:pom:import"]),
            dependencies(&["io.quarkus:quarkus-messaging-kafka", "io.quarkus:quarkus-config-yaml"]),
        ),
    };
    let own = coordinates(&format!("com.example:{}:1", service.name));
    Files::from([
        ("pom.xml".into(), format!("<project>\n{own}\n{body}</project>\n")),
        ("Dockerfile".into(), "FROM eclipse-temurin:21\nCOPY target/app.jar app.jar\n".into()),
    ])
}

fn add_manifests(service: &Service, files: &mut Files) {
    for (id, manifest) in in_order(service, service.manifests.iter()) {
        let mut variables = framework_entries(service, Layer::Manifest(*id));
        let selector =
            if service.kind == Kind::Spring { "spring.profiles.active" } else { "quarkus.profile" };
        variables.extend(manifest.profile.map(|name| (selector.into(), name.into())));
        for (key, _) in &mut variables {
            *key = key.to_uppercase().replace(['.', '-'], "_");
        }
        let (name, image, directory) = (&manifest.name, &service.name, &service.directory);
        if manifest.is_compose {
            let variables = lines(&variables, |key, value| format!("      {key}: '{value}'"));
            let text = format!("  {name}:\n    build: ./{directory}\n    environment:\n{variables}");
            files.entry("compose.yaml".into()).or_insert_with(|| "services:\n".into()).push_str(&text);
        } else {
            let variables =
                lines(&variables, |key, value| format!("        - name: {key}\n          value: '{value}'"));
            let text = format!(
                "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  template:\n    \
                 spec:\n      containers:\n      - name: app\n        image: shop/{image}:1\n        \
                 env:\n{variables}"
            );
            files.insert(format!("deploy/{name}.yaml"), text);
        }
    }
}
