import type { Frame } from "./frame.js";

export function parseFrame(text: string): Frame {
  const frame = JSON.parse(text);
  expandDittos(frame.ok);
  return frame;
}

/** Completes, in place, each object of a list whose key "^" stands for the other fields of the object before it. */
function expandDittos(value: unknown) {
  if (!value || typeof value !== "object") return;
  for (const part of Object.values(value)) expandDittos(part);
  if (!Array.isArray(value)) return;
  for (let i = 1; i < value.length; i++) {
    if (!value[i]?.["^"]) continue;
    const { "^": _, ...own } = value[i];
    value[i] = { ...value[i - 1], ...own };
  }
}
