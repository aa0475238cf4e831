package protocol

// ClearForwards asks a conversation to delete the content of forwards, because their originals were deleted. The answer
// is *Done when that is stored.
type ClearForwards struct {
	Messages []MessageID `json:"m"` // at most MaxErased
}

// RestoreForwards undoes ClearForwards, because the originals are back.
type RestoreForwards ClearForwards
