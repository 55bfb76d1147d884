import { scaleLinear } from "d3-scale";
import type { Line } from "../engine/types";
import { keepInside, textWidth } from "../ui/Figure";

const LINE_HEIGHT = 15;

export function NumberLine({ line, width }: { line: Line; width: number }) {
  const x = scaleLinear([0, line.length], [8, width - 8]);
  const labels = placeLabels(line, x, width);
  const top = Math.min(...labels.map((label) => label.top));
  const height = Math.max(16, ...labels.map((label) => label.bottom)) - top;
  const scaledEnd = x(line.break_at ?? line.length);
  const description = line.marks.map((mark) => `${mark.names.join(" and ")} ${mark.value}`).join(", ");
  return (
    <svg
      class="number-line"
      viewBox={`0 ${top} ${width} ${height}`}
      role="img"
      aria-label={`Number line: ${description}`}
    >
      <line x1={x(0)} x2={scaledEnd} />
      <line class="dashed" x1={scaledEnd} x2={x(line.length)} />
      <line
        class={`range ${line.is_empty ? "error dashed" : "good"}`}
        x1={x(line.floor)}
        x2={x(line.ceiling)}
      />
      {labels.map((label) => (
        <line
          key={label.value}
          x1={label.x}
          x2={label.x}
          y1={label.top < 0 ? 8 : -8}
          y2={label.top < 0 ? label.bottom : label.top}
        />
      ))}
      {labels.map((label) => (
        <g key={label.value} data-mark={label.names[0]}>
          <circle cx={label.x} r={6} />
          {[label.value, ...label.names].map((text, row) => (
            <text
              key={text}
              class={row ? undefined : "strong"}
              x={label.centre}
              y={label.top + (row + 1) * LINE_HEIGHT}
            >
              {text}
            </text>
          ))}
        </g>
      ))}
    </svg>
  );
}

/** Puts each label above or below the line, on the side where it can be closer without covering another. */
function placeLabels(line: Line, x: (position: number) => number, width: number) {
  const boxes: { left: number; right: number; top: number; bottom: number }[] = [];
  return line.marks.map((mark) => {
    const size = Math.max(...[mark.value, ...mark.names].map(textWidth)) + 6;
    const height = (mark.names.length + 1) * LINE_HEIGHT + 6;
    const centre = keepInside(x(mark.at), size, width);
    const [left, right] = [centre - size / 2, centre + size / 2];
    const obstacles = boxes.filter((box) => box.left < right && left < box.right);
    const above = Math.min(-14, ...obstacles.map((box) => box.top));
    const below = Math.max(14, ...obstacles.map((box) => box.bottom));
    const top = -above <= below ? above - height : below;
    const box = { left, right, top, bottom: top + height };
    boxes.push(box);
    return { ...mark, ...box, centre, x: x(mark.at) };
  });
}
