import { useState } from "preact/hooks";
import type { CheckedFile } from "../engine/types";
import { Card } from "../ui/Card";
import { CopyButton } from "../ui/CopyButton";
import { Prose } from "../ui/Prose";
import { useClientPicker } from "./useClientPicker";

export function EffectiveValues({ result }: { result: CheckedFile }) {
  const [client, picker] = useClientPicker(result.clients);
  const [showAll, setShowAll] = useState(false);
  if (!client) return null;
  return (
    <Card
      title="Effective values"
      actions={
        <>
          {picker}
          <CopyButton what="JSON" text={result.effective_json} />
        </>
      }
    >
      <p class="muted">
        {client.title} on {client.release}. <Prose text={client.summary.join(" ")} />
      </p>
      <table>
        <thead>
          <tr>
            <th>Setting</th>
            <th>Value</th>
            <th>Origin</th>
          </tr>
        </thead>
        <tbody>
          {client.settings
            .filter((setting) => showAll || setting.notable)
            .map(({ key, value, origin }) => (
              <tr key={key}>
                <td>
                  <code>{breakAtDots(key)}</code>
                </td>
                <td>
                  <code>{breakAtDots(value)}</code>
                </td>
                <td class="muted">{origin}</td>
              </tr>
            ))}
        </tbody>
      </table>
      <label class="checkbox">
        <input type="checkbox" checked={showAll} onChange={() => setShowAll(!showAll)} />
        Show all {client.settings.length} settings
      </label>
    </Card>
  );
}

const breakAtDots = (name: string) =>
  name.split(/(?=\.)/).flatMap((part, index) => [<wbr key={index} />, part]);
