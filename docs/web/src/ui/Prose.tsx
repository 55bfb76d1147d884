/** A text of the engine, with its backquoted parts as code. */
export function Prose({ text }: { text: string | null | undefined }) {
  return text?.split(/`([^`]+)`/).map((part, index) => (index % 2 ? <code key={index}>{part}</code> : part));
}
