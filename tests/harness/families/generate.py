"""Random configurations, weighted towards the settings that constrain each other."""

from random import Random

from driver import Row, Settings


def vocabulary(text: str) -> list[tuple[list[str], list[str]]]:
    """Parse lines of `name alias = value|value`."""
    lines = (line.strip().split(" = ") for line in text.strip().splitlines())
    return [(names.split(), values.split("|")) for names, values in lines]


LIBRDKAFKA = {
    "producer": vocabulary("""
        enable.idempotence = true|true|true|false|T|0
        enable.idempotence = true
        transactional.id = tx|tx|null|| |tx
        transaction.timeout.ms = 1000|1001|5000|10000|60000|900000|2147483647|999
        acks request.required.acks topic.acks = all|ALL|-1|-1|0|1|2|leader
        retries message.send.max.retries = 0|1|5|10000000|2147483647
        max.in.flight max.in.flight.requests.per.connection = 1|5|6|100
        linger.ms queue.buffering.max.ms = 0|0.5|5|999.9|1000|5000|10000|60000|300000|900000
        linger.ms = 1e2|.5|0x10|010|5ms|0,5|nan|inf|1e|0x1.8p1|-0|1000|10000
        message.timeout.ms delivery.timeout.ms = 0|1|5|6|1000|5000|5001|60000|60001|300000
        socket.timeout.ms = 10|1100|1101|5100|60100|60101|300000
        session.timeout.ms = 10000
        queue.buffering.backpressure.threshold = 1|1|2
        enable.gapless.guarantee = true|false
        queuing.strategy = fifo|fifo|lifo
        compression.type compression.codec topic.compression.codec = none|gzip|LZ4|snappy|zstd|inherit
        compression.level = -1|0|9|10|12
        partitioner = murmur2_random|random|fnv1a|Murmur2|| consistent|consistent
    """),
    "consumer": vocabulary("""
        group.id = g||g
        group.protocol = classic|consumer|CONSUMER
        group.protocol.type = consumer|consumer||connect
        session.timeout.ms = 6000|10000|45000|300000|300001
        heartbeat.interval.ms = 1000|50000
        max.poll.interval.ms = 9999|10000|30000|45000|600000
        fetch.min.bytes = 0|1|1024|100000000|100000001
        fetch.max.bytes = 0|999999|1000000|99999488|99999489|2147483135
        message.max.bytes = 1000|1000000|60000000|1000000000
        receive.message.max.bytes = 1000|1000512|52429311|52429312|2147483647
        queued.max.messages.kbytes = 1|1000|65536|2097151
        partition.assignment.strategy = range|roundrobin, range|cooperative-sticky|range,cooperative-sticky
        partition.assignment.strategy = sticky|Range|range ,roundrobin|range,|range,,|,range|| |range
        auto.offset.reset topic.auto.offset.reset = earliest|beginning|LATEST|end|error|none|smallest
        enable.auto.commit auto.commit.enable topic.enable.auto.commit = true|false
        isolation.level = read_committed|READ_UNCOMMITTED
        enable.idempotence = true
    """),
    "both": vocabulary("""
        reconnect.backoff.ms = 0|100|10000|10001
        reconnect.backoff.max.ms = 0|99|100|20000
        retry.backoff.ms = 1|500|300000
        topic.metadata.refresh.interval.ms = -1|0|1000
        broker.version.fallback = 0.8.2.1|0.9.0.1|0.10.0|2.8.0|banana|0.7.0||0.9
        api.version.request = false
        debug = broker|broker,topic|Broker, msg|broker ,msg|all,-all|+eos|,|everything
        client.id = app|| app |"app"
        key.serializer sasl.jaas.config ssl.truststore.location Acks buffer.memory topic.linger.ms = 1
    """),
    # There is no token endpoint and no metadata service here: a client would call them.
    "security": vocabulary("""
        security.protocol = sasl_plaintext|SASL_PLAINTEXT|sasl_plaintext|plaintext
        sasl.mechanism sasl.mechanisms = PLAIN|PLAIN|SCRAM-SHA-256|SCRAM-SHA-512|OAUTHBEARER|SCRAM-SHA-1
        sasl.username = user||user|user
        sasl.password = example||example|example
    """),
    "rare security": vocabulary("""
        sasl.mechanism = plain|SCRAM-SHA-384|PLAIN,GSSAPI| PLAIN||AWS_MSK_IAM|oauthbearer
        sasl.oauthbearer.method = oidc
        ssl.keystore.location = missing.p12
    """),
}
# These would make a client open sockets, call a cloud's metadata service or install a signal handler.
NEVER_SET = ("test.mock.", "sasl.oauthbearer.metadata.", "internal.termination.signal")
# These start further threads or load the system's certificates, which is slow.
SLOW = ("enabled_events", "security.protocol")
INTEGERS = "| 70|+70|0x40|010|08|5s|1e6|1,000|1_000|50.9|4294967396|2147483648|x|0x|-|70 |" + "9" * 20
BOOLEANS = "true|false|true|false|TRUE|f|1|0|yes|2| true|"

PYTHON = {
    "producer": vocabulary("""
        acks = all|all|-1|0|1|1|2|"1"|"-1"|ALL
        enable_idempotence = True|True|False|"false"|0|None
        transactional_id = tx|tx|None|""
        transaction_timeout_ms = 1000|900000
        linger_ms = 0|5|0.5|90000|90001
        request_timeout_ms = 1000|30000|120000|120001
        compression_type = gzip|gzip|None|None|none|GZIP
    """),
    "consumer": vocabulary("""
        group_id = g|g|g|None
        group_id = g
        enable_auto_commit = True|False|"false"
        auto_offset_reset = earliest|latest|smallest|largest|EARLIEST|beginning|none
        session_timeout_ms = 3000|6000|30000|305000
        heartbeat_interval_ms = 1000|3000|10000|30000|50000
        max_poll_interval_ms = 1000|30000|600000
        request_timeout_ms = 500|10000|30001|40000|540000
        connections_max_idle_ms = 30000|305000|600000
        fetch_max_wait_ms = 100|500|30000
        fetch_max_bytes = 1000|200000000
        max_poll_records = 0|1|100
        isolation_level = read_committed|read_uncommitted|READ_COMMITTED|committed
        group_instance_id = a|None
    """),
    "kafka-python producer": vocabulary("""
        retries = 0|1|5
        max_in_flight_requests_per_connection = 1|2|5|6
        delivery_timeout_ms = 1000|30000|30005|300000
    """),
    "aiokafka": vocabulary("""
        security_protocol = PLAINTEXT|SSL|SASL_SSL|SASL_PLAINTEXT|SASL_PLAINTEXT|ssl
        ssl_context = SSLContext|SSLContext|None
        sasl_mechanism = PLAIN|SCRAM-SHA-512|plain
        sasl_plain_username = user|user|None
        sasl_plain_password = example
    """),
    "rare": vocabulary("""
        buffer_memory linger.ms batch_size max_batch_size fetch_min_bytes retries = 16384
        client_dns_lookup = use_all_dns_ips|default
    """),
}
API_VERSIONS = ["(2, 5)", "(2, 5)", "(2, 5, 0)", "(3, 0)", "(0, 11)", "(0, 10, 2)", "(0, 10, 1)", "(0, 10)"]


def pick(random: Random, choices: list[tuple[list[str], list[str]]], chance: float) -> Settings:
    return [(random.choice(names), random.choice(values)) for names, values in choices if random.random() < chance]


def any_value(random: Random, row: Row) -> str:
    if row.type == "integer":
        least, most = map(int, row.accepts.split(".."))
        edges = [least, most, least, most, least - 1, most + 1, random.randint(least, most)]
        return random.choice(INTEGERS.split("|")) if random.random() < 0.4 else str(random.choice(edges))
    if row.type == "enum":
        word = random.choice(row.accepts.split(","))
        return random.choice([word, word, word.upper(), f" {word}", f"{word} ", " ", ""])
    return random.choice(BOOLEANS.split("|"))


def for_librdkafka(random: Random, role: str, rows: list[Row]) -> Settings:
    settings = pick(random, LIBRDKAFKA[role], random.choice([0.1, 0.2, 0.3]))
    settings += pick(random, LIBRDKAFKA["both"], 0.04)
    settings += pick(random, LIBRDKAFKA["consumer" if role == "producer" else "producer"], 0.02)
    if random.random() < 0.1:
        settings += pick(random, LIBRDKAFKA["security"], 1) + pick(random, LIBRDKAFKA["rare security"], 0.15)
    for row in random.sample(rows, random.choice([0, 0, 1, 3])):
        if row.type in ("integer", "boolean", "enum") and not row.name.startswith(NEVER_SET + SLOW):
            settings.append((row.name, any_value(random, row)))
    random.shuffle(settings)
    return settings


def for_python(random: Random, family: str, role: str, rows: list[Row]) -> Settings:
    choices = PYTHON[role] + PYTHON.get(f"{family} {role}", [])
    known = {row.name for row in rows if row.client == role}
    # An unknown keyword hides every other check, so most are dropped.
    settings = [one for one in pick(random, choices, 0.3) if one[0] in known or random.random() < 0.1]
    settings += pick(random, PYTHON["rare"], 0.03)
    if family == "kafka-python":
        settings.append(("api_version", random.choice(API_VERSIONS)))
    elif random.random() < 0.3:
        settings += pick(random, PYTHON["aiokafka"], 0.8)
    return list(dict(settings).items())
