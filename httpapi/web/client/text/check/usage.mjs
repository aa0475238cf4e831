import { join, relative } from "node:path";
import * as ast from "typescript/ast";
import { API } from "typescript/sync";

/**
 * @import { Checker } from "typescript/sync"
 * @typedef {(string[] | undefined)[]} Path The names that each step from `text` can have. Undefined stands for any.
 */

/**
 * Returns the keys, such as "poll.question", that the TypeScript project in a folder doesn't read from `text`. A group
 * that is passed to a function, returned or exported counts as read with all of its texts.
 * @type {(folder: string, keys: string[]) => string[]}
 */
export function unusedKeys(folder, keys) {
  const paths = pathsOfProject(folder);
  return keys.filter((key) => {
    const names = key.split(".");
    return !paths.some((path) => names.every((name, step) => path[step]?.includes(name) ?? true));
  });
}

/** @param {string} folder */
function pathsOfProject(folder) {
  const compiler = new API({ cwd: folder });
  try {
    const projects = compiler.createSnapshot({ openProjects: [join(folder, "tsconfig.json")] }).getProjects();
    return projects.flatMap(({ program, checker }) =>
      program
        .getSourceFileNames()
        .filter((name) => !/^(tests|node_modules|\.\.)[/\\]/.test(relative(folder, name)))
        .flatMap((name) => [...(program.getSourceFile(name)?.statements ?? [])].flatMap(importsOfText))
        .flatMap(({ name }) => followBinding(name, [], checker)),
    );
  } finally {
    compiler.close();
  }
}

/** @param {ast.Node} statement */
function importsOfText(statement) {
  const bindings = ast.isImportDeclaration(statement) && statement.importClause?.namedBindings;
  if (!bindings || !ast.isNamedImports(bindings)) return [];
  return [...bindings.elements].filter(({ propertyName, name }) => (propertyName ?? name).text === "text");
}

/**
 * The paths that code reads through a variable or a destructuring pattern whose value is at `path`.
 * @type {(binding: ast.Node | undefined, path: Path, checker: Checker) => Path[]}
 */
function followBinding(binding, path, checker) {
  if (binding && ast.isObjectBindingPattern(binding)) {
    return [...binding.elements].flatMap(({ dotDotDotToken, name, propertyName = name }) => {
      const names = propertyName && ast.isIdentifier(propertyName) ? [propertyName.text] : undefined;
      return followBinding(name, dotDotDotToken ? path : [...path, names], checker);
    });
  }
  const symbol = binding && ast.isIdentifier(binding) && checker.getSymbolAtLocation(binding);
  if (!symbol) return [path];
  return checker.getReferencesToSymbolInFile(binding.getSourceFile().fileName, symbol).flatMap((reference) => {
    const node = reference.resolve();
    return node && node !== binding ? follow(node, path, checker) : [];
  });
}

/**
 * The paths that code reads through an expression whose value is at `path`.
 * @type {(node: ast.Node, path: Path, checker: Checker) => Path[]}
 */
function follow(node, path, checker) {
  const { parent } = node;
  if (ast.isQualifiedName(parent) || ast.isTypeQueryNode(parent)) return []; // `typeof` in a type
  if (ast.isPropertyAccessExpression(parent)) return follow(parent, [...path, [parent.name.text]], checker);
  if (ast.isElementAccessExpression(parent) && parent.expression === node) {
    return follow(parent, [...path, valuesOf(parent.argumentExpression, checker)], checker);
  }
  if (passesOn(parent)) return follow(parent, path, checker);
  if (ast.isVariableDeclaration(parent) && !isExported(parent)) return followBinding(parent.name, path, checker);
  if (!path.some(Boolean))
    throw new Error(`${node.getSourceFile().fileName} uses all of "text", which hides unused texts`);
  return [path];
}

/** @param {ast.Node} node */
const passesOn = (node) =>
  ast.isParenthesizedExpression(node) ||
  ast.isConditionalExpression(node) ||
  ast.isAsExpression(node) ||
  ast.isSatisfiesExpression(node);

/** @param {ast.VariableDeclaration} declaration */
const isExported = ({ parent: { parent: statement } }) =>
  ast.isVariableStatement(statement) && statement.modifiers?.some(({ kind }) => kind === ast.SyntaxKind.ExportKeyword);

/**
 * The values that an index can have, if its type lists them.
 * @type {(index: ast.Node, checker: Checker) => string[] | undefined}
 */
function valuesOf(index, checker) {
  const type = checker.getTypeAtLocation(index);
  const members = type.isUnionType() ? type.getTypes() : [type];
  return members.every((member) => member.isLiteralType()) ? members.map(({ value }) => `${value}`) : undefined;
}
