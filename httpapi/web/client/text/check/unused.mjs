// Refuses English texts of the client that no code reads. Tests don't count as readers.
import { join } from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { filesIn, localesFolder, readCatalog } from "./catalog.mjs";
import { unusedKeys } from "./usage.mjs";

const folder = join(localesFolder, "en/client");
const keys = filesIn(folder).flatMap((file) => {
  const catalog = readCatalog(join(folder, file), () => {}); // translations.mjs reports the problems
  return [...(catalog?.keys() ?? [])].map((key) => file.replace(/json$/, "") + key);
});
for (const key of unusedKeys(fileURLToPath(new URL("../..", import.meta.url)), keys)) {
  const place = `protocol/locales/en/client/${key.replace(".", ".json: ")}`;
  process.stderr.write(`${place}: No code uses this text. Delete it in every language.\n`);
  process.exitCode = 1;
}
