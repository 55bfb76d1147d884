import { AxeBuilder } from "@axe-core/playwright";
import { expect, type Page } from "@playwright/test";
import { test } from "./report";

const POLICY = 'client = "3.9.1"\n[[require]]\nguarantees = ["idempotent"]\n';

/** The width of A4 paper within the page's margins, in CSS pixels. */
const PRINT_WIDTH = 695;

/** Checks that nothing is wider than its box on paper, and returns the number of pages in the PDF. */
async function print(page: Page) {
  await page.emulateMedia({ media: "print" });
  await page.setViewportSize({ width: PRINT_WIDTH, height: 1000 });
  const clipped = await page.evaluate(() =>
    [...document.querySelectorAll("html, section, td, th")]
      .filter((box) => box.scrollWidth > box.clientWidth + 1)
      .map((box) => box.id || box.tagName),
  );
  expect(clipped).toEqual([]);
  return (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g)?.length;
}

test("the report is accessible, needs no colour, and prints", async ({ openReport, page }) => {
  await openReport();
  await expect(page.getByText("2 of 5 producers meet the policy")).toBeVisible();
  await expect(page.locator("table").first()).toHaveCSS("border-collapse", "collapse");
  await expect(page.locator("#producers .verdict")).toHaveText([
    "◇ excepted",
    "✓ meets",
    "✓ meets",
    "✕ fails",
    "✓ meets",
    "? not proved",
  ]);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await page.setViewportSize({ width: 375, height: 700 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  expect(await print(page)).toBeLessThanOrEqual(4);
});

test("hostile and long names stay text", async ({ openReport, page }) => {
  const name = `"></td><script>console.log(1)</script><img src=x><style>*{display:none}</style>${"W".repeat(200)}`;
  await openReport({
    "ackward.toml": `${POLICY}[[service]]\nname = '${name}'\npaths = ["*"]\n`,
    "<img src=y>/producer.properties": `bootstrap.servers=k:1\n# ackward: ignore[requirement-not-met] ${name}\nacks=1\n`,
  });
  await expect(page.locator("#producers .name")).toHaveText(name);
  await expect(page.locator("#exceptions td").last()).toHaveText(name);
  await expect(page.locator("script, img, body style")).toHaveCount(0);
  await print(page);
});

test("500 services are all listed and printed", async ({ openReport, page }) => {
  const files: Record<string, string> = { "ackward.toml": POLICY };
  for (let index = 0; index < 500; index++)
    files[`fulfilment-${index}/application.properties`] =
      `spring.kafka.bootstrap-servers=k:1\nspring.kafka.producer.acks=${index % 50 ? "all" : 1}\n`;
  await openReport(files);
  await expect(page.locator("header")).toContainText("490 of 500 producers meet the policy");
  await expect(page.locator("h2").first()).toContainText("Policy findings");
  await expect(page.locator("#producers tbody tr")).toHaveCount(500);
  await page.locator("#producers tbody tr").nth(400).scrollIntoViewIfNeeded();
  await expect(page.locator("#producers thead")).toBeInViewport();
  expect(await print(page)).toBeLessThan(60);
});

test("an answer leads to its evidence", async ({ openReport, page }) => {
  await openReport();
  await page.locator("#producers tbody tr").nth(3).getByRole("link").first().click();
  await expect(page.locator(":target")).toContainText("application-prod.yml:4");
  await expect(page.locator(":target")).toBeInViewport();
});

for (const width of [500, 1280]) {
  test(`the policy covers no guarantee at ${String(width)} px`, async ({ openReport, page }) => {
    await page.setViewportSize({ width, height: 1400 });
    await openReport();
    const row = page.locator("#producers tbody tr").first();
    const edges = await row
      .locator("td")
      .evaluateAll((cells) =>
        cells.map((cell) => cell.getBoundingClientRect()).map(({ left, right }) => ({ left, right })),
      );
    const covered = edges.filter(({ right }, index) => right > (edges[index + 1]?.left ?? Infinity) + 1);
    expect(covered).toEqual([]);
    await row.locator(".verdict").scrollIntoViewIfNeeded();
    await expect(row.locator(".verdict")).toBeInViewport({ ratio: 1 });
  });
}
