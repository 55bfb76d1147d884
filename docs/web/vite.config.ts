import { defineConfig } from "vite";

export default defineConfig({
  // Relative URLs, because GitHub Pages serves a project under a sub-path.
  base: "./",
  build: { license: { fileName: "licenses.txt" } },
  preview: { host: "127.0.0.1" },
});
