package persistence

import "github.com/rookery-chat/rookery/protocol"

// PreviewPath returns the path of a smaller version of an image. Its number is the revision, followed by four digits for
// the width. It has the form of ScaledPath, so that nodes of earlier releases delete it with its file too.
func PreviewPath(id protocol.FileID, width int) string {
	return ScaledPath(id, protocol.PreviewRevision*10_000+width)
}
