import { SyntaxKind } from "typescript/ast";
import { data, isKnown, missingFeaturesBelow } from "./support.mjs";

/** The names that occur in missing features. Asking the compiler about all other names would take long. */
const suspectNames = new Set(
  ["api", "javascript.builtins"].flatMap(missingFeaturesBelow).flatMap((feature) =>
    feature
      .replace(/_static/, "")
      .replace(/(\w+)_event/, "on$1")
      .split("."),
  ),
);

/**
 * The features that a TypeScript file uses: globals, members, options of methods, events, HTML elements and their
 * attributes. The compiler's `checker` tells which interface a name belongs to. Syntax is esbuild's job.
 */
export function featuresOfScript(file, checker) {
  const nodes = nodesThatRun(file);
  const names = nodes.filter((node) => node.kind === SyntaxKind.Identifier && suspectNames.has(node.text));
  const symbols = checker.getSymbolAtLocation(names);
  return [
    ...names.flatMap((name, i) => {
      const feature = featureOfSymbol(destructuredMember(name, checker) ?? symbols[i]);
      return feature ? [feature, ...optionsOf(name).map((option) => `${feature}.options_${option}_parameter`)] : [];
    }),
    ...nodes.flatMap(featuresOfMarkup),
    ...nodes.flatMap((node) => featureOfEvent(eventOf(node)) ?? []),
  ].filter(isKnown);
}

const isType = ({ kind }) =>
  kind === SyntaxKind.InterfaceDeclaration || (kind >= SyntaxKind.FirstTypeNode && kind <= SyntaxKind.LastTypeNode);

function nodesThatRun(node, found = []) {
  found.push(node);
  node.forEachChild((child) => void (isType(child) || nodesThatRun(child, found)));
  return found;
}

/** For `locks` in `const { locks } = navigator`, the member of Navigator instead of the new constant. */
function destructuredMember(name, checker) {
  const { parent } = name;
  const isMember = parent.kind === SyntaxKind.BindingElement && (parent.propertyName ?? parent.name) === name;
  if (!isMember || parent.parent.kind !== SyntaxKind.ObjectBindingPattern) return undefined;
  return checker.getPropertyOfType(checker.getTypeAtLocation(parent.parent), name.text);
}

function featureOfSymbol(symbol) {
  const isBuiltIn = ({ path }) => /\/lib\.[\w.]+\.d\.ts$/.test(path);
  const declaration = symbol?.declarations.every(isBuiltIn) && symbol.declarations[0]?.resolve();
  if (!declaration) return undefined;
  const { name } = symbol;
  const { parent } = declaration;
  const builtIn = (path) => [`javascript.builtins.${path}`, `javascript.builtins.Intl.${path}`];
  if (parent.kind === SyntaxKind.InterfaceDeclaration) {
    const owner = parent.name.text;
    const member = name.replace(/^on([a-z]+)$/, "$1_event");
    return [
      ...builtIn(`${owner.replace(/^Readonly|Constructor$/g, "")}.${name}`),
      ...[owner, ...heirsOf(parent)].flatMap((heir) => [`api.${heir}.${name}`, `api.${heir}.${member}`]),
    ].find(isKnown);
  }
  // Static members are declared as `declare var URL: { canParse(...): boolean }`, those of CSS in a namespace.
  const owner = parent.parent?.name?.text;
  if (owner) return [`api.${owner}.${name}_static`, ...builtIn(`${owner}.${name}`), ...builtIn(name)].find(isKnown);
  return [`api.${name}`, `api.Window.${name}`, ...builtIn(name)].find(isKnown);
}

const heirs = new Map();

/** The interfaces under which the data lists the members of a mixin such as ParentNode. Element stands for all. */
function heirsOf(mixin) {
  const name = mixin.name.text;
  if (!heirs.has(name)) {
    const extendsMixin = (other) =>
      other.heritageClauses?.some(({ types }) =>
        types.some((type) => (type.expression ?? type.typeName).text === name),
      );
    heirs.set(
      name,
      (mixin.parent.statements ?? []).filter(extendsMixin).map((heir) => heir.name.text),
    );
  }
  return heirs.get(name).includes("Element") ? ["Element"] : heirs.get(name);
}

/** For `focus` in `field.focus({ preventScroll: true })`, ["preventScroll"]. */
function optionsOf({ parent }) {
  const call = parent.kind === SyntaxKind.PropertyAccessExpression ? parent.parent : parent;
  return (call.arguments ?? []).flatMap(({ properties = [] }) => properties.flatMap(({ name }) => name?.text ?? []));
}

function featuresOfMarkup({ kind, tagName, attributes }) {
  const isElement = kind === SyntaxKind.JsxOpeningElement || kind === SyntaxKind.JsxSelfClosingElement;
  if (!isElement || !/^[a-z]/.test(tagName.text ?? "")) return [];
  const element = `html.elements.${tagName.text}`;
  return attributes.properties
    .flatMap(({ name, initializer }) => {
      const attribute = name?.text?.toLowerCase();
      const paths = [`${element}.${attribute}`, `html.global_attributes.${attribute}`];
      const value = initializer?.text;
      return [...paths, ...paths.map((path) => `${path}.${value}`), `${element}.${attribute}_${value}`];
    })
    .concat(element);
}

/** The event in `addEventListener("scrollend", ...)` or `<div onScrollEnd={...}>`. */
function eventOf(node) {
  if (node.kind === SyntaxKind.JsxAttribute && /^[a-z]/.test(node.parent.parent.tagName.text ?? ""))
    return /^on(\w+?)(?:Capture)?$/.exec(node.name.text)?.[1].toLowerCase();
  if (node.kind !== SyntaxKind.CallExpression) return undefined;
  const method = node.expression.name ?? node.expression;
  return method.text === "addEventListener" ? node.arguments[0].text : undefined;
}

const eventTargets = [
  "Element",
  "HTMLElement",
  "Window",
  "Document",
  "HTMLDialogElement",
  "ServiceWorkerGlobalScope",
  ...Object.keys(data.api),
];

const featureOfEvent = (event) => event && eventTargets.map((target) => `api.${target}.${event}_event`).find(isKnown);
