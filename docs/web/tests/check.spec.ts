import { readdirSync, readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import type { Report } from "../src/engine/types";
import { ackward, test } from "./app";

const example = (name: string) => readFileSync(`src/check/examples/${name}`, "utf8");
const fixture = (path: string) => readFileSync(`../../fixtures/${path}`, "utf8");
const json = (command: string, name: string, text: string, release: string) =>
  ackward([command, "-", `--stdin-filename=${name}`, `--client=${release}`, "--format=json"], text);

const PROPERTIES = "kafka.properties";
const SERVERS = "bootstrap.servers=kafka:9092\n";

for (const [name, text, release] of [
  ...readdirSync("src/check/examples").map((file) => [file, example(file), "3.9.1"] as const),
  [PROPERTIES, `${SERVERS}enable.idempotence=true\nacks=1\n`, "librdkafka-2.6.1"],
  ["Orders.java", fixture("source-code/java/Snippet.java"), "4.0.0"],
] as const) {
  test(`equals the command for ${name} on ${release}`, async ({ app }) => {
    await app.open("#check");
    await app.check(name, text, release);
    const report = json("check", name, text, release);
    expect(await app.copy("Findings", "JSON")).toBe(report);
    // The command names services after its working directory, and the page has none.
    const pasted = (command: string) =>
      json(command, name, text, release)
        .replace(/^( {6}"(?:service|id)": ")docs\/web\//gm, "$1")
        .replace(/^( {6}"(?:service|id)": ")web\b/gm, "$1.");
    expect(await app.copy("Effective values", "JSON")).toBe(pasted("effective"));
    expect(await app.copy("Simulated failures", "JSON")).toBe(pasted("simulate"));
    const messages = (JSON.parse(report) as Report).findings.map((finding) => finding.message);
    expect(messages).not.toEqual([]);
    await expect(app.card("Findings").locator("h3")).toHaveText(
      messages.map((message) => message.replaceAll("`", "")),
    );
  });
}

for (const text of ["acks=1", `${SERVERS}acks=1`]) {
  test(`reports ${JSON.stringify(text)} on the newest release`, async ({ app }) => {
    await app.open("#check");
    const [newest] = JSON.parse(ackward(["check", "-", "--format=json"], text)).files[0].clients;
    await app.paste(text);
    await expect(app.card("Findings")).toContainText("acks=1 silently disables idempotence");
    await expect(app.list("Release")).toHaveValue(newest);
    await expect(app.card("Guarantees")).toContainText("idempotent no acks=1");
  });
}

test("detects the format of a pasted file, and keeps a chosen release", async ({ app }) => {
  await app.open("#check");
  await app.list("Release").selectOption("3.9.1");
  for (const [name, text] of [
    ...readdirSync("src/check/examples").map((file) => [file, example(file)] as const),
    ["Orders.java", 'props.put("acks", "1");'],
    ["application.properties", "%prod.mp.messaging.outgoing.orders.acks=1"],
    [PROPERTIES, "# props.put(key, value)\nclient.id:\nacks: 1"],
    ["application.yml", "spring.kafka:\r\n  # Orders\r\n  producer.acks: 1"],
  ] as const) {
    await app.paste(text);
    await expect(app.list("Format")).toHaveValue(name);
  }
  await expect(app.card("Findings")).toContainText("silently disables idempotence");
  await expect(app.list("Release")).toHaveValue("3.9.1");
});

test("does not read Python as a properties file", async ({ app }) => {
  await app.open("#check");
  await app.paste('from kafka import KafkaProducer\nproducer = KafkaProducer(\n    acks="all",\n)\n');
  await expect(app.card("Configuration")).toContainText("does not read Python");
  await expect(app.card("Findings")).toBeHidden();
});

test("a paste into a text keeps its format", async ({ app, page }) => {
  await app.open("#check");
  await app.paste("acks=1\n");
  await app.list("Format").selectOption("application.properties");
  await app.field("Configuration or code").press("ControlOrMeta+End");
  await page.keyboard.press("ControlOrMeta+v");
  await expect(app.field("Configuration or code")).toHaveText("acks=1acks=1");
  await expect(app.list("Format")).toHaveValue("application.properties");
});

test("the guarantees equal the command's", async ({ app }) => {
  await app.open("#check");
  for (const [name, text, release = "3.9.1"] of [
    ...readdirSync("src/check/examples").map((file) => [file, example(file)] as const),
    [PROPERTIES, SERVERS + "acks=${ACKS}"],
    [PROPERTIES, `${SERVERS}acks=all`, "librdkafka-2.6.1"],
    ["Orders.java", example("Orders.java").replace('"1");', '"all"); props.putAll(Settings.load());')],
  ] as const) {
    const { clients } = JSON.parse(json("guarantees", name, text, release)) as {
      clients: { guarantees: Record<string, boolean | null> }[];
    };
    const expected = clients
      .flatMap((client) => Object.entries(client.guarantees))
      .map(([guarantee, holds]) => `${guarantee} ${holds === null ? "unknown" : holds ? "yes" : "no"}`);
    expect(expected).not.toEqual([]);
    await app.check(name, text, release);
    const rows = await app.card("Guarantees").locator(".guarantees li").allTextContents();
    expect(rows.map((row) => row.split(" ", 2).join(" ")).toSorted()).toEqual(expected.toSorted());
  }
  await app.check(PROPERTIES, SERVERS);
  await expect(app.card("Guarantees")).toContainText(
    "unknown: no setting shows whether it is a producer or a consumer",
  );
});

test("the strip agrees with the command on every release, and selects one", async ({ app, page }) => {
  await app.open("#check");
  const run = (command: string) =>
    JSON.parse(json(command, PROPERTIES, example(PROPERTIES), "all")).files[0].clients;
  const releases: string[] = run("check");
  const expected: string[] = [];
  for (const { client, client_to, construction, guarantees } of run("effective")) {
    const ifStarted = guarantees.idempotent ? "idempotent" : "not idempotent";
    const status = construction.outcome === "refuses" ? "fails to start" : ifStarted;
    expected.push(
      ...releases
        .slice(releases.indexOf(client), releases.indexOf(client_to) + 1)
        .map((release) => `${release}: ${status}`),
    );
  }
  expect(await page.getByRole("radio").evaluateAll((cells) => cells.map((cell) => cell.ariaLabel))).toEqual(
    expected,
  );

  await app.list("Release").selectOption("3.0.0");
  await expect(app.card("Simulated failures")).toContainText("A is delivered twice");
  await page.getByRole("radio", { name: "3.0.0: not idempotent" }).press("ArrowRight");
  await expect(app.list("Release")).toHaveValue("3.0.1");
  await expect(page.getByRole("row", { name: "idempotence true" })).toBeVisible();
  await expect(page.getByRole("img", { name: /^Sequence diagram.*retry A pid=/ })).toBeVisible();
});

test("an unknown value is never shown as a guarantee", async ({ app, page }) => {
  await app.open("#check");
  const java = example("Orders.java");
  for (const [name, text] of [
    [PROPERTIES, SERVERS + "acks=${ACKS}"],
    ["Orders.java", java.replace('"1"', 'System.getenv("ACKS")')],
    ["Orders.java", java.replace('"1");', '"all"); props.putAll(Settings.load());')],
  ] as const) {
    await app.check(name, text);
    await expect(page.getByRole("radio", { name: "3.9.1: unknown" })).toBeVisible();
    await expect(page.getByRole("radio", { name: ": idempotent" })).toHaveCount(0);
  }
});

test("a partly read client has the guarantee that the command states", async ({ app, page }) => {
  await app.open("#check");
  const merge = "p.putAll(Settings.load());";
  const parts = [merge, 'p.put("acks", "1");', 'p.put("enable.idempotence", "true");'];
  const statuses = new Set<string>();
  for (const last of parts) {
    const java = `var p = new Properties(); ${merge} ${last} new KafkaProducer<>(p, codec, codec);`;
    const flags = ["--stdin-filename", "Orders.java", "--client", "3.9.1", "--format", "json"];
    const text = `import org.apache.kafka.clients.producer.*; class Orders { void send() { ${java} } }`;
    const { idempotent } = JSON.parse(ackward(["effective", "-", ...flags], text)).files[0].clients[0]
      .guarantees;
    const status = idempotent === null ? "unknown" : idempotent ? "idempotent" : "not idempotent";
    statuses.add(status);
    await app.check("Orders.java", text);
    await expect(page.getByRole("radio", { name: `3.9.1: ${status}` })).toBeVisible();
  }
  expect(statuses.size).toBeGreaterThan(1);
});

test("the strip shows a failure wherever a finding reports one", async ({ app, page }) => {
  await app.open("#check");
  await app.check(PROPERTIES, SERVERS + "application.id=a\nprocessing.guarantee=exactly_once");
  await expect(page.getByRole("radio", { name: "3.9.1: idempotent" })).toBeVisible();
  await expect(page.getByRole("radio", { name: "4.0.0: fails to start" })).toBeVisible();
  const java = 'var p = new Properties(); p.put("bootstrap.servers", "b:9092"); new KafkaProducer<>(p);';
  await app.check("Orders.java", java);
  await expect(page.getByRole("radio", { name: "3.9.1: fails to start" })).toBeVisible();
});

test("results hide secrets", async ({ app, page }) => {
  await app.open("#check");
  await page.getByLabel("Show all").check();
  for (const [name, path] of [
    [PROPERTIES, "properties/producer.properties"],
    ["Orders.java", "source-code/Sender.java"],
    ["application.yml", "spring-yaml/application.yml"],
  ] as const) {
    await app.check(name, fixture(`secrets/${path}`).replaceAll("SECRET", "zq7Xw9hunter"));
    await expect(app.results()).toContainText("[hidden]");
    // The editor is in a shadow root, which this leaves out.
    expect(await page.content()).not.toContain("zq7Xw9hunter");
  }
});

test("pasted text stays text and stays in the page", async ({ app, page, context, baseURL }) => {
  await app.open("#check");
  const requests: string[] = [];
  context.on("request", (request) => request.url().startsWith("blob:") || requests.push(request.url()));
  await app.check(PROPERTIES, `${SERVERS}acks=<u &amp;\nclient.id=<u &lt;`);
  await expect(app.card("Findings")).toContainText("<u &amp;");
  await expect(app.card("Effective values")).toContainText("<u &lt;");
  expect(requests).toEqual([]);
  expect(page.url()).toBe(`${baseURL}#check`);
  expect(await page.evaluate(() => [sessionStorage.length, history.state])).toEqual([0, null]);
  expect(await context.storageState({ indexedDB: true })).toEqual({ cookies: [], origins: [] });
});

test("findings are underlined, and Tab leaves the editor", async ({ app, page }) => {
  await app.open("#check");
  const java = example("Orders.java").replace("ProducerConfig.ACKS_CONFIG", '/* 🦀🦀 */ "lingre.ms"');
  await app.check("Orders.java", java.replaceAll("\n", "\r\n"));
  await expect(page.locator(".cm-lintRange")).toHaveText(`"lingre.ms", "1"`);
  await page.getByRole("button", { name: "line 10" }).press("Enter");
  await expect(app.field("Configuration or code")).toBeFocused();
  await page.keyboard.press("Tab");
  await expect(page.getByRole("radio", { checked: true })).toBeFocused();
});

test("other text gets a message beside the editor, and survives a change of format", async ({ app }) => {
  await app.open("#check");
  await app.paste("hello");
  await expect(app.card("Configuration")).toContainText("not a Kafka client configuration");
  await app.list("Format").selectOption("Java");
  await expect(app.field("Configuration or code")).toHaveText("hello");
});
