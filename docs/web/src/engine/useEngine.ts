import { useEffect, useState } from "preact/hooks";
import { Runner } from "./runner";
import type { Methods } from "./types";
import type { Reply } from "./worker";

// A slow check must not delay the solver.
const solver = new Runner();
const runners = { choices: solver, solve: solver, check: new Runner() };

/** The latest reply of a method. While `pending`, it belongs to an earlier argument. */
export function useEngine<M extends keyof Methods>(
  method: M,
  argument: Methods[M]["argument"],
  debounceMs = 0,
) {
  type Result = Methods[M]["result"];
  const [reply, setReply] = useState<Reply<Result> & { argument?: unknown }>({});
  useEffect(() => {
    const outdated = new AbortController();
    setTimeout(async () => {
      const next = await runners[method].call<Result>(method, argument, outdated.signal);
      if (!outdated.signal.aborted) setReply({ ...next, argument });
    }, debounceMs);
    return () => outdated.abort();
  }, [method, argument, debounceMs]);
  return { result: reply.result, error: reply.error, pending: reply.argument !== argument };
}
