import type { CreateDiscordImport, Import, StartImport } from "../sdk/types";
import { command, read } from "../wire/connection";
import { loadable } from "./loader";
import { periodically } from "./periodically";

/** All imports, the newest first. */
export const imports = loadable<readonly Import[]>({
  subject: "imports",
  load: async () => newestFirst(await read("import.list", {})),
});

const interval = 3000;

/** Whether the server works on an import now, or will do so without anybody's help. */
export const isRunning = ({ state }: Import) => state === "CHECKING" || state === "IMPORTING";

/** Loads the imports, and again while one of them runs and the page is visible. Returns a function that ends it. */
export function watchImports(): () => void {
  let isFirst = true;
  return periodically(async () => {
    if (isFirst || (imports.isCurrent && imports.peek()?.some(isRunning))) await imports.reload();
    isFirst = false;
  }, interval).stop;
}

const newestFirst = (list: readonly Import[]) => [...list].sort((a, b) => b.createdAt.localeCompare(a.createdAt));

/** Adds an import to the list, or replaces its older state. */
export function showImport(changed: Import) {
  imports.change((all) => newestFirst([...all.filter(({ id }) => id !== changed.id), changed]));
}

/** Starts an import whose export was checked, or one that has failed. That one needs its secrets again. */
export const startImport = async (id: string, secrets?: Omit<StartImport, "id">) =>
  showImport(await command("import.start", { id, ...secrets }));

export const importFromDiscord = async (request: CreateDiscordImport) =>
  showImport(await command("import.discord", request));

/** Deletes an import with the uploaded export. */
export async function deleteImport(id: string) {
  await command("import.delete", { id });
  imports.change((all) => all.filter((entry) => entry.id !== id));
}
