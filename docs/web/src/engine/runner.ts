// Calls the library in a worker, and replaces the worker if it fails or is too slow.

import { loadModule } from "./load";
import type { Call, Reply } from "./worker";
// An inline worker inherits the page's Content-Security-Policy and restarts without a request.
import EngineWorker from "./worker?worker&inline";

const TIME_LIMIT_MS = 20_000;
/** How long an outdated call may delay the next one. */
const GRACE_MS = 500;

const compiled = loadModule();

/** Runs one call at a time. */
export class Runner {
  #worker: Worker | undefined;
  #previous: Promise<unknown> = Promise.resolve();

  /** Never rejects. Once `signal` is aborted, the call may be skipped or cut short. */
  call<Result>(method: string, argument: unknown, signal: AbortSignal): Promise<Reply<Result>> {
    const reply = this.#previous
      .then(() => compiled)
      .then((module) => (signal.aborted ? {} : this.#run<Result>({ module, method, argument }, signal)))
      .catch((error: unknown) => ({
        error: `The engine could not be loaded (${String(error)}). Reload the page.`,
      }));
    this.#previous = reply;
    return reply;
  }

  async #run<Result>(call: Call, signal: AbortSignal): Promise<Reply<Result>> {
    const worker = (this.#worker ??= new EngineWorker());
    const reply = await new Promise<Reply<Result>>((resolve) => {
      const giveUp = () =>
        resolve({ error: `Stopped after ${TIME_LIMIT_MS / 1000} s. Use a shorter file, or the command.` });
      setTimeout(giveUp, TIME_LIMIT_MS);
      signal.onabort = () => setTimeout(giveUp, GRACE_MS);
      worker.onmessage = ({ data }: MessageEvent<Reply<Result>>) => resolve(data);
      worker.onerror = () => resolve({ error: "The engine could not start." });
      worker.postMessage(call);
    });
    if (reply.error) {
      worker.terminate();
      this.#worker = undefined;
    }
    return reply;
  }
}
