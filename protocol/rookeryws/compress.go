package rookeryws

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/klauspost/compress/flate"

	"github.com/rookery-chat/rookery/protocol"
)

// Dictionary is the preset dictionary of version 2: what the most frequent events have in common. A field that it lacks only
// costs bytes. Never change it: released clients would decode other text, without an error.
const Dictionary = `"ev":"reactionAdded","d":{"messageId":"","reaction":{"emoji":"","userIds":[""],"count":1},"channelId":"` +
	`"ev":"userTyping","d":{"userId":"","isTyping":true,"displayName":null,"avatarUrl":null,"nickname":"` +
	`"ev":"newDirectMessage","ch":"dm:","channelId":null,"replyToId":"","replyTo":{"type":"USER_MENTION",` +
	`"ev":"newMessage","ch":"channel:","ep":1,"seq":1,"rev":1,"d":{"message":{"id":"","channelId":"",` +
	`"directMessageGroupId":null,"authorId":"","sentAt":"20Z","editedAt":null,"deletedAt":null,"pendingAttachments":0,` +
	`"searchText":"","pinned":false,"pinnedAt":null,"pinnedBy":null,"deletedBy":null,"deletedByReason":null,` +
	`"parentMessageId":null,"replyCount":0,"lastReplyAt":null,"spans":[{"id":"","messageId":"","position":0,` +
	`"type":"PLAINTEXT","text":"","userId":null,"specialKind":null,"communityId":null,"aliasId":null}],"reactions":[],` +
	`"attachments":[]},"sender":{"user":{"id":"","username":"","displayName":"","avatarUrl":"","role":"USER"},` +
	`"member":{"communityId":"","roleIds":[""]}}}}`

// The sizes of JSON that the server compresses. A reply must save more than an event, whose receivers share the work.
// An event must be done sooner, because other sockets wait for it.
const (
	minEventBytes = 256
	maxEventBytes = 64 << 10
	minReplyBytes = 1 << 10
	maxReplyBytes = 1 << 20
)

// compressionLevel is among the levels that reset a compressor without clearing its tables.
const compressionLevel = 5

// compressedOperations has prefixes of the operations whose replies are compressed. None may contain a credential: whoever can put
// text beside one could guess it from the compressed size.
var compressedOperations = []string{
	"start.", "message.", "dm.", "thread.", "post.", "pin.", "channel.", "category.", "role.", "permission.", "nickname.", "emoji.",
	"member.", "friend.", "receipt.", "user.multi", "notification.list", "saved.list",
}

// CompressesReply reports whether version 2 compresses a reply of this size to an operation.
func CompressesReply(op string, size int) bool {
	return size >= minReplyBytes && size <= maxReplyBytes &&
		slices.ContainsFunc(compressedOperations, func(prefix string) bool { return strings.HasPrefix(op, prefix) })
}

// CompressesEvent reports whether version 2 compresses an event with a payload of this size.
func CompressesEvent(name string, size int) bool {
	return size >= minEventBytes && size <= maxEventBytes && name != protocol.EventInteractionCreated.Name // has a token
}

// A compressor takes about a megabyte, so no socket has its own.
var (
	dictionary  = []byte(Dictionary)
	compressors = sync.Pool{New: func() any {
		w, _ := flate.NewWriterDict(nil, compressionLevel, dictionary) // fails only for unknown levels
		return w
	}}
	decompressors = sync.Pool{New: func() any { return flate.NewReader(nil) }}
)

// Compress returns the binary form of a reply or a numbered event. The first member, "id" or "n", stays as it is.
func Compress(frame []byte) []byte {
	headSize := bytes.IndexByte(frame, ',') + 1
	return AppendCompressedTail(bytes.Clone(frame[:headSize]), frame[headSize:])
}

// AppendCompressedTail appends the binary form of what follows a frame's first member.
func AppendCompressedTail(dst, tail []byte) []byte {
	compressed := bytes.NewBuffer(append(dst, '\n'))
	w := compressors.Get().(*flate.Writer)
	defer compressors.Put(w)
	w.Reset(compressed)
	_, _ = w.Write(tail) // writing to a buffer never fails
	_ = w.Close()
	return compressed.Bytes()
}

// CutCompressed splits a result of Compress. It reports false for any other frame, including a compressed page.
func CutCompressed(frame []byte) (head, compressed []byte, ok bool) {
	headSize := bytes.IndexByte(frame, ',') + 1
	compressed, ok = bytes.CutPrefix(frame[headSize:], []byte("\n"))
	return frame[:headSize], compressed, ok
}

// Expand reverses Compress, and returns any other frame as it is.
func Expand(frame []byte) ([]byte, error) {
	head, compressed, ok := CutCompressed(frame)
	if !ok {
		return frame, nil
	}
	r := decompressors.Get().(io.Reader)
	defer decompressors.Put(r)
	_ = r.(flate.Resetter).Reset(bytes.NewReader(compressed), dictionary) // never fails
	text := bytes.NewBuffer(bytes.Clone(head))
	size, err := text.ReadFrom(io.LimitReader(r, maxReplyBytes+1))
	if err != nil {
		return nil, fmt.Errorf("decompress a frame: %w", err)
	}
	if size > maxReplyBytes {
		return nil, errors.New("decompress a frame: too large")
	}
	return text.Bytes(), nil
}
