package protocol

import (
	"encoding/json"
	"time"
)

// ErrorDetails repeats as data what the text of an error says, so that clients can say it in their own words. The error's code
// determines which fields are set.
type ErrorDetails struct {
	BrokenRules []BrokenRule `json:"brokenRules,omitempty"` // with VALIDATION_FAILED
	Communities []string     `json:"communities,omitempty"` // with LAST_ADMIN: their names, if the caller may know them
	SecondStep  *SecondStep  `json:"secondStep,omitempty"`  // with SECOND_FACTOR_REQUIRED
	MaxBytes    int64        `json:"maxBytes,omitempty"`    // with FILE_TOO_LARGE
	MimeType    string       `json:"mimeType,omitempty"`    // with FILE_TYPE_NOT_ALLOWED, if the server refuses it everywhere
	Address     string       `json:"address,omitempty"`     // with IMPORT_SOURCE_UNREACHABLE: host and port
	Diagnosis   string       `json:"diagnosis,omitempty"`   // with IMPORT_SOURCE_UNREADABLE: what the database or its driver says

	Entry   string        `json:"entry,omitempty"`   // with VALIDATION_FAILED: the bad element of a list
	AutoMod *AutoModBlock `json:"autoMod,omitempty"` // with AUTOMOD_BLOCKED
	Ban     *ServerBan    `json:"ban,omitempty"`     // with ACCOUNT_BANNED, for a login with correct credentials

	Current json.RawMessage `json:"current,omitempty"` // with EDIT_CONFLICT: the stored values of the fields that conflict with base
}

// BrokenRule names a field of a request and the validation rule that it breaks.
//
// It is a FieldError without its text.
type BrokenRule struct {
	Field string `json:"field"`
	Rule  string `json:"rule"`
	Limit int    `json:"limit,omitempty"`
}

// With returns a copy of the error that has these details.
func (e *Error) With(details ErrorDetails) *Error {
	detailed := *e
	detailed.Details = &details
	return &detailed
}

// ShownDetails returns the details that clients see, or nil if there are none.
func (e *Error) ShownDetails() *ErrorDetails {
	if len(e.Fields) == 0 {
		return e.Details
	}
	details := ValueOr(e.Details, ErrorDetails{})
	details.BrokenRules = make([]BrokenRule, len(e.Fields))
	for i, f := range e.Fields {
		details.BrokenRules[i] = BrokenRule{Field: f.Field, Rule: f.Rule, Limit: f.Limit}
	}
	return &details
}

// ErrorFields tell programs what has failed and whether to try again, over REST and Socket.IO.
type ErrorFields struct {
	ErrorCode    Reason `json:"errorCode"`
	Retryable    bool   `json:"retryable"`
	RetryAfterMs int64  `json:"retryAfterMs,omitempty"`
}

// ShownFields returns the ErrorFields of an error. As in Semaphore Chat, more errors are retryable than for Retryable.
func (e *Error) ShownFields() ErrorFields {
	return ErrorFields{
		ErrorCode: e.ErrorCode(), Retryable: e.Retryable() || e.Code == CodeInternal || e.Code == CodeSlowMode,
		RetryAfterMs: (e.RetryAfter + time.Millisecond - 1).Milliseconds(),
	}
}
