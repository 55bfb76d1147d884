/** Replaces the command's flags in a text with the names of their fields. */
export const withoutFlags = (text: string) =>
  text.replaceAll(
    /(?<![\w`-])--([a-z][a-z-]*)/g,
    (_, flag: string) => `“${flag === "for" ? "Application" : flag.replaceAll("-", " ")}”`,
  );
