// Keeps the form in the URL's fragment, which browsers do not send to the server.

import type { Form } from "../engine/types";

const PREFIX = "#window?";

export function formInUrl(): Form | undefined {
  if (!location.hash.startsWith(PREFIX)) return undefined;
  return Object.fromEntries(new URLSearchParams(location.hash.slice(PREFIX.length)));
}

export function linkTo(form: Form): string {
  const filled = Object.entries(form).filter(([, text]) => text.trim());
  return new URL(PREFIX + new URLSearchParams(filled).toString(), location.href).href;
}
