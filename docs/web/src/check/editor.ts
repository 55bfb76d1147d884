import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import { Compartment, type Extension, type Transaction } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import type { Finding } from "../engine/types";
import { editorTheme } from "./editorTheme";

/** Whether a paste or a drop leaves nothing but blanks of the earlier text. */
function pastesWholeText(change: Transaction) {
  if (!change.isUserEvent("input.paste") && !change.isUserEvent("input.drop")) return false;
  let kept = "";
  change.changes.iterGaps((from, _, length) => (kept += change.startState.sliceDoc(from, from + length)));
  return kept.trim() === "";
}

/** CodeMirror with findings. Tab is not bound, so the keyboard can leave it. */
export class Editor {
  readonly #language = new Compartment();
  readonly #view: EditorView;

  constructor(host: HTMLElement, doc: string, onChange: (text: string, isPastedWhole: boolean) => void) {
    // In a shadow root, CodeMirror adds its styles without inline <style> elements, which the CSP forbids.
    const root = host.attachShadow({ mode: "open" });
    const extensions = [
      lineNumbers(),
      lintGutter(),
      highlightSpecialChars(),
      history(),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      editorTheme,
      this.#language.of([]),
      EditorView.contentAttributes.of({ "aria-label": "Configuration or code", tabindex: "0" }),
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged) onChange(state.doc.toString(), transactions.some(pastesWholeText));
      }),
    ];
    this.#view = new EditorView({ doc, extensions, root, parent: root });
  }

  setText(insert: string) {
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert } });
  }

  setLanguage(language: Extension) {
    this.#view.dispatch({ effects: this.#language.reconfigure(language) });
  }

  underline(findings: Finding[]) {
    const diagnostics = findings
      .filter((finding) => finding.line !== null)
      .map((finding) => ({
        ...this.#range(finding),
        severity: finding.severity,
        message: finding.message,
        source: finding.rule,
      }));
    this.#view.dispatch(setDiagnostics(this.#view.state, diagnostics));
  }

  select(finding: Finding) {
    const { from, to } = this.#range(finding);
    this.#view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
    this.#view.focus();
  }

  #range({ line, column, end_line, end_column }: Finding) {
    return { from: this.#offset(line ?? 1, column ?? 1), to: this.#offset(end_line ?? 1, end_column ?? 1) };
  }

  /** Findings count code points, and CodeMirror counts UTF-16 units. */
  #offset(line: number, column: number) {
    const { doc } = this.#view.state;
    const { from, text } = doc.line(Math.min(line, doc.lines));
    return (
      from +
      Array.from(text.slice(0, 2 * column))
        .slice(0, column - 1)
        .join("").length
    );
  }
}
