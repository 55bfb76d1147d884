/** Lines that are typical of each format. The first match wins. */
const SIGNS: [name: string, sign: RegExp][] = [
  ["Orders.java", /^[ \t]*(import|package) [\w.* ]+;|\bnew Kafka\w+[<(]|\.(put|setProperty)\(/m],
  ["connector.json", /^\s*[{[]\s*["{]/],
  ["compose.yaml", /^(services|apiVersion):/m],
  ["application.yml", /^[ \t]*[\w.-]+:[ \t]*(#.*)?\n+[ \t]+\S/m],
  ["application.properties", /^[ \t]*(%[\w,-]+\.)?(spring|quarkus|mp\.messaging)\./m],
  ["kafka.properties", /^[ \t]*[\w.-]+[ \t]*[=:]/m],
];

const PYTHON =
  /^[ \t]*(from [\w.]+ import |import [\w.]+( as \w+)?[ \t]*$|def \w+\()|\b\w*(Producer|Consumer)\(\s*(\{|\w+=)/m;

/** Whether a text is Python, which only the command reads. Its settings would be misread as properties. */
export const isPython = (text: string) => PYTHON.test(text.replaceAll(/^[ \t]*#.*/gm, ""));

/** The file name of the format that a text resembles, if any. */
export function detectFormat(text: string) {
  if (isPython(text)) return "kafka.properties";
  const withoutComments = text.replaceAll(/^[ \t]*#.*/gm, "");
  return SIGNS.find(([, sign]) => sign.test(withoutComments))?.[0];
}
