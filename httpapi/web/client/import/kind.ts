import { text } from "../text";

/** The name of a kind of records, such as "messages". The server gives it in English. */
export function kindName(kind: string) {
  const names: Partial<Record<string, string>> = text.imports.kinds;
  return names[kind] ?? kind.charAt(0).toUpperCase() + kind.slice(1);
}

/** The server counts these parts of an export only to report that it can't read them. */
const unreadKinds = [
  "warnings",
  "features",
  "fields",
  "lines of the export",
  "exported files",
  "tables",
  "rows of unknown tables",
  "values of unknown columns",
];

export const isContent = ({ kind }: { kind: string }) => !unreadKinds.includes(kind);
