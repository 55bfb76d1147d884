import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

/** Uses the page's colour variables, so it follows the light or dark scheme. */
export const editorTheme = [
  EditorView.theme({
    "&": { height: "100%", fontSize: "13px" },
    "&.cm-focused": { outline: "none" },
    ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.65" },
    ".cm-scroller .cm-content": { caretColor: "var(--text)", padding: "8px 0" },
    ".cm-gutters": { background: "var(--page)", color: "var(--muted)", border: "none" },
    ".cm-tooltip": {
      background: "var(--card)",
      border: "1px solid var(--border)",
      maxWidth: "min(36rem, 90vw)",
    },
  }),
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.comment, color: "var(--muted)" },
      {
        tag: [tags.keyword, tags.atom, tags.propertyName, tags.definition(tags.variableName)],
        color: "var(--info)",
      },
      { tag: [tags.string, tags.number], color: "var(--good)" },
    ]),
  ),
];
