import type { Override, OverrideState } from "./override-draft";
import {
  countChanges,
  emptyOverride,
  isDenied,
  stateOf,
  targetOf,
  withChanges,
  withoutEmpty,
  withState,
} from "./override-draft";

// Who sees a channel. Users know one kind of private channel, which the server stores in two forms: with `isPrivate` and
// a list of members, or with overrides that deny it to everyone. In both, an override that allows it lets a role or a
// member in. A hidden channel keeps its form, and a category has only the second.

export interface AccessDraft {
  overrides: readonly Override[];
  isPrivate: boolean;
  /** The members to take off the list of a private channel. */
  unlisted: readonly string[];
}

const view = "READ_CHANNEL";

/** The overrides with one target's state for seeing the channel. */
export function withViewer(overrides: readonly Override[], target: Override, state: OverrideState): Override[] {
  const isTarget = (other: Override) => targetOf(other) === targetOf(target);
  const all = overrides.some(isTarget) ? overrides : [...overrides, target];
  return all.map((one) => (isTarget(one) ? withState(one, view, state) : one));
}

/** The overrides without what they say about seeing the channel. */
export const withoutAudience = (overrides: readonly Override[]) =>
  withoutEmpty(overrides.map((one) => withState(one, view, "inherit")));

/** Only that part of the overrides. */
export const audienceOf = (overrides: readonly Override[]) =>
  withoutEmpty(overrides.map((one) => withState({ ...one, allow: [], deny: [] }, view, stateOf(one, view))));

/** The overrides with the audience of others. */
export const withAudience = (overrides: readonly Override[], audience: readonly Override[]) =>
  audience.reduce((all, one) => withViewer(all, one, stateOf(one, view)), withoutAudience(overrides));

/** Whether the form shows "These roles and members". Ending `isPrivate` is a step of its own, whatever is below it. */
export const isLimited = (draft: AccessDraft, saved: AccessDraft | undefined, memberRoleId: string) =>
  draft.isPrivate || (!saved?.isPrivate && isDenied(draft.overrides, view, "nobody", [memberRoleId]));

/** The draft as a private channel, in which denials count only for single members. */
export function asPrivate(draft: AccessDraft): AccessDraft {
  const counts = (one: Override) => one.userId || (one.roleId && stateOf(one, view) === "allow");
  return { ...draft, isPrivate: true, overrides: withAudience(draft.overrides, draft.overrides.filter(counts)) };
}

interface Switch {
  limits: boolean;
  /** Undefined for a new channel. */
  saved?: AccessDraft;
  memberRoleId: string;
  /** Who sees it at first. */
  viewers: Override[];
  mayBePrivate: boolean;
}

/** The draft after a choice between "Everyone" and "These roles and members". Neither lifts a member's own denial. */
export function switched(
  draft: AccessDraft,
  { limits, saved, memberRoleId, viewers, mayBePrivate }: Switch,
): AccessDraft {
  const having = (audience: readonly Override[], isPrivate = false) => ({
    overrides: withoutEmpty(withAudience(draft.overrides, audienceOf(audience))),
    isPrivate,
    unlisted: [],
  });
  if (saved && (saved.isPrivate || limits === isLimited(saved, saved, memberRoleId)))
    return having(saved.overrides, saved.isPrivate && limits);
  const denials = draft.overrides.filter((one) => one.userId && stateOf(one, view) === "deny");
  if (!limits) return having(denials);
  const audience = [...denials, ...viewers.map((viewer) => withState(viewer, view, "allow"))];
  return mayBePrivate
    ? having(audience, true)
    : having([withState(emptyOverride("EVERYONE"), view, "deny"), ...audience]);
}

/** The fields of `override.set` that change who sees a channel. They name only what the user has changed. */
export function viewRequestFor(saved: AccessDraft, draft: AccessDraft) {
  const isSwitched = draft.isPrivate !== saved.isPrivate;
  const differs = countChanges(audienceOf(saved.overrides), audienceOf(draft.overrides)) > 0;
  return {
    expectedIsPrivate: saved.isPrivate,
    isPrivate: isSwitched ? draft.isPrivate : undefined,
    includesView: isSwitched ? draft.isPrivate : differs,
    ...(draft.unlisted.length > 0 && { unlistedIds: [...draft.unlisted] }),
  };
}

/** What a user has changed from `before` to `draft`, on top of what someone else has saved since. */
export function rebased(before: AccessDraft, draft: AccessDraft, saved: AccessDraft): AccessDraft {
  const isPrivate = draft.isPrivate === before.isPrivate ? saved.isPrivate : draft.isPrivate;
  return {
    overrides: withChanges(saved.overrides, before.overrides, draft.overrides),
    isPrivate,
    unlisted: isPrivate && saved.isPrivate ? draft.unlisted : [],
  };
}
