// Runs the library off the main thread.

import init, { call } from "../../wasm/ackward";

export interface Call {
  module: WebAssembly.Module;
  method: string;
  argument: unknown;
}

export interface Reply<Result> {
  result?: Result;
  error?: string;
}

self.addEventListener("message", async ({ data }: MessageEvent<Call>) => {
  try {
    await init({ module_or_path: data.module });
    self.postMessage({ result: JSON.parse(call(data.method, JSON.stringify(data.argument))) });
  } catch (error) {
    self.postMessage({ error: `The engine failed on this input (${String(error)}).` });
  }
});
