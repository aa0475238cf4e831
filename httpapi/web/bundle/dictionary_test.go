package main

import (
	"bytes"
	"encoding/json"
	"maps"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// expandingScript reads a list of binary frames, and prints what the client makes of each.
const expandingScript = `
import { readFileSync } from "node:fs";
import { expandingPages } from "./compressed-page";
const socket = expandingPages({ received: console.log }, (error) => console.log(String(error)));
for (const frame of JSON.parse(readFileSync(0))) socket.received(new Uint8Array(Buffer.from(frame, "base64")).buffer);`

func TestClientExpandsEveryEvent(t *testing.T) {
	testenv.Part(t, "client")
	t.Parallel()
	node := testenv.Program(t, "node")
	// The client decompresses this one in several chunks, which end inside characters.
	texts := [][]byte{rookeryws.AppendOK(nil, 1, []byte(`"`+strings.Repeat("ä👋.", 100_000)+`"`))}
	payloads := protocol.EventPayloads()
	testenv.Check(t, func(t *rapid.T) {
		for i, name := range slices.Sorted(maps.Keys(payloads)) {
			payload := reflect.New(payloads[name])
			fillRandomly(t, payload.Elem(), 8)
			d, err := json.Marshal(payload.Interface())
			if err != nil {
				t.Fatal(name, err)
			}
			text := rookeryws.AppendEventTail(rookeryws.AppendEventHead(nil, int64(i)), rookeryws.Event{Name: name, D: d})
			if got, err := rookeryws.Expand(rookeryws.Compress(text)); err != nil || !bytes.Equal(got, text) {
				t.Fatalf("%s became %s, %v", text, got, err)
			}
			texts = append(texts, text)
		}
	})
	frames := make([][]byte, len(texts))
	for i, text := range texts {
		frames[i] = rookeryws.Compress(text)
	}
	script, err := runEsbuild(api.BuildOptions{
		Stdin: &api.StdinOptions{Contents: expandingScript, ResolveDir: "../client/sdk"}, Bundle: true, Platform: api.PlatformNode,
	})
	if err != nil {
		t.Fatal(err)
	}
	input, _ := json.Marshal(frames)
	client := exec.CommandContext(t.Context(), node, "--eval", string(script.OutputFiles[0].Contents))
	client.Stdin = bytes.NewReader(input)
	output, err := client.CombinedOutput()
	for _, text := range texts {
		var got []byte
		if got, output, _ = bytes.Cut(output, []byte("\n")); err != nil || !bytes.Equal(got, text) {
			t.Fatalf("%.2000s became %.2000s, %v", text, got, err)
		}
	}
}

// fillRandomly leaves some parts of the value zero, and all that are deeper than depth.
func fillRandomly(t *rapid.T, v reflect.Value, depth int) {
	switch {
	case depth == 0, !v.CanSet(), v.Type() == reflect.TypeFor[protocol.ActionSet](), rapid.IntRange(0, 4).Draw(t, "skip") == 4:
	case v.Type() == reflect.TypeFor[json.RawMessage]():
		var m protocol.Message
		fillRandomly(t, reflect.ValueOf(&m).Elem(), depth-1)
		v.SetBytes(m.AppendJSON(nil))
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillRandomly(t, v.Elem(), depth-1)
	case v.Kind() == reflect.Struct:
		for _, field := range v.Fields() {
			fillRandomly(t, field, depth-1)
		}
	case v.Kind() == reflect.Slice:
		size := rapid.IntRange(0, 2).Draw(t, "size")
		v.Set(reflect.MakeSlice(v.Type(), size, size))
		fallthrough
	case v.Kind() == reflect.Array:
		for i := range v.Len() {
			fillRandomly(t, v.Index(i), depth-1)
		}
	case v.Kind() == reflect.String:
		v.SetString(rapid.String().Draw(t, "text"))
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.CanInt(), v.CanUint():
		v.Set(reflect.ValueOf(rapid.Byte().Draw(t, "number")).Convert(v.Type()))
	}
}
