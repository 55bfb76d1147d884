import type { Remark } from "../engine/types";

export function Remarks({ remarks }: { remarks: Remark[] }) {
  return (
    <ul class="remarks">
      {remarks.map(([severity, text]) => (
        <li key={text} class={severity}>
          <b>{severity === "info" ? "note" : severity}</b> {text}
        </li>
      ))}
    </ul>
  );
}
