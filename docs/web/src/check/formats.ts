// The formats on offer. The engine chooses its reader by the file name.

import { StreamLanguage, type StreamParser } from "@codemirror/language";
import { java } from "@codemirror/legacy-modes/mode/clike";
import { json } from "@codemirror/legacy-modes/mode/javascript";
import { properties } from "@codemirror/legacy-modes/mode/properties";
import { yaml } from "@codemirror/legacy-modes/mode/yaml";

const examples = import.meta.glob<string>("./examples/*", { query: "?raw", import: "default", eager: true });

function format(name: string, label: string, mode: StreamParser<unknown>) {
  return {
    name,
    label,
    language: StreamLanguage.define(mode),
    example: examples[`./examples/${name}`] ?? "",
  };
}

export const FORMATS = [
  format("kafka.properties", "Kafka properties", properties),
  format("Orders.java", "Java", java),
  format("application.yml", "application.yml", yaml),
  format("application.properties", "application.properties", properties),
  format("compose.yaml", "Compose, Kubernetes", yaml),
  format("connector.json", "Connector JSON", json),
] as const;

export const formatOf = (name: string) => FORMATS.find((known) => known.name === name) ?? FORMATS[0];
