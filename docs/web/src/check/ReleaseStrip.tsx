import type { Status, Strip, Tone } from "../engine/types";
import { Card } from "../ui/Card";
import { Prose } from "../ui/Prose";
import { Remarks } from "../ui/Remarks";
import { useClientPicker } from "./useClientPicker";

const TONES: Record<Status, Tone> = {
  idempotent: "good",
  "not-idempotent": "warning",
  starts: "info",
  "fails-to-start": "error",
  unknown: "neutral",
};

interface Props {
  strips: Strip[];
  selected: string;
  onSelect: (release: string) => void;
}

export function ReleaseStrip({ strips, selected, onSelect }: Props) {
  const [strip, picker] = useClientPicker(strips);
  if (!strip) return null;
  const cells = strip.ranges.flatMap(({ releases, status }) =>
    releases.map((release) => ({ release, status })),
  );
  return (
    <Card title="Across releases" actions={picker}>
      <div class="strip" role="radiogroup" aria-label="Releases">
        {cells.map(({ release, status }) => (
          <input
            key={release}
            type="radio"
            name="release"
            class={TONES[status]}
            title={`${release}: ${label(status)}`}
            aria-label={`${release}: ${label(status)}`}
            checked={release === selected}
            onChange={() => onSelect(release)}
          />
        ))}
      </div>
      <p class="strip-ends muted">
        <span>{cells[0]?.release}</span>
        <span>{cells.at(-1)?.release}</span>
      </p>
      <ul class="ranges">
        {groupByReason(strip).map(({ spans, releases, status, reason }) => (
          <li key={releases[0]} aria-current={releases.includes(selected)}>
            <b>
              {spans.map((span) => (
                <div key={span}>{span}</div>
              ))}
            </b>
            <span class={`badge ${TONES[status]}`}>{label(status)}</span>
            <span class="muted">
              <Prose text={reason} />
            </span>
          </li>
        ))}
      </ul>
      <Remarks remarks={strip.caveats.map((caveat) => ["info", caveat])} />
    </Card>
  );
}

const label = (status: Status) => status.replaceAll("-", " ");

function groupByReason({ ranges }: Strip) {
  const groups = new Map<string, Strip["ranges"][number] & { spans: string[] }>();
  for (const { releases, status, reason } of ranges) {
    const group = groups.get(status + reason) ?? { status, reason, releases: [], spans: [] };
    group.releases.push(...releases);
    group.spans.push([...new Set([releases[0], releases.at(-1)])].join(" – "));
    groups.set(status + reason, group);
  }
  return [...groups.values()];
}
