//! Generates repetitive files of any length, for testing that time and memory scale linearly.

/// A template for a test file in which one fragment is repeated.
pub(super) struct FileShape {
    /// A description of the repeated fragment.
    pub title: &'static str,
    /// The file name, which determines the syntax.
    pub file: &'static str,
    header: &'static str,
    /// The fragment to repeat. `{}` is replaced with its index.
    line: &'static str,
    footer: &'static str,
}

impl FileShape {
    /// Generates the file with the given number of repeated lines or line fragments.
    pub(super) fn text(&self, lines: usize) -> String {
        let repeated = self.line.matches('\n').count().max(1);
        let mut text = self.header.to_owned();
        (0..lines / repeated).for_each(|number| text.push_str(&self.line.replace("{}", &number.to_string())));
        text + self.footer
    }
}

const fn producer_shape(title: &'static str, line: &'static str) -> FileShape {
    FileShape {
        title,
        file: "producer.properties",
        header: "bootstrap.servers=broker-1:9092\nlinger.ms=5\n",
        line,
        footer: "\n",
    }
}

/// Every file template used by the scaling tests.
pub(super) const SHAPES: [FileShape; 20] = [
    producer_shape("the same line", "acks=1\n"),
    producer_shape("unknown keys", "my.key.{}=x\n"),
    producer_shape("misspelled keys", "linger.mss={}\n"),
    producer_shape("joined lines", "client.id=x\\\nmy.key{}=x\\\n"),
    producer_shape("comments that silence", "# ackward: ignore[duplicate-key] measured\nacks=1\n"),
    producer_shape("comments alone", "# ackward: ignore[duplicate-key] measured\n"),
    producer_shape("secrets", "db{}.password=hunter{}\nlinger.mss={}\n"),
    producer_shape("references", "ssl.key.password=\"${file:/run/x:{}}\"\n"),
    producer_shape("comments behind values", "client.id=x{} # why\n"),
    producer_shape(
        "all of it",
        "acks=1\nmy.{}=x\n# ackward: ignore[duplicate-key] x\nacks=0\nlinger.mss=1\n\
         ssl.key.password=pass{}\n",
    ),
    FileShape { header: "acks=1\nclient.id=", ..producer_shape("one long line", "0123456789") },
    FileShape {
        header: "acks=1\nclient.id=",
        ..producer_shape("one line of addresses", "http://u:p{}@h,http://u:q{}@h,")
    },
    FileShape { header: "acks=1\nclient.id=@ ", ..producer_shape("one line of paths", "http://h/") },
    FileShape { header: "acks=1\nbootstrap.servers=b:1", ..producer_shape("brokers", ",\\\n  b{}:9092") },
    FileShape {
        header: "acks=1\nsasl.jaas.config=x.PlainLoginModule required\n",
        ..producer_shape("a login module", "  username=\"a\"\n")
    },
    FileShape {
        title: "two clients",
        file: "kafka.properties",
        header: "key.serializer=a.B\nkey.deserializer=a.B\n",
        line: "linger.ms=5\nmax.poll.records=5\nclient.id='a'\n",
        footer: "",
    },
    FileShape {
        title: "JSON on one line",
        file: "connector.json",
        header: "{\"name\":\"x\",\"config\":{\"connector.class\":\"a.B\"",
        line: ",\"producer.override.linger.ms\":{}",
        footer: "}}\n",
    },
    FileShape {
        title: "connectors",
        file: "connectors.json",
        header: "[{}",
        line: ",\n{\"name\":\"x{}\",\"config\":{\"connector.class\":\"a.B\",\"producer.override.acks\":2}}",
        footer: "]\n",
    },
    FileShape {
        title: "YAML",
        file: "configmap.yaml",
        header: "apiVersion: v1\nkind: ConfigMap\ndata:\n  producer.properties: |\n    \
            bootstrap.servers=b:9092\n",
        line: "    acks=1\n",
        footer: "",
    },
    FileShape {
        title: "variables",
        file: "worker.env",
        header: "CONNECT_BOOTSTRAP_SERVERS=b:9092\nCONNECT_GROUP_ID=x\nCONNECT_CONFIG_STORAGE_TOPIC=y\n",
        line: "CONNECT_PRODUCER_LINGER_MS=5\n",
        footer: "",
    },
];
