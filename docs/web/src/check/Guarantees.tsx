import type { ClientGuarantees, Report } from "../engine/types";
import { Card } from "../ui/Card";
import { Prose } from "../ui/Prose";
import { Remarks } from "../ui/Remarks";

export function Guarantees({ clients, report }: { clients: ClientGuarantees[]; report: Report }) {
  const gaps = [...new Set(report.not_checked.map((gap) => gap.because))];
  if (clients.length + gaps.length === 0) return null;
  return (
    <Card title="Guarantees">
      {clients.map((client, index) => (
        <Client key={index} client={client} />
      ))}
      <Remarks remarks={gaps.map((gap) => ["info", `Not checked: ${gap}`])} />
    </Card>
  );
}

function Client({ client }: { client: ClientGuarantees }) {
  const { role, name, line, profiles, release, answers, not_read } = client;
  const profile = profiles.some((one) => one !== "default") && `profile ${profiles.join(", ")}`;
  const identity = [name, line && `line ${line}`, profile, release].filter(Boolean);
  return (
    <div class="guarantees">
      <h3>
        {role ?? "client"} <span class="muted">{identity.join(", ")}</span>
      </h3>
      {not_read ? (
        <p>Its guarantees are unknown: {not_read}.</p>
      ) : (
        <ul class="ranges">
          {answers.map(({ guarantee, holds, because }) => (
            <li key={guarantee}>
              <b>{guarantee}</b> <Answer holds={holds} />{" "}
              <span class="muted">
                <Prose text={because} />
              </span>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

function Answer({ holds }: { holds: boolean | null }) {
  if (holds === null) return <span class="badge neutral">unknown</span>;
  return holds ? <span class="badge good">yes</span> : <span class="badge warning">no</span>;
}
