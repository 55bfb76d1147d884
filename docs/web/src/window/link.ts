// Keeps the form in the URL's fragment, which browsers do not send to the server.

import type { Form } from "../engine/types";

const PREFIX = "#window?";

export function formInUrl(): Form | undefined {
  if (!location.hash.startsWith(PREFIX)) return undefined;
  // As on the command line, `pause` and `restart` name one input.
  const { pause, ...form } = Object.fromEntries(new URLSearchParams(location.hash.slice(PREFIX.length)));
  return pause === undefined ? form : { ...form, restart: pause };
}

export function linkTo(form: Form): string {
  const filled = Object.entries(form).filter(([, text]) => text.trim());
  return new URL(PREFIX + new URLSearchParams(filled).toString(), location.href).href;
}
