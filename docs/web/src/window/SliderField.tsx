import { bisectCenter, range } from "d3-array";
import type { Field } from "../engine/types";
import { Prose } from "../ui/Prose";
import { withoutFlags } from "./withoutFlags";

/** Slider stops, and how many of the engine's units make one of theirs. */
const SECONDS = {
  stops: [
    0.1,
    0.2,
    0.5,
    ...range(1, 20),
    ...range(20, 60, 5),
    ...range(60, 180, 10),
    ...range(180, 900, 30),
    ...range(900, 3601, 300),
  ],
  suffix: "s",
  unit: 1e3,
};
const FACTOR = { stops: range(10, 51).map((tenths) => tenths / 10), suffix: "", unit: 1e9 };

interface Props {
  field: Field;
  text: string;
  error: string | undefined;
  /** Whether `field` is older than `text`. */
  pending: boolean;
  onChange: (text: string) => void;
}

export function SliderField({ field, text, error, pending, onChange }: Props) {
  const { name, label } = field;
  const { stops, suffix, unit } = name === "headroom" ? FACTOR : SECONDS;
  const placeholder = field.default ?? "none";
  return (
    <div class="field">
      <label for={name}>{label}</label>
      <input
        id={name}
        type="text"
        value={text}
        placeholder={placeholder}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        aria-invalid={Boolean(error)}
        aria-describedby={`${name}-message ${name}-help`}
        onInput={(event) => onChange(event.currentTarget.value)}
      />
      <input
        type="range"
        class={text ? undefined : "unset"}
        max={stops.length - 1}
        value={pending ? undefined : bisectCenter(stops, (field.value ?? 0) / unit)}
        aria-label={label}
        aria-valuetext={text || placeholder}
        onInput={(event) => onChange(`${stops[event.currentTarget.valueAsNumber]}${suffix}`)}
      />
      <p id={`${name}-message`} class="message error" aria-live="polite">
        <Prose text={withoutFlags(error ?? "")} />
      </p>
      <p id={`${name}-help`} class="muted">
        {field.help}
      </p>
    </div>
  );
}
