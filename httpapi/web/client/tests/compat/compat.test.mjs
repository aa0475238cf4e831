// Checks the client's own scripts and styles against the oldest browsers that it supports (browsers.json). These files
// are JavaScript and are not bundled, because they run the TypeScript compiler.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { API } from "typescript/sync";
import { exceptions } from "./exceptions.mjs";
import { featuresOfScript } from "./scripts.mjs";
import { featuresOfStyles } from "./styles.mjs";
import { browsersWithout } from "./support.mjs";

const client = fileURLToPath(new URL("../..", import.meta.url));
const compiler = new API({ cwd: client });
after(() => compiler.close());
const [{ program, checker }] = compiler.createSnapshot({ openProjects: [join(client, "tsconfig.json")] }).getProjects();

/** The source files of the client, by their paths from its folder. */
function sourcesIn(folder) {
  return readdirSync(join(client, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return ["node_modules", "tests"].includes(path) ? [] : sourcesIn(path);
    return /\.(tsx?|css)$/.test(path) ? [path] : [];
  });
}

function missingFeaturesOf(path) {
  const file = join(client, path);
  const features = path.endsWith(".css")
    ? featuresOfStyles(readFileSync(file, "utf8"))
    : featuresOfScript(program.getSourceFile(file), checker);
  return [...new Set(features)].filter((feature) => browsersWithout(feature).length > 0);
}

const covers = (listed, feature) => `${feature}.`.startsWith(`${listed}.`);

const isExcepted = ({ path, feature }) =>
  exceptions.some(
    ({ features, onlyIn = [path] }) => onlyIn.includes(path) && features.some((listed) => covers(listed, feature)),
  );

test("the client uses only what the oldest browsers have, or has a reason", () => {
  const uses = sourcesIn(".").flatMap((path) => missingFeaturesOf(path).map((feature) => ({ path, feature })));
  const problems = [
    ...uses
      .filter((use) => !isExcepted(use))
      .map(
        ({ path, feature }) => `${path}: ${feature} is missing or partial in ${browsersWithout(feature).join(", ")}`,
      ),
    ...exceptions
      .flatMap(({ features }) => features)
      .filter((listed) => !uses.some(({ feature }) => covers(listed, feature)))
      .map((listed) => `the exception for ${listed} is no longer needed`),
  ];
  assert.ok(problems.length === 0, `Do without these, or explain them in exceptions.mjs:\n${problems.join("\n")}`);
});

test("each kind of use is found", () => {
  for (const sample of ["tests/compat/sample.tsx", "tests/compat/sample.css"]) {
    const expected = readFileSync(join(client, sample), "utf8").match(/(?<=finds )[\w.-]+/g);
    assert.deepEqual(missingFeaturesOf(sample).sort(), expected.sort());
  }
});
