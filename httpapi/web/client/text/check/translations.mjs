// Checks the languages in protocol/locales: all, or those whose tags are the arguments. Translators run it with Node.js
// alone, so it must not import a package.

import process from "node:process";
import { localesFolder } from "./catalog.mjs";
import { checkLanguages } from "./languages.mjs";
import { checkSources, recordSources } from "./sources.mjs";

const tags = process.argv.slice(2).filter((argument) => argument !== "--record");
if (process.argv.includes("--record")) recordSources(localesFolder);
const { problems, missing } = checkLanguages(localesFolder, tags);
problems.push(...checkSources(localesFolder));
for (const [tag, count] of Object.entries(missing)) {
  process.stdout.write(`${tag}: ${count} ${count === 1 ? "text is" : "texts are"} missing\n`);
}
for (const problem of problems) process.stderr.write(`protocol/locales/${problem}\n`);
process.exitCode = problems.length > 0 ? 1 : 0;
