import { useState } from "preact/hooks";
import type { CheckedFile, Scenario, Tone } from "../engine/types";
import { Card } from "../ui/Card";
import { CopyButton } from "../ui/CopyButton";
import { Figure } from "../ui/Figure";
import { Prose } from "../ui/Prose";
import { SequenceDiagram } from "./SequenceDiagram";
import { useClientPicker } from "./useClientPicker";

const TONES: Record<string, Tone> = {
  once: "good",
  aborted: "info",
  unknown: "neutral",
  lost: "error",
  blocked: "error",
  "fails-to-start": "error",
};

export function Simulation({ result }: { result: CheckedFile }) {
  const [producer, picker] = useClientPicker(result.producers);
  const [chosen, choose] = useState(0);
  const shown = producer?.scenarios[chosen] ?? producer?.scenarios[0];
  if (!producer || !shown) return null;
  return (
    <Card
      title="Simulated failures"
      actions={
        <>
          {picker}
          <CopyButton what="JSON" text={result.simulate_json} />
        </>
      }
    >
      <div class="faults">
        {producer.scenarios.map((scenario, index) => (
          <button key={index} type="button" aria-pressed={scenario === shown} onClick={() => choose(index)}>
            {scenario.fault} <Outcome scenario={scenario} />
          </button>
        ))}
      </div>
      <p>What happens to record A if {shown.description}:</p>
      {shown.events.length > 0 && (
        <Figure draw={(width) => <SequenceDiagram scenario={shown} available={width} />} />
      )}
      <dl class="conclusions">
        {shown.conclusions.map(([label, text], index) => (
          <div key={index}>
            <dt>{label}</dt>
            <dd>
              <Prose text={text.replace("; pass it with --broker-set", "")} />
            </dd>
          </div>
        ))}
      </dl>
    </Card>
  );
}

function Outcome({ scenario: { outcome, can_be_worse } }: { scenario: Scenario }) {
  if (can_be_worse) return <b class="warning">depends on timing</b>;
  return <b class={TONES[outcome] ?? "warning"}>{outcome.replaceAll("-", " ")}</b>;
}
