// Package extract turns the comments of package protocol into descriptions for the authors of clients.
//
// An operation is described by the comment of its variable, or else by that of its request type, and an event likewise by its
// variable or its payload. Such a comment counts only if it begins with the Go name. Of every comment, clients see:
//
//   - only the first paragraph. Notes on the implementation go into the next one.
//   - Go names as the API has them: a field, an operation or an event by its name, and a constant by its value.
//   - no sentence with any other Go name, such as a function or a message between actors.
package extract

import (
	"cmp"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs/description"
)

// unreferenced are the types that clients see although no operation or event refers to them in Go.
var unreferenced = []string{"Sent", "ErrorDetails"}

// definition is an operation or an event.
type definition struct {
	isEvent  bool
	name     string       // in the API
	variable string       // in Go
	content  *types.Named // the request or the payload
	reply    types.Type   // nil for an event
}

// source is the parsed package.
type source struct {
	pkg         *types.Package
	comments    map[token.Pos]string // by the position of the name that they belong to
	members     map[string]bool      // the names of all fields and methods
	definitions []definition
	apiNames    map[string]string     // of operations and events, by the names of their variables and of their own request types
	publicTypes map[*types.Named]bool // those that clients see
}

// Descriptions reads the sources of package protocol in dir.
func Descriptions(dir string) (description.Set, error) {
	s, err := parse(dir)
	if err != nil {
		return description.Set{}, err
	}
	set := description.Set{Operations: map[string]string{}, Events: map[string]string{}, Types: map[string]string{}}
	for _, d := range s.definitions {
		text := cmp.Or(s.describe(s.pkg.Scope().Lookup(d.variable), d.content), s.describeOwnContent(d))
		if d.isEvent {
			set.Events[d.name] = text
		} else {
			set.Operations[d.name] = text
		}
	}
	for t := range s.publicTypes {
		name := t.Obj().Name()
		if text := s.describe(t.Obj(), t); text != "" && s.apiNames[name] == "" {
			set.Types[name] = text
		}
		for field := range publicFields(t) {
			if text := cmp.Or(s.describe(field, t), s.translate(s.comments[field.Pos()], t)); text != "" && !field.Embedded() {
				set.Types[name+"."+field.Name()] = text
			}
		}
	}
	return set, nil
}

func (s *source) describeOwnContent(d definition) string {
	if s.apiNames[d.content.Obj().Name()] == "" {
		return ""
	}
	return s.describe(d.content.Obj(), d.content)
}

func parse(dir string) (*source, error) {
	paths, _ := filepath.Glob(filepath.Join(dir, "*.go")) // the pattern is valid
	positions := token.NewFileSet()
	var files []*ast.File
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(positions, path, nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	if len(files) == 0 {
		return nil, errors.New("no sources in " + dir)
	}
	// Without an importer, only what needs another package stays unresolved.
	config, info := types.Config{IgnoreFuncBodies: true, Error: func(error) {}}, &types.Info{Instances: map[*ast.Ident]types.Instance{}}
	pkg, _ := config.Check("protocol", positions, files, info)
	s := &source{
		pkg: pkg, comments: map[token.Pos]string{}, members: map[string]bool{},
		apiNames: map[string]string{}, publicTypes: map[*types.Named]bool{},
	}
	for _, file := range files {
		ast.Inspect(file, func(node ast.Node) bool {
			s.collect(node, info)
			_, isFunction := node.(*ast.FuncDecl)
			return !isFunction
		})
	}
	s.findPublicNames()
	return s, nil
}

// collect records the comments and definitions of a node.
func (s *source) collect(node ast.Node, info *types.Info) {
	switch n := node.(type) {
	case *ast.FuncDecl:
		s.members[n.Name.Name] = true
	case *ast.Field:
		for _, name := range n.Names {
			s.members[name.Name] = true
			s.comments[name.Pos()] = cmp.Or(n.Comment.Text(), n.Doc.Text())
			if strings.HasPrefix(n.Doc.Text(), name.Name+" ") { // otherwise it may be about several fields
				s.comments[name.Pos()] = n.Doc.Text()
			}
		}
	case *ast.GenDecl:
		for _, spec := range n.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				s.comments[spec.Name.Pos()] = cmp.Or(spec.Doc, n.Doc).Text()
			case *ast.ValueSpec:
				s.comments[spec.Names[0].Pos()] = cmp.Or(spec.Doc, n.Doc).Text()
				if d, isDefinition := definitionOf(spec, info); isDefinition {
					s.definitions = append(s.definitions, d)
				}
			}
		}
	}
}

// definitionOf reads a variable whose value is a call of Define, DefineGranted or DefineEvent.
func definitionOf(spec *ast.ValueSpec, info *types.Info) (d definition, isDefinition bool) {
	d.variable = spec.Names[0].Name
	ast.Inspect(spec, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.Ident:
			isOurs := strings.HasPrefix(n.Name, "Define") && n.Name != "DefineSemaphoreEvent"
			if arguments := info.Instances[n].TypeArgs; isOurs && arguments != nil {
				d.content, isDefinition = types.Unalias(arguments.At(0)).(*types.Named)
				if d.isEvent = n.Name == "DefineEvent"; !d.isEvent {
					d.reply = arguments.At(arguments.Len() - 1)
				}
			}
		case *ast.BasicLit: // the name comes first
			if d.name == "" {
				d.name, _ = strconv.Unquote(n.Value)
			}
		}
		return true
	})
	return d, isDefinition
}

func (s *source) findPublicNames() {
	uses := map[*types.Named]int{}
	for _, d := range s.definitions {
		uses[d.content]++
		s.addPublic(d.reply)
		for field := range publicFields(d.content) {
			s.addPublic(field.Type())
		}
	}
	for _, name := range unreferenced {
		if object := s.pkg.Scope().Lookup(name); object != nil {
			s.addPublic(object.Type())
		}
	}
	for _, d := range s.definitions {
		s.apiNames[d.variable] = d.name
		if uses[d.content] == 1 && !s.publicTypes[d.content] {
			s.apiNames[d.content.Obj().Name()] = d.name
		}
	}
	for _, d := range s.definitions {
		s.addPublic(d.content)
	}
}

func (s *source) addPublic(t types.Type) {
	switch t := types.Unalias(t).(type) {
	case interface{ Elem() types.Type }: // a pointer, slice or map
		s.addPublic(t.Elem())
	case *types.Named:
		for argument := range t.TypeArgs().Types() {
			s.addPublic(argument)
		}
		if s.publicTypes[t] || t.TypeArgs() != nil {
			return
		}
		if _, isStruct := t.Underlying().(*types.Struct); !isStruct {
			s.addPublic(t.Underlying())
			return
		}
		s.publicTypes[t] = true
		for field := range publicFields(t) {
			s.addPublic(field.Type())
		}
	}
}

// publicFields returns the JSON names of the fields that clients see. An embedded struct has none.
func publicFields(t types.Type) map[*types.Var]string {
	fields := map[*types.Var]string{}
	structure, _ := t.Underlying().(*types.Struct)
	for i := 0; structure != nil && i < structure.NumFields(); i++ {
		name, _, _ := strings.Cut(reflect.StructTag(structure.Tag(i)).Get("json"), ",")
		if field := structure.Field(i); name != "-" && (field.Embedded() || field.Exported() && name != "") {
			fields[field] = name
		}
	}
	return fields
}
