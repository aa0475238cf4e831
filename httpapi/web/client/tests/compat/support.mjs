import { createRequire } from "node:module";

const require = createRequire(import.meta.url);

/** MDN's browser-compat data. A feature is named by its path in this tree, such as "api.Element.requestFullscreen". */
export const data = require("@mdn/browser-compat-data");
const oldestVersions = require("../../browsers.json");

const entryOf = (feature) =>
  feature.split(".").reduce((parent, name) => (parent && Object.hasOwn(parent, name) ? parent[name] : undefined), data);

/** Whether the data describes a feature. */
export const isKnown = (feature) => entryOf(feature)?.__compat !== undefined;

/** The browsers whose oldest supported version lacks a feature, or has only a part of it. */
export const browsersWithout = (feature) =>
  Object.entries(oldestVersions)
    .filter(([browser, oldest]) => !isSupported([entryOf(feature).__compat.support[browser]].flat(), oldest))
    .map(([browser]) => browser);

const compareVersions = new Intl.Collator("en", { numeric: true }).compare;

const isSupported = (statements, version) =>
  statements.some(
    ({ version_added: added, version_removed, partial_implementation, prefix, alternative_name, flags }) =>
      added &&
      added !== "preview" &&
      compareVersions(added.replace("≤", ""), version) <= 0 &&
      !(version_removed || partial_implementation || prefix || alternative_name || flags),
  );

/** The features below a path of the data that a browser lacks. */
export const missingFeaturesBelow = (path) =>
  Object.keys(entryOf(path))
    .filter((name) => name !== "__compat" && !name.includes("."))
    .map((name) => `${path}.${name}`)
    .flatMap((feature) => [
      ...(isKnown(feature) && browsersWithout(feature).length > 0 ? [feature] : []),
      ...missingFeaturesBelow(feature),
    ]);
