import { useState } from "preact/hooks";
import { Failure } from "../sdk/failure";
import type { Operations } from "../sdk/types";
import { loader } from "../state/loader";
import { command } from "../wire/connection";

// How every form of settings saves. A request has what the user has changed, and as `base` what those values were, so
// that the server keeps the changes of others and refuses a conflict.

export type Name = keyof Operations;
/** The fields of a request that say what it changes, and those that are never read, such as passwords. */
export type Target<N extends Name> = Partial<Operations[N]["in"]>;
type Fields = Record<string, unknown>;

/** These require fields even if they are unchanged. The server skips such a field, since it equals its base. */
const sentWhole: readonly Name[] = [
  "alias.rename",
  "application.configure",
  "category.rename",
  "email.saveSettings",
  "emoji.rename",
  "guard.choose",
  "instance.setTerms",
  "nickname.set",
  "nickname.setOwn",
  "role.reorder",
  "sso.saveProvider",
  "storage.quota",
  "trash.configure",
];

/** The server omits what is empty, false or 0. */
const comparable = (value: unknown) => JSON.stringify((Array.isArray(value) && value.length === 0 ? 0 : value) || 0);

export const isSame = (a: unknown, b: unknown) => comparable(a) === comparable(b);

/**
 * Saves the difference between `before` and `after`. `conflicts` collects the values of others that the user has heard
 * about, so that saving again replaces them.
 */
export async function saveEdit<N extends Name>(
  name: N,
  target: Target<N>,
  before: object,
  after: object,
  conflicts = new Map<string, unknown>(),
): Promise<Operations[N]["out"]> {
  const fields: Fields = {};
  const base: Fields = {};
  for (const [key, value] of Object.entries(after)) {
    const old = (before as Fields)[key];
    const isChanged = !isSame(old, value);
    if (!isChanged && !sentWhole.includes(name)) continue;
    fields[key] = value ?? null;
    base[key] = (isChanged && conflicts.has(key) ? conflicts.get(key) : old) ?? null;
  }
  const request = name === "automod.update" ? { rule: fields, base: { rule: base } } : { ...fields, base };
  try {
    const reply = await command(name, { ...target, ...request } as Operations[N]["in"]);
    conflicts.clear();
    return reply;
  } catch (reason) {
    if (reason instanceof Failure && reason.errorCode === "EDIT_CONFLICT") {
      for (const [key, value] of Object.entries(reason.details.current ?? {})) conflicts.set(key, value);
      // No event keeps these current, and a user who resets the form wants to see what is stored.
      for (const loadable of loader.loadables) if (loadable.subject === "settings") loadable.invalidate();
    }
    throw reason;
  }
}

/** Returns the function that saves a dialog which keeps its own values. `saved` counts as it is when the dialog opens. */
export function useEdit(saved: object) {
  const [[before, conflicts]] = useState(() => [saved, new Map<string, unknown>()] as const);
  return <N extends Name>(name: N, target: Target<N>, after: object) =>
    saveEdit(name, target, before, after, conflicts);
}
