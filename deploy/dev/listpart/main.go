// Command listpart prints the tests below the current directory that begin with testenv.Part, one per line: the part, the package
// and the test. deploy/dev/test.sh passes them to go test, so that a part doesn't repeat the quick tests.
//
// It fails if testenv.Part is called anywhere else, because no part would run that test.
package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"strings"
)

type test struct{ part, dir, name string }

func main() {
	tests, err := list(os.DirFS("."))
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	for _, t := range tests {
		fmt.Println(t.part, "./"+t.dir, t.name)
	}
}

func list(module fs.FS) (tests []test, err error) {
	err = fs.WalkDir(module, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		base := entry.Name()
		isIgnored := name != "." && (base[0] == '.' || base[0] == '_' || base == "testdata") // as by the go command
		isLarge := base == "node_modules" || name == "bin" || name == "data"
		if entry.IsDir() && (isIgnored || isLarge) {
			return fs.SkipDir
		}
		if entry.IsDir() || isIgnored || path.Ext(name) != ".go" {
			return nil
		}
		source, err := fs.ReadFile(module, name)
		if err != nil || !strings.Contains(string(source), ".Part") {
			return err
		}
		found, err := testsInFile(name, source)
		tests = append(tests, found...)
		return err
	})
	return tests, err
}

func testsInFile(name string, source []byte) (tests []test, err error) {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	refuse := func(node ast.Node, rule string) {
		err = errors.Join(err, fmt.Errorf("%s: %s", positions.Position(node.Pos()), rule))
	}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.ImportSpec:
			if node.Name != nil && strings.HasSuffix(node.Path.Value, `/testenv"`) {
				refuse(node, "testenv must keep its name")
			}
		case *ast.FuncDecl:
			if part := partOf(node); part != "" {
				tests = append(tests, test{part, path.Dir(name), node.Name.Name})
				node.Body.List = node.Body.List[1:] // what remains must not call it
			}
		case *ast.SelectorExpr:
			if types.ExprString(node) == "testenv.Part" {
				refuse(node, "testenv.Part must be the first statement of a test, with the part's name in quotes")
			}
		}
		return true
	})
	return tests, err
}

// partOf returns the name in the call of testenv.Part with which a test begins, or "".
func partOf(f *ast.FuncDecl) string {
	if !strings.HasPrefix(f.Name.Name, "Test") || f.Recv != nil || f.Body == nil || len(f.Body.List) == 0 {
		return ""
	}
	if statement, ok := f.Body.List[0].(*ast.ExprStmt); ok {
		if rest, ok := strings.CutPrefix(types.ExprString(statement.X), `testenv.Part(t, "`); ok {
			return strings.TrimSuffix(rest, `")`)
		}
	}
	return ""
}
