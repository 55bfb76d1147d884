import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Choices, PastedFile, Report } from "../engine/types";
import { useEngine } from "../engine/useEngine";
import { Card } from "../ui/Card";
import { Remarks } from "../ui/Remarks";
import { detectFormat, isPython } from "./detectFormat";
import { Editor } from "./editor";
import { EffectiveValues } from "./EffectiveValues";
import { FileOptions } from "./FileOptions";
import { Findings, MAX_FINDINGS } from "./Findings";
import { formatOf, FORMATS } from "./formats";
import { Guarantees } from "./Guarantees";
import { ReleaseStrip } from "./ReleaseStrip";
import { Simulation } from "./Simulation";

const EXAMPLE: Omit<PastedFile, "release"> = {
  name: FORMATS[0].name,
  text: FORMATS[0].example,
  role: null,
  complete: false,
};

export function CheckTab({ choices, active }: { choices: Choices; active: boolean }) {
  const newest = choices.libraries[0]?.[1][0] ?? "";
  const [file, setFile] = useState<PastedFile>({ ...EXAMPLE, release: newest });
  const checked = useEngine("check", file, 150);
  const isUnread = file.name.endsWith(".properties") && isPython(file.text);
  const result = isUnread ? undefined : checked.result;
  const error = isUnread ? "this page does not read Python; run `ackward` on that file" : checked.error;
  const { pending } = checked;
  const report = useMemo(() => result && (JSON.parse(result.check_json) as Report), [result]);
  const host = useRef<HTMLDivElement>(null);
  const editorRef = useRef<Editor>(null);

  useEffect(() => {
    if (host.current)
      editorRef.current = new Editor(host.current, EXAMPLE.text, (text, isPastedWhole) => {
        const detected = isPastedWhole ? detectFormat(text) : undefined;
        setFile((old) => ({ ...old, text, name: detected ?? old.name }));
      });
  }, []);
  useEffect(() => editorRef.current?.setLanguage(formatOf(file.name).language), [file.name]);
  useEffect(() => editorRef.current?.underline(report?.findings.slice(0, MAX_FINDINGS) ?? []), [report]);

  function update(change: Partial<PastedFile>) {
    const hasOwnText = file.text.trim() !== "" && file.text !== formatOf(file.name).example;
    if (change.name && !hasOwnText) editorRef.current?.setText(formatOf(change.name).example);
    setFile((old) => ({ ...old, ...change }));
  }

  return (
    <div class="tab check-tab" hidden={!active}>
      <p class="intro">
        Paste a configuration or Java code to see what each client release does with it. The text is never
        stored or put in the URL.
      </p>
      <Card title="Configuration">
        <FileOptions choices={choices} file={file} onChange={update} />
        <div class="editor" ref={host} />
        <div role="status">
          <Remarks remarks={error ? [["error", error]] : (result?.remarks ?? [])} />
        </div>
      </Card>
      <div class="results" aria-busy={pending}>
        {result && report ? (
          <>
            <ReleaseStrip
              strips={result.strips}
              selected={file.release}
              onSelect={(release) => update({ release })}
            />
            <Findings
              report={report}
              result={result}
              onSelect={(finding) => editorRef.current?.select(finding)}
            />
            <Guarantees clients={result.guarantees} report={report} />
            <Simulation result={result} />
            <EffectiveValues result={result} />
          </>
        ) : (
          <p class="placeholder">{pending ? "Checking…" : "No results."}</p>
        )}
      </div>
    </div>
  );
}
