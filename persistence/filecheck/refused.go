package filecheck

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// ParseTypes reads a comma-separated list of media types, such as "video/*, application/zip".
func ParseTypes(list string) []string {
	var types []string
	for entry := range strings.SplitSeq(strings.ToLower(list), ",") {
		if entry = strings.TrimSpace(entry); entry != "" {
			types = append(types, entry)
		}
	}
	return types
}

// CheckTypes returns an error for the first malformed entry of a list from ParseTypes.
func CheckTypes(types []string) error {
	for _, t := range types {
		main, isWildcard := strings.CutSuffix(t, "/*")
		isValid := isWellFormedType(t) || (isWildcard && isTypeOrSubtype(main))
		if !isValid {
			return fmt.Errorf("%q is no media type such as application/zip or video/*", t)
		}
	}
	return nil
}

// isWellFormedType reports whether a text is a media type of at most 127 characters, without parameters (RFC 6838, 4.2).
func isWellFormedType(s string) bool {
	main, sub, _ := strings.Cut(s, "/")
	return len(s) <= 127 && isTypeOrSubtype(main) && isTypeOrSubtype(sub)
}

// isTypeOrSubtype reports whether a text is valid before or after the slash of a media type.
func isTypeOrSubtype(s string) bool {
	for i, c := range []byte(s) {
		isAlphanumeric := c >= 'a' && c <= 'z' || c >= '0' && c <= '9'
		isAllowedSymbol := i > 0 && strings.IndexByte("!#$&-^_.+", c) >= 0 // a symbol must not come first
		if !isAlphanumeric && !isAllowedSymbol {
			return false
		}
	}
	return s != ""
}

// detectedWindowsProgram is the type that package mimetype detects from the content of a Windows program.
const detectedWindowsProgram = "application/vnd.microsoft.portable-executable"

// windowsPrograms are the types that browsers and operators use for Windows programs.
var windowsPrograms = []string{
	detectedWindowsProgram, "application/x-msdownload", "application/x-msdos-program",
	"application/x-ms-dos-executable", "application/x-dosexec", "application/x-exe", "application/exe",
}

// checkRefused returns an error if a file has a type that the operator refuses. It checks the type that the client
// declared, the type detected from head (the first bytes of the file), and the type with which the file would be
// stored.
func checkRefused(refused []string, declared string, head []byte) error {
	if len(refused) == 0 {
		return nil
	}
	fileTypes := []string{declared, detectedTypeName(head), storedType(declared, head)}
	detected := detectType(head) // the detected type as a *mimetype.MIME
	if slices.Contains(windowsPrograms, declared) || detected.Is(detectedWindowsProgram) {
		fileTypes = append(fileTypes, windowsPrograms...) // the operator may have refused any of these names
	}
	for _, refusedType := range refused {
		prefix, isWildcard := strings.CutSuffix(refusedType, "*")
		canonical := canonicalType(refusedType) // if a type has several names, the one that this server stores
		for _, fileType := range fileTypes {
			if fileType == canonical || (isWildcard && strings.HasPrefix(fileType, prefix)) {
				return protocol.ErrTypeRefused(refusedType)
			}
		}
		if detected.Is(refusedType) { // package mimetype knows alternative names of types that canonicalType does not
			return protocol.ErrTypeRefused(refusedType)
		}
	}
	return nil
}
