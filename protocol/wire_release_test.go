package protocol

import (
	"cmp"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// Nodes of the previous release send the types and keys in this file. A reply type has the name of the first operation
// that uses it, so even moving a Define or renaming a file can change a name.
const releasedWireTypes = "testdata/wire.txt"

// TestRecordWireTypes writes the types of a release into $ROOKERY_TEST_RECORD. Run it in a checkout of that release.
func TestRecordWireTypes(t *testing.T) {
	dir := os.Getenv("ROOKERY_TEST_RECORD")
	if dir == "" {
		t.Skip("needs ROOKERY_TEST_RECORD: it records a release")
	}
	var lines []string
	for name, typ := range WireTypes() {
		lines = append(lines, strings.Join(append([]string{name}, wireKeys(typ, "", 0)...), " ")+"\n")
	}
	slices.Sort(lines)
	if err := os.WriteFile(filepath.Join(dir, "wire.txt"), []byte(strings.Join(lines, "")), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestWireTypesKeepTheirNames(t *testing.T) {
	// Nodes of that release do not need these.
	retired := []string{
		"noticesUnwanted", "messageSeen:t", "messageSeen:a", "messageSeen:p", "messageSeen:p.u", "messageSeen:p.w", "messageSeen:p.r",
		"repeats:p",
	}
	text, err := os.ReadFile(releasedWireTypes)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		name, keys := words[0], words[1:]
		typ, isKnown := WireTypes()[name]
		if isKnown == slices.Contains(retired, name) {
			t.Errorf("the type %s is known: %v", name, isKnown)
		}
		if !isKnown {
			continue
		}
		present := wireKeys(typ, "", 0)
		for _, key := range keys {
			if !slices.Contains(present, key) && !slices.Contains(retired, name+":"+key) {
				t.Errorf("the type %s, now %v, has lost the key %s", name, typ, key)
			}
		}
	}
}

// CBOR silently drops all fields that share a key.
func TestWireKeysAreUnique(t *testing.T) {
	for name, typ := range WireTypes() {
		keys := slices.Sorted(slices.Values(wireKeys(typ, "", 0)))
		for i := 1; i < len(keys); i++ {
			if keys[i] == keys[i-1] {
				t.Errorf("the type %s has two fields with the key %s", name, keys[i])
			}
		}
	}
}

// wireKeys returns the keys with which nodes encode a type, and those of the structs in it, such as "Req.name".
func wireKeys(typ reflect.Type, prefix string, depth int) (keys []string) {
	for typ.Kind() == reflect.Pointer || typ.Kind() == reflect.Slice || typ.Kind() == reflect.Map {
		typ = typ.Elem()
	}
	if typ.Kind() != reflect.Struct || depth == 2 {
		return nil
	}
	for _, f := range reflect.VisibleFields(typ) {
		key, _, _ := strings.Cut(cmp.Or(f.Tag.Get("cbor"), f.Tag.Get("json")), ",")
		if !f.IsExported() || key == "-" || f.Anonymous && key == "" {
			continue
		}
		key = prefix + cmp.Or(key, f.Name)
		keys = append(append(keys, key), wireKeys(f.Type, key+".", depth+1)...)
	}
	return keys
}
