import { useState } from "preact/hooks";

export function CopyButton({ what, text }: { what: string; text: string }) {
  const [feedback, setFeedback] = useState<string>();
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      setFeedback("Copied");
    } catch {
      setFeedback("No clipboard access");
    }
    setTimeout(() => setFeedback(undefined), 1500);
  }
  return (
    <button type="button" aria-live="polite" onClick={copy}>
      {feedback ?? `Copy ${what}`}
    </button>
  );
}
