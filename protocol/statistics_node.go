package protocol

import "encoding/json"

// AskStatistics asks a node for its statistics. The answer is *Statistics.
type AskStatistics struct{}

// Statistics contains the statistics of a node. They are raw JSON, because different releases may report different values.
type Statistics struct {
	JSON json.RawMessage `json:"j"`
}
