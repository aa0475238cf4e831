import { type DraftSpan, plainSpan, replaceRange } from "../state/draft-span";

/** What begins a list item, a quote or a heading. */
const blockMarkers = /^(?:(?:[-*+]|\d+[.)]|>+|#{1,3}|-#) +)+/;
const fenceOrTable = /```|^[ :-]*\|[ :|-]*$/m;

/** The parts of a selection that get marks. Markdown ignores a mark beside a space, and one that spans paragraphs. */
function partsOf(text: string, from: number, to: number, mark: string): [number, number][] {
  const isOnePart = mark === "`" || fenceOrTable.test(text.slice(from, to));
  const parts = [...text.slice(from, to).matchAll(isOnePart ? /\S(?:.*\S)?/gs : /\S(?:.*\S)?/g)].map(
    ({ 0: line, index }): [number, number] => {
      const start = from + index;
      const beginsLine = !text.slice(text.lastIndexOf("\n", start) + 1, start).trim();
      return [start + ((beginsLine && blockMarkers.exec(line)?.[0].length) || 0), start + line.length];
    },
  );
  return parts.length > 0 ? parts : [[to, to]];
}

/** The places of a mark in a range and right beside it. Of three stars, two are for bold and one for italic. */
function marksIn(text: string, from: number, to: number, mark: string): number[] {
  const isRunWithMark = (length: number) => length === mark.length || (mark[0] === "*" && length === 3);
  return [...text.matchAll(new RegExp(`[${mark[0]}]+`, "g"))]
    .filter(({ 0: run, index }) => isRunWithMark(run.length) && index <= to && index + run.length >= from)
    .filter(({ 0: run, index }) => /\S/.test((text[index - 1] ?? "") + (text[index + run.length] ?? "")))
    .map(({ 0: run, index }, i) => (i % 2 === 0 ? index + run.length - mark.length : index));
}

/**
 * Puts a mark such as ** around a selection of a draft with this text, or removes it if the selection has some. Mentions stay
 * mentions.
 */
export function wrapSelection(draft: readonly DraftSpan[], text: string, from: number, to: number, mark: string) {
  const old = marksIn(text, from, to, mark);
  const isRemoval = old.length > 0 && old.length % 2 === 0;
  const places = isRemoval ? old : partsOf(text, from, to, mark).flat();
  const [removed, added] = isRemoval ? [mark.length, ""] : [0, mark];
  const [start, end] = [Math.min(...places), Math.max(...places) + removed];
  const newEnd = end + places.length * (added.length - removed);
  return {
    spans: places.reduceRight((spans, at) => replaceRange(spans, at, at + removed, plainSpan(added)), [...draft]),
    changed: { start, end, newEnd },
    selection: [start + added.length, newEnd - added.length] as const,
  };
}
