"""Generates random Java programs that build a producer's configuration in roundabout ways."""

from __future__ import annotations

import random
from collections.abc import Callable
from dataclasses import dataclass, field, replace

# Keys that do not constrain each other, with their constants and types.
KEYS = {
    "batch.size": ("BATCH_SIZE_CONFIG", "int"),
    "send.buffer.bytes": ("SEND_BUFFER_CONFIG", "int"),
    "buffer.memory": ("BUFFER_MEMORY_CONFIG", "long"),
    "metadata.max.age.ms": ("METADATA_MAX_AGE_CONFIG", "long"),
    "max.block.ms": ("MAX_BLOCK_MS_CONFIG", "long"),
    "ssl.protocol": (None, "text"),
}
IMPORTS = """import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.producer.*;
import static org.apache.kafka.clients.producer.ProducerConfig.*;
import outside.Outside;
"""
PARAMETERS = "boolean a, boolean b, String mode, int rounds, boolean fails"
ARGUMENTS = "a, b, mode, rounds, fails"


@dataclass(frozen=True)
class Scope:
    """What a statement may use."""

    maps: list[str]
    helpers: list[str] = field(default_factory=list)
    numbers: list[str] = field(default_factory=lambda: ["size", "Base.total"])
    jumps: list[str] = field(default_factory=list)
    depth: int = 0


class Program:
    """One package with a class `Main` and its superclass `Base`."""

    def __init__(self, seed: str) -> None:
        self.random = random.Random(seed)
        self.names = 0
        self.uses_outside = self.random.random() < 0.3

    def pick(self, *options: str | Callable[[], str]) -> str:
        option = self.random.choice(options)
        return option if isinstance(option, str) else option()

    def name(self) -> str:
        self.names += 1
        return f"v{self.names}"

    def condition(self) -> str:
        return self.pick(
            "a",
            "!a",
            "b",
            "a && b",
            "a || !b",
            "LIMIT > 40",
            'mode.equals("x")',
            '"y".equals(mode)',
        )

    def number(self, scope: Scope) -> str:
        small = str(self.random.randint(1, 999))
        return self.pick(
            small,
            small,
            self.pick(
                "LIMIT",
                "0x1F",
                "017",
                "1_024",
                "(1 << 35)",
                "(65536 * 65536 + 7)",
                "Outside.number()",
            ),
            self.pick(*scope.numbers),
            f'Integer.parseInt("{small}")',
            f"(int) Duration.ofSeconds({small}).toMillis()",
            lambda: f"({self.number(scope)} {self.pick('+', '/', '%')} {small})",
            lambda: f"({self.condition()} ? {small} : {self.number(scope)})",
            lambda: f"scale({self.number(scope)})",
        )

    def entry(self, scope: Scope) -> tuple[str, str]:
        key, (constant, kind) = self.random.choice(list(KEYS.items()))
        number = self.number(scope)
        spellings = [f'"{key}"', f'"{key[:4]}" + "{key[4:]}"']
        values = [
            f'"" + {number}',
            f"String.valueOf({number})",
            f'String.format("%d0", {number} % 99)',
        ]
        if constant:
            spellings += [constant, f"ProducerConfig.{constant}"]
            values += [number, number]
        if kind == "text":
            values = [
                f'1 + 2 + "v" + {number}',
                '"TLS".toLowerCase()',
                '"v" + mode',
                '"\\u0054LS"',
            ]
        if kind == "long" or self.random.random() < 0.05:
            values += [f"{number} * 3L", f"scale((long) {number})"]
        return self.pick(*spellings), self.pick(*values)

    def write(self, scope: Scope) -> str:
        target, other = self.pick(*scope.maps), self.pick(*scope.maps)
        key, value = self.entry(scope)
        put = f"{target}.put({key}, {value});"
        if self.uses_outside and self.random.random() < 0.12:
            return self.pick(
                f"Outside.change({target});",
                f"Outside.keep({target});",
                f"Outside.keep(new Object[] {{{target}}}[0]);",
                f"Outside.keep(List.of({target}).get(0));",
                f'Outside.defer(() -> shared.put({key}, "5"));',
                "Outside.defer(this::reset);",
                f"{target}.putAll(Outside.map());",
                f"{target}.keySet().remove({key});",
                f'{target}.compute({key}, (key, old) -> "6");',
                f'{target}.put(Outside.key(), "7");',
            )
        return self.pick(
            *[put] * 8,
            f"set({target}, {key}, {value});",
            f"{target}.putIfAbsent({key}, {value});",
            f"if (!{other}.containsKey({key})) {put}",
            f'{target}.put({key}, {other}.getOrDefault({key}, "8"));',
            f"{target}.putAll(Map.of({key}, {value}));",
            f"{target}.remove({key});",
            self.pick(
                f"{target}.putAll({other});",
                f"{target}.clear();",
                f"{other}.forEach({target}::put);",
            ),
            f"for (var entry : {other}.entrySet()) {target}.put(entry.getKey(), entry.getValue());",
            f"{self.pick(*scope.numbers)} {self.pick('=', '+=')} {self.number(scope)} % 500;",
            *[f"{helper}({target}, {ARGUMENTS});" for helper in scope.helpers],
            *[f"if ({self.condition()}) {jump};" for jump in scope.jumps],
        )

    def declaration(self, scope: Scope) -> str:
        name, other = self.name(), self.pick(*scope.maps)
        if self.random.random() < 0.3:
            value = self.number(scope)
            scope.numbers.append(name)
            return f"int {name} = {value};"
        key, _ = self.entry(scope)
        value = self.pick(
            other,
            f"(Properties) {other}.clone()",
            f"{self.condition()} ? {other} : {self.pick(*scope.maps)}",
            f'new Properties() {{{{ put({key}, "9"); }}}}',
            f"new Holder({other}).get()",
            f"new Properties({other})",
        )
        scope.maps.append(name)
        return f"Properties {name} = {value};"

    def control(self, scope: Scope) -> str:
        def block(*jumps: str) -> str:
            inner = Scope(
                [*scope.maps],
                scope.helpers,
                [*scope.numbers],
                [*scope.jumps, *jumps],
                scope.depth + 1,
            )
            return "{\n" + self.statements(inner, 2) + "}"

        name, stop = self.name(), self.pick("break;", "")
        return self.pick(
            lambda: f"if ({self.condition()}) {block()}",
            lambda: f"if ({self.condition()}) {block()} else {block()}",
            lambda: (
                f'switch (mode) {{ case "x": {block()} {stop} default: {block()} break; case "y": {block()} }}'
            ),
            lambda: (
                f'switch (mode) {{ case "x", "y" -> {block()} default -> {block()} }}'
            ),
            lambda: (
                f"for (int {name} = 0; {name} < rounds; {name}++) {block('break', 'continue')}"
            ),
            lambda: f"for (int {name} : List.of(1, 2)) {block('break', 'continue')}",
            lambda: f"{name}: {block('break ' + name)}",
            lambda: (
                f"try {block()} finally {{ {self.write(replace(scope, jumps=[]))} }}"
            ),
        )

    def statements(self, scope: Scope, most: int) -> str:
        kinds = (
            [self.write] * 5 + [self.declaration] + [self.control] * (2 - scope.depth)
        )
        return "".join(
            self.random.choice(kinds)(scope) + "\n"
            for _ in range(self.random.randint(1, most))
        )

    def helper(self, name: str, helpers: list[str]) -> str:
        body = self.statements(
            Scope(["p", "p", "shared"], helpers, jumps=["return"], depth=1), 3
        )
        return f"void {name}(Properties p, {PARAMETERS}) {{\n{body}}}"

    def files(self, package: str) -> dict[str, str]:
        scope = Scope(["p", "p", "p", "shared"], ["tune", "hook"])
        body = self.statements(scope, 8)
        if self.random.random() < 0.2:
            body += f"try {{ {self.write(scope)} Outside.failIf(fails); {self.write(scope)} }}\n"
            body += f"catch (IllegalStateException error) {{ {self.write(scope)} }}\n"
        base = f"""class Base {{
static final int LIMIT = {self.random.randint(1, 9)} * 10;
static int total;
int size = 3;
final Properties shared = new Properties();
Base() {{ total = 4; shared.put("batch.size", size); }}
static int scale(int value) {{ return value % 1000 * 2; }}
static long scale(long value) {{ return value * 5; }}
static void set(Properties p, String key, Object value) {{ p.put(key, value); }}
void reset() {{ size = 11; shared.put("max.block.ms", 12); }}
{self.helper("hook", [])}
{self.helper("tune", ["hook"])}
}}"""
        result = self.pick(*scope.maps)
        main = f"""public class Main extends Base {{
public static void start({PARAMETERS}) {{ new Main().run({ARGUMENTS}); }}
{self.pick("", lambda: self.helper("hook", ["super.hook"]))}
private void run({PARAMETERS}) {{
Properties p = new Properties();
{body}Outside.resume();
{self.write(scope)}
{result}.put("bootstrap.servers", "localhost:9092");
new KafkaProducer<>({result}, Outside.SERIALIZER, Outside.SERIALIZER);
{self.write(scope)}
}}
}}"""
        holder = "class Holder { private final Properties p; Holder(Properties p) { this.p = p; } Properties get() { return p; } }"
        classes = {"Base": base, "Main": main} | (
            {"Holder": holder} if "Holder" in base + main else {}
        )
        return {
            f"{name}.java": f"package {package};\n{IMPORTS}{text}\n"
            for name, text in classes.items()
        }
