import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * Calls `use` with a temporary folder of files. An object is written as JSON.
 * @type {<T>(files: Record<string, string | object>, use: (folder: string) => T) => T}
 */
export function withFolder(files, use) {
  const folder = mkdtempSync(join(tmpdir(), "rookery-catalog-"));
  try {
    for (const [path, content] of Object.entries(files)) {
      const isRaw = typeof content === "string" || content instanceof Uint8Array;
      mkdirSync(join(folder, path, ".."), { recursive: true });
      writeFileSync(join(folder, path), isRaw ? content : JSON.stringify(content));
    }
    return use(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
