package protocol

// ReasonEditConflict is the reason of ErrEditConflict.
var ReasonEditConflict = defineReason("EDIT_CONFLICT")

// ErrEditConflict refuses a change of a value that someone else has changed since the client read it.
var ErrEditConflict = Conflict(ReasonEditConflict, "Someone else has changed this in the meantime. Read it again, and repeat your change")
