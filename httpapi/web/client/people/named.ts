import { fold } from "../state/match";

/** Whether one of the names contains a text. "andre" finds "André". */
export const isNamed = (names: readonly (string | null)[], part: string) =>
  names.some((name) => fold(name ?? "").includes(fold(part.trim())));
