// protocol/locales/sources.txt has a checksum of each English text, from when its translations were last known to match.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { entriesOf, filesIn, readCatalog } from "./catalog.mjs";

/** @type {(root: string, tag: string) => Map<string, string>} The checksums of a language, by "file key". */
function checksumsOf(root, tag) {
  const checksums = new Map();
  for (const file of filesIn(join(root, tag)).filter((path) => /^(client|server)\//.test(path)))
    for (const [key, forms] of readCatalog(join(root, tag, file), () => {}) ?? [])
      if (forms.size > 0)
        checksums.set(
          `${file} ${key}`,
          createHash("sha256")
            .update([...forms.values()].join("\n"))
            .digest("hex")
            .slice(0, 6),
        );
  return checksums;
}

/** @type {(root: string) => Map<string, string>} */
function recorded(root) {
  const path = join(root, "sources.txt");
  const lines = existsSync(path) ? readFileSync(path, "utf8").matchAll(/^(\S+ .+) (\w+)$/gm) : [];
  return new Map([...lines].map(([, text = "", checksum = ""]) => [text, checksum]));
}

/**
 * Names the translations of the English texts that have changed, and the texts that aren't recorded yet.
 * @param {string} root
 */
export function checkSources(root) {
  const known = recorded(root);
  const tags = entriesOf(root).flatMap((entry) => (entry.isDirectory() && entry.name !== "en" ? entry.name : []));
  const translated = new Map(tags.map((tag) => [tag, checksumsOf(root, tag)]));
  return [...checksumsOf(root, "en")].flatMap(([text, checksum]) => {
    if (known.get(text) === checksum) return [];
    const outdated = tags.filter((tag) => translated.get(tag)?.has(text)).join(", ");
    const task = known.has(text) ? `has changed. Update or delete it in ${outdated}, then run` : "is new. Run";
    return `en/${text.replace(" ", ": ")}: This text ${task} make translated.`;
  });
}

/** @param {string} root */
export function recordSources(root) {
  const lines = [...checksumsOf(root, "en")].map((entry) => `${entry.join(" ")}\n`);
  writeFileSync(join(root, "sources.txt"), lines.sort().join(""));
}
