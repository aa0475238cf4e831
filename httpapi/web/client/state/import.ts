import { signal } from "@preact/signals";
import { command, read } from "../wire/connection";
import type { Import, StartImport } from "../wire/types";
import { poll } from "./poll";

/** All imports, the newest first; undefined until they are loaded. */
export const imports = signal<readonly Import[] | undefined>(undefined);
/** Why the imports could not be loaded. */
export const importsFailure = signal<unknown>(undefined);

/** The server allows this many imports that are not complete. */
export const maxUnfinished = 10;

const interval = 3000;

/** Whether the server works on an import now, or will do so without anybody's help. */
export const isRunning = ({ state }: Import) => state === "CHECKING" || state === "IMPORTING";

/** Loads the imports, and again while one of them runs and the page is visible. Returns a function that ends it. */
export function watchImports(): () => void {
  let isLoaded = false;
  const load = async () => {
    if (isLoaded && !imports.peek()?.some(isRunning)) return;
    const before = imports.peek();
    try {
      const answer = await read("import.list", {});
      if (imports.peek() !== before) return; // the answer may be older than this change
      imports.value = newestFirst(answer);
      importsFailure.value = undefined;
      isLoaded = true;
    } catch (reason) {
      importsFailure.value = reason;
    }
  };
  return poll(load, interval).stop;
}

const newestFirst = (list: readonly Import[]) => [...list].sort((a, b) => b.createdAt.localeCompare(a.createdAt));

/** Adds an import to the list, or replaces its older state. */
export function showImport(changed: Import) {
  const others = (imports.peek() ?? []).filter(({ id }) => id !== changed.id);
  imports.value = newestFirst([...others, changed]);
}

/** Starts an import whose export was checked, or one that has failed. Then one from Semaphore needs `oldServer` again. */
export const startImport = async (id: string, oldServer?: Omit<StartImport, "id">) =>
  showImport(await command("import.start", { id, ...oldServer }));

/** Deletes an import with the uploaded export. */
export async function deleteImport(id: string) {
  await command("import.delete", { id });
  imports.value = imports.peek()?.filter((entry) => entry.id !== id);
}
