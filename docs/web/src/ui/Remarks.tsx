import type { Remark } from "../engine/types";
import { Prose } from "./Prose";

export function Remarks({ remarks }: { remarks: Remark[] }) {
  return (
    <ul class="remarks">
      {remarks.map(([severity, text]) => (
        <li key={text} class={severity}>
          <b>{severity === "info" ? "note" : severity}</b> <Prose text={text} />
        </li>
      ))}
    </ul>
  );
}
