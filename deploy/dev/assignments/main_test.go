package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
)

func TestCheck(t *testing.T) {
	for statement, wantRefused := range map[string]bool{
		`if *p = (pause{at: p.at}); !hasFailed {}`:  true,
		`if ok {} else if err = f(); err != nil {}`: true,
		`if n += 2; n > 9 {}`:                       true,
		`switch x = f(); x {}`:                      true,
		`a, b, c = x, y, z`:                         true,
		`a, b, c := x, y, z`:                        true,
		`a.x, a.y = b.x, b.y`:                       true,
		`a, b = append(a, x), append(b, y)`:         true,

		`if err := f(); err != nil { x = 1 }`: false,
		`switch v := x.(type) {}`:             false,
		`a, b, c = f()`:                       false,
		`low, high := 0, n`:                   false,
		`s[i], s[j] = s[j], s[i]`:             false,
		`a, b = b, a+b`:                       false,
		`for ; i < j; i, j = i+1, j-1 {}`:     false,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p; func _() {"+statement+"}", 0)
		if err != nil {
			t.Fatal(err)
		}
		isRefused := false
		check(file, func(ast.Node, string) { isRefused = true })
		if isRefused != wantRefused {
			t.Errorf("%s: refused = %t, want %t", statement, isRefused, wantRefused)
		}
	}
}
