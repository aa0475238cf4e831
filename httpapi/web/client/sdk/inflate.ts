import { dictionary } from "./dictionary.js";

// Browsers take no preset dictionary. An uncompressed block with its text, before the data, has the same effect.
const size = dictionary.length;
const dictionaryBlock = Uint8Array.of(0, size, size >> 8, ~size, ~size >> 8, ...new TextEncoder().encode(dictionary));

/** Some runtimes lack DecompressionStream, or its format "deflate-raw". */
export const canInflate = (() => {
  try {
    return !!new DecompressionStream("deflate-raw");
  } catch {
    return false;
  }
})();

/** Decompresses raw DEFLATE, which may refer to the protocol's dictionary. */
export async function inflate(compressed: Uint8Array): Promise<string> {
  const input = new Uint8Array(dictionaryBlock.length + compressed.length);
  input.set(dictionaryBlock);
  input.set(compressed, dictionaryBlock.length);
  const { readable, writable } = new DecompressionStream("deflate-raw");
  const writer = writable.getWriter();
  const [text] = await Promise.all([readText(readable.getReader()), writer.write(input), writer.close()]);
  return text.slice(size);
}

async function readText(reader: ReadableStreamDefaultReader<Uint8Array>): Promise<string> {
  const decoder = new TextDecoder();
  let text = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read())
    text += decoder.decode(chunk.value, { stream: true });
  return text;
}
