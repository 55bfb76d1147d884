import type { Choices, PastedFile } from "../engine/types";
import { FORMATS } from "./formats";

interface Props {
  choices: Choices;
  file: PastedFile;
  onChange: (change: Partial<PastedFile>) => void;
}

export function FileOptions({ choices, file, onChange }: Props) {
  return (
    <div class="options">
      <label>
        Format
        <select value={file.name} onChange={(event) => onChange({ name: event.currentTarget.value })}>
          {FORMATS.map(({ name, label }) => (
            <option key={name} value={name}>
              {label}
            </option>
          ))}
        </select>
      </label>
      <label>
        Release
        <select value={file.release} onChange={(event) => onChange({ release: event.currentTarget.value })}>
          {choices.libraries.map(([library, releases]) => (
            <optgroup key={library} label={library}>
              {releases.map((release) => (
                <option key={release}>{release}</option>
              ))}
            </optgroup>
          ))}
        </select>
      </label>
      <label>
        Role
        <select
          value={file.role ?? ""}
          onChange={(event) => onChange({ role: event.currentTarget.value || null })}
        >
          <option value="">detect</option>
          {choices.roles.map((role) => (
            <option key={role}>{role}</option>
          ))}
        </select>
      </label>
      <label class="checkbox">
        <input
          type="checkbox"
          checked={file.complete}
          onChange={(event) => onChange({ complete: event.currentTarget.checked })}
        />
        Complete configuration: report missing settings
      </label>
    </div>
  );
}
