import type { Span, SpanInput } from "../sdk/types";
import { recall, remember } from "../wire/memory";
import type { Conversation } from "./conversation";

// Drafts with their mentions are stored in localStorage, so that they survive a reload.
/** A draft belongs to a conversation, or to a thread, which is named by the id of its first message. */
const storageKey = (where: Conversation | string) => `draft:${typeof where === "string" ? where : where.id}`;

export function draftOf(where: Conversation | string): SpanInput[] {
  try {
    const spans: unknown = JSON.parse(recall(storageKey(where)) ?? "[]");
    return Array.isArray(spans) ? spans : [];
  } catch {
    return []; // another version of the client has written it
  }
}

export function keepDraft(where: Conversation | string, spans: SpanInput[]) {
  remember(storageKey(where), spans.some(({ text }) => text) ? JSON.stringify(spans) : undefined);
}

/**
 * Calls back when another tab or `returnDraft` changes the draft of a conversation or thread. The callback gets the
 * draft as it is now: the user may have typed more in this tab since the change. Returns a function that ends this.
 */
export function onDraftChanged(draftId: string, onChange: (spans: SpanInput[]) => void): () => void {
  const handleStorage = (event: StorageEvent) => event.key === storageKey(draftId) && onChange(draftOf(draftId));
  addEventListener("storage", handleStorage);
  return () => removeEventListener("storage", handleStorage);
}

/** Puts a message back into the text box in which it was written, before the text that the box has now. */
export function returnDraft(where: Conversation | string, spans: SpanInput[]) {
  const current = draftOf(where);
  keepDraft(where, current.length > 0 ? [...spans, { type: "PLAINTEXT", text: "\n" }, ...current] : spans);
  dispatchEvent(new StorageEvent("storage", { key: storageKey(where) })); // browsers inform only the other tabs
}

export const plainText = (spans: readonly (Span | SpanInput)[]) => spans.map(({ text }) => text ?? "").join("");
