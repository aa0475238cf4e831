package httpapi

import (
	"net/http"
	"regexp"
	"strconv"
	"strings"
)

// oneRange matches one byte range: "100-199", "100-" (to the end) or "-100" (the last 100 bytes), but not "-0". Numbers
// have at most 18 digits, so that they fit into an int64.
const oneRange = `(?:[0-9]{1,18}-[0-9]{0,18}|-[1-9][0-9]{0,17})`

// rangesSyntax is the syntax of the Range header with the unit "bytes" (RFC 9110, 14.1.1), for at most 16 ranges. The
// number is limited because each range can cause a request to the storage.
var rangesSyntax = regexp.MustCompile(`^(?i:bytes)=(` + oneRange + `(?:, *` + oneRange + `){0,15})$`)

// normalizeRange prepares the Range header for http.ServeContent. It removes the header if the client should get the
// whole file: for malformed or too many ranges, for an empty file, and for methods other than GET (RFC 9110, 14.2
// permits this). It returns the offset at which the first range starts, so that the caller can open the file there.
func normalizeRange(r *http.Request, size int64) (start int64) {
	// Several Range headers count as malformed: they are joined with ";", which rangesSyntax does not allow.
	header := strings.Join(r.Header.Values("Range"), ";")
	match := rangesSyntax.FindStringSubmatch(header)
	if match == nil || size == 0 || r.Method != http.MethodGet {
		r.Header.Del("Range")
		return 0
	}
	ranges := match[1]
	r.Header.Set("Range", "bytes="+ranges) // http.ServeContent accepts the unit only in lower case
	firstRange, _, _ := strings.Cut(ranges, ",")
	from, to, _ := strings.Cut(firstRange, "-")
	if from != "" {
		start, _ = strconv.ParseInt(from, 10, 64) // only digits, because the syntax was checked
		return start
	}
	suffixLength, _ := strconv.ParseInt(to, 10, 64) // "-100" means the last 100 bytes
	return max(size-suffixLength, 0)
}
