package boundedjsontest

import (
	"encoding/json"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

const bodySize = 512 << 10

// FillLists calls decode with bodies that each fill one list or map of a request type, at any depth. It fails the test if
// decode allocates more than a small multiple of the body. It returns the number of lists.
func FillLists(t *testing.T, request reflect.Type, decode func(body []byte)) int {
	t.Helper()
	templates := listsIn(request, nil)
	for _, template := range templates {
		for _, element := range []string{"{}", "0", `""`, `{"":[0]}`} {
			if strings.Contains(template, "{*}") {
				element = `"":` + element
			}
			// Shorter lists pass the limits, and are decoded. A slice that grows allocates five times its final size.
			for count, maxBytes := range map[int]uint64{
				bodySize / (len(element) + 1): 4 * bodySize, boundedjson.MaxElements: 8 * bodySize, 2000: 8 * bodySize, 500: 4 * bodySize,
			} {
				body := []byte(strings.Replace(template, "*", strings.Repeat(element+",", count-1)+element, 1))
				if allocated := AllocatedBy(func() { decode(body) }); allocated > maxBytes {
					t.Errorf("%v: %s with %d times %s has %d bytes and allocates %d", request, template, count, element, len(body), allocated)
				}
			}
		}
	}
	return len(templates)
}

// AllocatedBy returns the bytes that f allocates.
func AllocatedBy(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

// listsIn returns a JSON text for each list or map in a type, with a star for its elements.
func listsIn(t reflect.Type, outer []reflect.Type) (templates []string) {
	within := func(format string, inner reflect.Type) {
		if slices.Contains(outer, t) {
			return
		}
		for _, template := range listsIn(inner, append(outer, t)) {
			templates = append(templates, fmt.Sprintf(format, template))
		}
	}
	switch v := reflect.New(t).Interface().(type) {
	case boundedjson.Wrapper:
		return listsIn(v.WrappedType(), outer)
	case *any, *json.RawMessage:
		return []string{"[*]", `{"a":[*]}`}
	case json.Unmarshaler:
		templates = []string{"[*]"}
	}
	switch t.Kind() {
	case reflect.Pointer:
		return listsIn(t.Elem(), outer)
	case reflect.Slice:
		templates = []string{"[*]"}
		within("[%s]", t.Elem())
	case reflect.Map:
		templates = []string{"{*}"}
		within(`{"a":%s}`, t.Elem())
	case reflect.Struct:
		for _, f := range reflect.VisibleFields(t) {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "-" {
				within(`{"`+name+`":%s}`, f.Type)
			}
		}
	default:
	}
	return templates
}
