import type { ComponentChild } from "preact";

/** Stands around the index of an element. The server stores no text with this character. */
const mark = "\0";

/** Puts elements into a text, wherever the language has them: `rich((slot) => text.reply.to(slot(<b>{name}</b>)))`. */
export function rich(write: (slot: (element: ComponentChild) => string) => string): ComponentChild[] {
  const elements: ComponentChild[] = [];
  return write((element) => `${mark}${elements.push(element) - 1}${mark}`)
    .split(mark)
    .map((part, index) => (index % 2 ? elements[Number(part)] : part));
}

/** Removes the bidi isolates around a text's values, for a text that becomes a name: names can't contain them. */
export const plain = (text: string) => text.replace(/[\u2068\u2069]/g, "");
