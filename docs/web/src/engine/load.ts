import { XzReadableStream } from "xz-decompress";
import url from "../../wasm/ackward_bg.wasm.xz?url";

/** Downloads, decompresses and compiles the library, all in one stream. */
export async function loadModule(): Promise<WebAssembly.Module> {
  const { ok, status, body } = await fetch(url);
  if (!ok || !body) throw new Error(`HTTP status ${status}`);
  const headers = { "Content-Type": "application/wasm" };
  return WebAssembly.compileStreaming(new Response(new XzReadableStream(body), { headers }));
}
