// Reads an AsyncAPI document from standard input, and prints what the official parser makes of it.
const { Parser } = require("@asyncapi/parser");

const source = require("node:fs").readFileSync(0, "utf8");
// The parser would fetch what a reference outside the document names.
const outside = source.match(/"\$ref":\s*"[^#][^"]*"/);
if (outside) throw new Error(`the document refers to another one: ${outside}`);

const warning = 1; // an error is 0
new Parser().parse(source).then(({ document, diagnostics }) => {
  const problems = diagnostics.filter((d) => d.severity <= warning).map((d) => `${d.path.join("/")}: ${d.message}`);
  console.log(JSON.stringify({ problems, operations: document?.operations().length ?? 0 }));
});
