import type { CheckedFile, Finding, Report } from "../engine/types";
import { Card } from "../ui/Card";
import { CopyButton } from "../ui/CopyButton";
import { Prose } from "../ui/Prose";

/** More would make the page slow. */
export const MAX_FINDINGS = 200;

interface Props {
  report: Report;
  result: CheckedFile;
  onSelect: (finding: Finding) => void;
}

export function Findings({ report, result, onSelect }: Props) {
  return (
    <Card title="Findings" actions={<CopyButton what="JSON" text={result.check_json} />}>
      <p class="muted" role="status">
        <Prose text={summary(report)} />
      </p>
      <ul class="findings">
        {report.findings.slice(0, MAX_FINDINGS).map((finding, index) => (
          <li key={index} class={finding.severity}>
            <p>
              <span class="badge">{finding.severity}</span>{" "}
              {finding.line !== null && (
                <button type="button" class="link" onClick={() => onSelect(finding)}>
                  line {finding.line}
                </button>
              )}{" "}
              {finding.profile && <span class="muted">profile {finding.profile}</span>}
            </p>
            <h3>
              <Prose text={finding.message} />
            </h3>
            <p>
              <Prose text={finding.help} />
            </p>
            <details class="muted">
              <summary>
                <code>{finding.rule}</code>
              </summary>
              <Prose text={result.explanations[finding.rule]} />
            </details>
          </li>
        ))}
      </ul>
    </Card>
  );
}

function summary({ files: [file], findings: { length } }: Report) {
  if (!file) return "Nothing was checked. Make sure that the format and the role match the text.";
  const count = length === 1 ? "1 finding" : `${length || "No"} findings`;
  const shown = length > MAX_FINDINGS ? `; the first ${MAX_FINDINGS} are shown` : "";
  return `${count}${shown}. Role: ${file.role} (${file.role_because}).`;
}
