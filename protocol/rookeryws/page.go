package rookeryws

import (
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
)

// EncodePage returns a reply for a binary frame: one line of JSON, and then the shared bytes of the page.
func EncodePage(id int64, page *protocol.CompressedPage) []byte {
	const usualHeadBytes, usualNumberBytes = 64, 6
	b := make([]byte, 0, usualHeadBytes+usualNumberBytes*(len(page.Counts)+len(page.Mine))+len(page.Shared))
	b = strconv.AppendInt(append(b, `{"id":`...), id, 10)
	b = appendNumbers(append(b, `,"counts":`...), page.Counts)
	b = appendNumbers(append(b, `,"mine":`...), page.Mine)
	return append(append(b, "}\n"...), page.Shared...)
}

func appendNumbers(b []byte, list []int) []byte {
	b = append(b, '[')
	for _, n := range list {
		b = strconv.AppendInt(appendSeparator(b), int64(n), 10)
	}
	return append(b, ']')
}
