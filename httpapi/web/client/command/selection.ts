import type { Component } from "../sdk/types";

/** How many values a select menu needs, and how many it takes. */
export const countOf = ({ minValues = 1, maxValues = 1, optional, options }: Component) => ({
  least: optional && minValues <= 1 ? 0 : minValues,
  most: Math.min(maxValues, options?.length ?? maxValues),
});

/** What the bot has selected in advance. */
export const defaultsOf = ({ options, defaultValues }: Component): string[] =>
  options?.flatMap((option) => (option.default ? option.value : [])) ?? defaultValues?.map(({ id }) => id) ?? [];

/** The values after the user has picked one. A required single value can be picked again, to repeat its action. */
export function toggled(select: Component, values: readonly string[], picked: string): string[] {
  const { least, most } = countOf(select);
  if (values.includes(picked) && (most > 1 || least === 0)) return values.filter((value) => value !== picked);
  if (most === 1) return [picked];
  return values.length < most ? [...values, picked] : [...values];
}
