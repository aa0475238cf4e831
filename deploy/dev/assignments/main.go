// Command assignments fails if a line of Go that is newer than the given commit has an assignment that is easy to overlook.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"log"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: assignments COMMIT")
	}
	hasFailed := false
	for path, isNew := range newLines(os.Args[1]) {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			log.Fatal(err)
		}
		check(file, func(statement ast.Node, advice string) {
			if at := files.Position(statement.Pos()); isNew == nil || isNew[at.Line] {
				fmt.Printf("%s: %s\n", at, advice)
				hasFailed = true
			}
		})
	}
	if hasFailed {
		os.Exit(1)
	}
}

// check reports the assignments that are refused. The header of a for loop has no room for two statements, so it is exempt.
func check(file *ast.File, report func(statement ast.Node, advice string)) {
	ast.PreorderStack(file, nil, func(node ast.Node, parents []ast.Node) bool {
		a, isAssignment := node.(*ast.AssignStmt)
		if !isAssignment {
			return true
		}
		inHeader := false
		switch parents[len(parents)-1].(type) {
		case *ast.ForStmt:
			return true
		case *ast.IfStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt:
			inHeader = true
		}
		declares := a.Tok == token.DEFINE
		switch {
		case inHeader && !declares:
			report(a, "move this assignment out of the header, to a line of its own")
		case declares && len(a.Rhs) > 2, !declares && len(a.Rhs) > 1 && !isSwap(a):
			report(a, "assign each of these values on a line of its own")
		}
		return true
	})
}

// isSwap reports whether a value reads a target to its left, so that separate statements would have another result.
func isSwap(a *ast.AssignStmt) bool {
	for i, value := range a.Rhs {
		for node := range ast.Preorder(value) {
			read, ok := node.(ast.Expr)
			isRead := func(target ast.Expr) bool { return types.ExprString(target) == types.ExprString(read) }
			if ok && slices.ContainsFunc(a.Lhs[:i], isRead) {
				return true
			}
		}
	}
	return false
}

var fileOrHunk = regexp.MustCompile(`(?m)^\+\+\+ b/(.+\.go)$|^@@ \S+ \+(\d+)(?:,(\d+))? @@`)

// newLines returns the numbers of the added and changed lines by file. They are nil if git doesn't know the file yet.
func newLines(commit string) map[string]map[int]bool {
	lines := map[string]map[int]bool{}
	for path := range strings.FieldsSeq(git("ls-files", "--others", "--exclude-standard", "*.go")) {
		lines[path] = nil
	}
	diff := git("diff-index", "--unified=0", "--find-renames", commit, "--", "*.go")
	var path string
	for _, match := range fileOrHunk.FindAllStringSubmatch(diff, -1) {
		if match[1] != "" {
			path = match[1]
			lines[path] = map[int]bool{}
			continue
		}
		first, _ := strconv.Atoi(match[2])
		count, err := strconv.Atoi(match[3])
		if err != nil {
			count = 1 // git leaves it out
		}
		for n := range count {
			lines[path][first+n] = true
		}
	}
	return lines
}

func git(args ...string) string {
	command := exec.Command("git", args...) //nolint:noctx // nothing cancels this program
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		log.Fatal(err)
	}
	return string(out)
}
