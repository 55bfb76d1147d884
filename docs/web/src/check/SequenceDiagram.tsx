import { scalePoint } from "d3-scale";
import type { Scenario } from "../engine/types";
import { keepInside, textWidth } from "../ui/Figure";

const [ROW, ACTOR_WIDTH] = [34, 104];

export function SequenceDiagram({
  scenario: { actors, events },
  available,
}: {
  scenario: Scenario;
  available: number;
}) {
  const width = Math.max(
    available,
    actors.length * (ACTOR_WIDTH + 8),
    ...events.map((event) => textWidth(event.text)),
  );
  const height = (events.length + 1.5) * ROW;
  const lifelines = scalePoint(actors, [0, width]).padding(0.5);
  const x = (actor: string) => lifelines(actor) ?? 0;
  const steps = events.map(
    ({ from, to, text, lost }) => `${from}${to ? ` to ${to}` : ""}: ${text}${lost ? " (lost)" : ""}`,
  );
  return (
    <div class="scroll" tabindex={0} role="img" aria-label={`Sequence diagram. ${steps.join(". ")}`}>
      <svg width={width} height={height}>
        {actors.map((actor) => (
          <g key={actor} transform={`translate(${x(actor)} 1)`}>
            <line class="grid" y2={height} />
            <rect class="box" x={-ACTOR_WIDTH / 2} width={ACTOR_WIDTH} height={26} rx={6} />
            <text class="strong" y={17}>
              {actor}
            </text>
          </g>
        ))}
        {events.map(({ from, to, text, lost }, row) => {
          const size = textWidth(text) + 12;
          const centre = keepInside((x(from) + x(to ?? from)) / 2, size, width);
          return (
            <g key={row} class={lost ? "error" : "event"} transform={`translate(0 ${(row + 1.8) * ROW})`}>
              {to ? (
                <Arrow from={x(from)} to={x(to)} lost={lost} />
              ) : (
                <rect class="box" x={centre - size / 2} y={-22} width={size} height={22} rx={11} />
              )}
              <text x={centre} y={-7}>
                {text}
                {lost && " (lost)"}
              </text>
            </g>
          );
        })}
      </svg>
    </div>
  );
}

function Arrow({ from, to, lost }: { from: number; to: number; lost: boolean }) {
  const back = from < to ? -8 : 8;
  const tip = lost ? to + 2 * back : to;
  const head = lost ? `M${tip - 4} -4l8 8m0 -8l-8 8` : `M${tip + back} -4L${tip} 0l${back} 4`;
  return (
    <>
      <line class={lost ? "dashed" : undefined} x1={from} x2={tip} />
      <path d={head} />
    </>
  );
}
