import { test } from "./app";

test.use({ viewport: { width: 1280, height: 882 }, deviceScaleFactor: 1.5 });

test("write docs/web.png", async ({ app, page }) => {
  await app.open("");
  await page.screenshot({ path: "../web.png" });
});
