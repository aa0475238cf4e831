import type { Override, OverrideState } from "./override-draft";
import { emptyOverride, stateOf, targetOf, withEveryone, withoutEmpty, withState } from "./override-draft";

// Who sees a channel, in terms of its overrides.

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

/** Overrides that show the channel only to some targets. */
export const limitedTo = (overrides: readonly Override[], viewers: Override[]) =>
  viewers.reduce(
    (all, viewer) => withViewer(all, viewer, "allow"),
    withViewer(withEveryone(withoutAudience(overrides)), emptyOverride("EVERYONE"), "deny"),
  );

/** The overrides with the audience of others. */
export const withAudience = (overrides: readonly Override[], audience: readonly Override[]) =>
  audience.reduce((all, one) => withViewer(all, one, stateOf(one, view)), withoutAudience(overrides));
