// The JSON of the Rust module `web`, where the fields are documented.

export interface Methods {
  choices: { argument: null; result: Choices };
  solve: { argument: Form; result: SolvedForm };
  check: { argument: PastedFile; result: CheckedFile };
}

export type Severity = "error" | "warning" | "info";
export type Tone = Severity | "good" | "neutral";
export type Remark = [Severity, string];

export interface Choices {
  version: string;
  libraries: [name: string, releases: string[]][];
  roles: string[];
  applications: [name: string, description: string][];
}

export type Form = Record<string, string>;

export interface SolvedForm {
  fields: Field[];
  errors: Form;
  solution: Solution | null;
}

export interface Field {
  name: string;
  label: string;
  help: string;
  default: string | null;
  value: number | null;
}

export interface Solution {
  view: {
    headlines: { setting: string; verdict: string; tone: Tone }[];
    line: Line;
    statements: [name: string, figure: string, text: string][];
    remarks: Remark[];
    fixes: string[];
    chart: Chart;
    derivation: string[];
    command: string;
  };
  markdown: string;
  json: string;
}

export interface Line {
  length: number;
  floor: number;
  ceiling: number;
  is_empty: boolean;
  break_at: number | null;
  marks: { at: number; value: string; names: string[] }[];
}

export interface Chart {
  curve: StallPoint[];
  current: StallPoint;
  critical: StallPoint | null;
  limit: number;
  limit_label: string;
}

export interface StallPoint {
  interval: number;
  stall: number;
  label: string;
}

export interface PastedFile {
  name: string;
  text: string;
  release: string;
  role: string | null;
  complete: boolean;
}

export interface CheckedFile {
  check_json: string;
  effective_json: string;
  simulate_json: string;
  remarks: Remark[];
  explanations: Record<string, string>;
  guarantees: ClientGuarantees[];
  clients: ClientValues[];
  strips: Strip[];
  producers: { title: string; scenarios: Scenario[] }[];
}

/** The part of `check_json` that the page uses. */
export interface Report {
  files: { role: string; role_because: string }[];
  findings: Finding[];
  not_checked: { because: string }[];
}

export interface Finding {
  rule: string;
  severity: Severity;
  line: number | null;
  column: number | null;
  end_line: number | null;
  end_column: number | null;
  profile?: string;
  message: string;
  help: string | null;
}

export interface ClientGuarantees {
  role: string | null;
  name: string | null;
  line: number | null;
  profiles: string[];
  release: string;
  answers: { guarantee: string; holds: boolean | null; because: string }[];
  not_read: string | null;
}

export interface ClientValues {
  title: string;
  release: string;
  summary: string[];
  settings: { key: string; value: string; origin: string; notable: boolean }[];
}

export type Status = "idempotent" | "not-idempotent" | "starts" | "fails-to-start" | "unknown";

export interface Strip {
  title: string;
  caveats: string[];
  ranges: { releases: string[]; status: Status; reason: string }[];
}

export interface Scenario {
  fault: string;
  description: string;
  outcome: string;
  can_be_worse: boolean;
  actors: string[];
  events: { from: string; to: string | null; text: string; lost: boolean }[];
  conclusions: [label: string, text: string][];
}
