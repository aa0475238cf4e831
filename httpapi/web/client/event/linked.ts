import { parse } from "../grammar/parse";
import type { Node } from "../grammar/tree";

const maxCards = 3;
/** The host doesn't matter, because a server can have several addresses. */
const eventLink = /^https?:\/\/[^/]+\/c\/([\w-]{36})\/events\/([\w-]{36})\b/;

const previewedLinks = (nodes: Node[] = []): string[] =>
  nodes.flatMap(({ type, detail = "", noPreview, children }) => {
    if (type === "spoiler" || noPreview) return [];
    return type === "link" ? detail : previewedLinks(children);
  });

/** The first different events that a text links to, except in spoilers, code and angle brackets. */
export function linkedEvents(spans: Parameters<typeof parse>[0]) {
  if (!spans.some(({ text }) => text?.includes("/events/"))) return []; // spares most messages the parser
  const found = new Map<string, { communityId: string; eventId: string }>();
  for (const link of previewedLinks(parse(spans))) {
    const [, communityId, eventId] = eventLink.exec(link) ?? [];
    if (communityId && eventId) found.set(eventId, { communityId, eventId });
  }
  return [...found.values()].slice(0, maxCards);
}
