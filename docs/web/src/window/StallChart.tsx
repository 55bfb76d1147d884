import { scaleLinear } from "d3-scale";
import type { Chart } from "../engine/types";
import { keepInside, textWidth } from "../ui/Figure";

const [TOP, BOTTOM, HEIGHT] = [24, 196, 236];

const tickLabel = (millis: number) => `${(millis / 1000).toLocaleString("en")} s`;

export function StallChart({ chart, width }: { chart: Chart; width: number }) {
  const { curve, current, critical, limit } = chart;
  const stalls = [limit, ...curve.map((point) => point.stall)];
  const y = scaleLinear([Math.min(...stalls), Math.max(...stalls)], [BOTTOM, TOP]).nice(4);
  const left = Math.max(...y.ticks(4).map(tickLabel).map(textWidth)) + 8;
  const right = width - 16;
  const x = scaleLinear([0, curve.at(-1)?.interval ?? 0], [left, right]);
  const criticalLabel = critical ? `critical interval ${critical.label}` : "no commit interval fits";
  const boundary = x(critical?.interval ?? 0);
  return (
    <svg
      viewBox={`0 0 ${width} ${HEIGHT}`}
      role="img"
      aria-label={`Chart: current interval ${current.label}, ${criticalLabel}, ${chart.limit_label}`}
    >
      <rect class="area good" x={left} y={TOP} width={boundary - left} height={BOTTOM - TOP} />
      {y.ticks(4).map((tick) => (
        <g key={tick} transform={`translate(0 ${y(tick)})`}>
          <line class="grid" x1={left} x2={right} />
          <text class="end" x={left - 8} y={4}>
            {tickLabel(tick)}
          </text>
        </g>
      ))}
      {x.ticks(width / 110).map((tick) => (
        <text key={tick} x={x(tick)} y={BOTTOM + 18}>
          {tickLabel(tick)}
        </text>
      ))}
      <text x={(left + right) / 2} y={HEIGHT - 3}>
        commit interval
      </text>
      <polyline
        class="curve info"
        points={curve.map((point) => `${x(point.interval)},${y(point.stall)}`).join(" ")}
      />
      {critical && (
        <g>
          <line class="dashed" x1={boundary} x2={boundary} y1={TOP - 6} y2={BOTTOM} />
          <circle class="error" cx={boundary} cy={y(critical.stall)} r={5} />
          <text class="strong" x={keepInside(boundary, textWidth(criticalLabel), width)} y={12}>
            {criticalLabel}
          </text>
        </g>
      )}
      <g class="error" transform={`translate(0 ${y(limit)})`}>
        <line class="dashed" x1={left} x2={right} />
        <text class="start" x={left + 6} y={-7}>
          {chart.limit_label}
        </text>
      </g>
      <g class="info" transform={`translate(${x(current.interval)} ${y(current.stall)})`}>
        <circle r={6} />
        <text class="strong start" x={8} y={y(current.stall) < BOTTOM - 20 ? 18 : -14}>
          current {current.label}
        </text>
      </g>
    </svg>
  );
}
