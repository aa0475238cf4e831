import { parse } from "./route";

/** Finds the invite in what a user has pasted: a link, with or without text around it, or the bare code. */
export function inviteIn(pasted: string): { code: string; host?: string } | undefined {
  const entered = pasted.trim();
  if (/^[\w-]+$/.test(entered)) return { code: entered };
  const [, host, path = ""] = /([^\s/<(]*)(?:\/#)?(\/join\/[\w%-]+)/.exec(entered) ?? [];
  const named = parse(path);
  return named.at === "join" ? { code: named.code, host: host || undefined } : undefined;
}
