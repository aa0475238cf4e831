package protocol

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// Messages that only nodes see are in files named *_node.go, and these files have nothing that clients see.
func TestNodeMessagesHaveTheirOwnFiles(t *testing.T) {
	forClients := map[reflect.Type]bool{}
	for _, o := range Operations() {
		addWithFields(forClients, o.Request())
		addWithFields(forClients, o.ResponseType())
	}
	for _, payload := range EventPayloads() {
		addWithFields(forClients, payload)
	}
	inNodeFile := typesInNodeFiles(t)
	for typ := range forClients {
		if typ.PkgPath() == reflect.TypeFor[None]().PkgPath() && inNodeFile[typ.Name()] {
			t.Errorf("clients see %v: move it out of its _node.go file", typ)
		}
	}
	for name, typ := range WireTypes() {
		isCommand := strings.HasPrefix(name, "op/")
		if !isCommand && !forClients[typ] && typ.Name() != "" && !inNodeFile[typ.Name()] {
			t.Errorf("only nodes see %v: move it to a _node.go file", typ)
		}
	}
}

// addWithFields adds a type to the set, and the types that its JSON contains.
func addWithFields(set map[reflect.Type]bool, typ reflect.Type) {
	if set[typ] {
		return
	}
	set[typ] = true
	switch typ.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		addWithFields(set, typ.Elem())
	case reflect.Struct:
		for field := range typ.Fields() {
			if field.Tag.Get("json") != "-" {
				addWithFields(set, field.Type)
			}
		}
	default:
	}
}

func typesInNodeFiles(t *testing.T) map[string]bool {
	t.Helper()
	paths, err := filepath.Glob("*_node.go")
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]bool{}
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if spec, ok := node.(*ast.TypeSpec); ok {
				names[spec.Name.Name] = true
			}
		}
	}
	return names
}
