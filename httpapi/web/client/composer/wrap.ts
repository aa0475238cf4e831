import { type DraftSpan, plainSpan, replaceRange } from "../state/draft-span";

/** What begins a list item, a quote or a heading. */
const blockMarkers = /^(?:(?:[-*+]|\d+[.)]|>+|#{1,3}|-#) +)+/;

/** The parts of a selection that get marks. Markdown ignores a mark beside a space, and one that spans paragraphs. */
function partsOf(text: string, from: number, to: number): [number, number][] {
  const parts = [...text.slice(from, to).matchAll(/\S(?:.*\S)?/g)].map(({ 0: line, index }): [number, number] => {
    const start = from + index;
    const beginsLine = !text.slice(text.lastIndexOf("\n", start) + 1, start).trim();
    return [start + ((beginsLine && blockMarkers.exec(line)?.[0].length) || 0), start + line.length];
  });
  return parts.length > 0 ? parts : [[to, to]];
}

/** Puts a mark such as ** around a selection of a draft with this text. Mentions stay mentions. */
export function wrapSelection(draft: readonly DraftSpan[], text: string, from: number, to: number, mark: string) {
  const places = partsOf(text, from, to).flat();
  const added = places.length * mark.length;
  return {
    spans: places.reduceRight((spans, at) => replaceRange(spans, at, at, plainSpan(mark)), [...draft]),
    end: to + added,
    selection: [Math.min(...places) + mark.length, Math.max(...places) + added - mark.length] as const,
  };
}
