import { spawnSync } from "node:child_process";
import { test as base, expect, type Page } from "@playwright/test";

/** The standard output of the debug binary. */
export function ackward(args: string[], input = "") {
  const { stdout, stderr, error } = spawnSync(
    process.env.ACKWARD ?? "../../target/debug/ackward",
    [...args, "--isolated"],
    { input, encoding: "utf8" },
  );
  if (!stdout) throw error ?? new Error(stderr);
  return stdout;
}

class App {
  constructor(readonly page: Page) {}

  card = (name: string) => this.page.getByRole("region", { name, exact: true });
  field = (name: string) => this.page.getByRole("textbox", { name, exact: true });
  list = (name: string) => this.page.getByRole("combobox", { name });
  results = () => this.page.locator(".results:visible");
  settled = () => expect(this.results()).toHaveAttribute("aria-busy", "false");

  async open(fragment: string) {
    await this.page.goto(`./${fragment}`);
    await this.settled();
  }

  async paste(text: string) {
    await this.page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await this.field("Configuration or code").press("ControlOrMeta+a");
    await this.page.keyboard.press("ControlOrMeta+v");
  }

  async check(name: string, text: string, release = "3.9.1") {
    await this.list("Format").selectOption(name);
    await this.list("Release").selectOption(release);
    await this.paste(text);
    await this.settled();
  }

  async copy(card: string, what: string) {
    await this.card(card)
      .getByRole("button", { name: `Copy ${what}` })
      .click();
    return this.page.evaluate(() => navigator.clipboard.readText());
  }
}

/** Every test also fails on an uncaught error, a CSP violation or a request outside the site. */
export const test = base.extend<{ app: App }>({
  app: async ({ page, context, baseURL }, run) => {
    const problems: string[] = [];
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
    context.on("request", (request) => {
      if (![String(baseURL), "blob:"].some((prefix) => request.url().startsWith(prefix)))
        problems.push(request.url());
    });
    await run(new App(page));
    expect(problems).toEqual([]);
  },
});
