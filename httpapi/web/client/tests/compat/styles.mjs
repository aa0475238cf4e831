import { data, isKnown } from "./support.mjs";

/** The data groups functions by their type, as in css.types.color.oklch. */
const functionGroups = ["css.types", ...Object.keys(data.css.types).map((type) => `css.types.${type}`)];

/** The units that the data describes only as a group. */
const unitGroups = [
  [/^dv/, "viewport_percentage_units_dynamic"],
  [/^sv/, "viewport_percentage_units_small"],
  [/^lv/, "viewport_percentage_units_large"],
  [/^cq/, "container_query_length_units"],
];

const matches = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);

/** The features that a style sheet uses. */
export function featuresOfStyles(source) {
  const plain = source.replace(/\/\*.*?\*\/|"[^"]*"|'[^']*'/gs, "");
  return [...plain.matchAll(/([^{};]+)([{};])/g)]
    .flatMap(([, text, end]) => (end === "{" ? featuresOfRule(text.trim()) : featuresOfDeclaration(text.trim())))
    .filter(isKnown);
}

/** `head` is a list of selectors, or an at-rule with its condition. */
function featuresOfRule(head) {
  const [, atRule] = /^@([\w-]+)/.exec(head) ?? [];
  if (!atRule) return matches(head, /:([\w-]+)/g).map((name) => `css.selectors.${name}`);
  const rule = `css.at-rules.${atRule}`;
  return [rule, ...matches(head, /\((?:min-|max-)?([\w-]+)/g).map((name) => `${rule}.${name}`)];
}

function featuresOfDeclaration(declaration) {
  const [, name, value] = /^([\w-]+)\s*:(.*)$/s.exec(declaration) ?? [];
  if (!name) return [];
  const property = `css.properties.${name}`;
  const units = matches(value, /\b[\d.]+([a-z]+)\b/g);
  return [
    property,
    ...matches(value, /(?<![\w-])([a-z][\w-]*)/g).map((keyword) => `${property}.${keyword}`),
    ...matches(value, /([\w-]+)\(/g).flatMap(
      (name) => functionGroups.map((group) => `${group}.${name}`).find(isKnown) ?? [],
    ),
    ...units.map((unit) => `css.types.length.${unitGroups.find(([pattern]) => pattern.test(unit))?.[1] ?? unit}`),
  ];
}
