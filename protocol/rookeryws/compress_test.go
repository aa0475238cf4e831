package rookeryws

import (
	"bytes"
	"hash/crc32"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestDictionaryNeverChanges(t *testing.T) {
	t.Parallel()
	if sum := crc32.ChecksumIEEE(dictionary); sum != 0x3f75625d {
		t.Errorf("the checksum is %#x: another dictionary needs another version of the protocol", sum)
	}
	if !strings.Contains(strings.ReplaceAll(manual(t), "\n\t", ""), "\n"+Dictionary+"\n") {
		t.Error("the manual has another dictionary")
	}
}

func TestCredentialsAreNotCompressed(t *testing.T) {
	t.Parallel()
	for _, op := range protocol.Operations() {
		if found := credentialsIn(op.ResponseType(), map[reflect.Type]bool{}); found != nil && CompressesReply(op.Name, minReplyBytes) {
			t.Errorf("the reply to %s is compressed, and has %v", op.Name, found)
		}
	}
	for name, payload := range protocol.EventPayloads() {
		if found := credentialsIn(payload, map[reflect.Type]bool{}); (found == nil) != CompressesEvent(name, minEventBytes) {
			t.Errorf("%s has the credentials %v; want it compressed exactly if it has none", name, found)
		}
	}
}

var credentialName = regexp.MustCompile(`(Token|Secret|Password|Code|Key|Ticket)s?$`)

func credentialsIn(t reflect.Type, seen map[reflect.Type]bool) (found []string) {
	if seen[t] {
		return nil
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return credentialsIn(t.Elem(), seen)
	case reflect.Struct:
		for f := range t.Fields() {
			if credentialName.MatchString(f.Name) && f.Type.Kind() != reflect.Bool && !strings.HasSuffix(f.Name, "ContinuationToken") {
				found = append(found, t.Name()+"."+f.Name)
			}
			found = append(found, credentialsIn(f.Type, seen)...)
		}
	default:
	}
	return found
}

func TestExpandRefusesDamagedFrames(t *testing.T) {
	t.Parallel()
	large := Compress(AppendOK(nil, 1, make([]byte, maxReplyBytes)))
	for name, frame := range map[string][]byte{"too large": large, "cut off": large[:20], "empty": []byte("{\"n\":1,\n")} {
		if _, err := Expand(frame); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

func FuzzExpand(f *testing.F) {
	f.Add([]byte(Dictionary))
	f.Add(Compress([]byte(`{"n":1,` + Dictionary)))
	f.Add(EncodePage(1, &protocol.CompressedPage{Shared: []byte(",\n")}))
	f.Fuzz(func(t *testing.T, data []byte) {
		_, _ = Expand(data)
		frame := AppendOK(nil, 7, data[:min(len(data), maxReplyBytes/2)])
		if got, err := Expand(Compress(frame)); err != nil || !bytes.Equal(got, frame) {
			t.Errorf("%q became %q, %v", frame, got, err)
		}
	})
}
