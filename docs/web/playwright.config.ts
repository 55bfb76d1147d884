import { execFileSync } from "node:child_process";
import { defineConfig } from "@playwright/test";

// A sub-path, as on GitHub Pages.
const baseURL = "http://127.0.0.1:4174/ackward/";
const executablePath = execFileSync("which", [process.env.CHROMIUM ?? "chromium"])
  .toString()
  .trim();

export default defineConfig({
  testDir: "tests",
  forbidOnly: true,
  reporter: "list",
  timeout: 90_000,
  expect: { timeout: 20_000 },
  use: { baseURL, launchOptions: { executablePath }, permissions: ["clipboard-read", "clipboard-write"] },
  webServer: { command: "npx vite preview --base /ackward/ --port 4174 --strictPort", url: baseURL },
  projects: [{ name: "tests" }, { name: "screenshot", testMatch: "screenshot.ts" }],
});
