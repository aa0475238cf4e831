// Package trace follows one request through actors and nodes, with OpenTelemetry. A message that Ada sends gives these
// spans, on as many nodes as it passes:
//
//	message.send          the edge that received the request
//	└─ channel            the actor that runs the channel, until it replies
//	   ├─ commit          from the write queue to the answer of Postgres
//	   ├─ deliver         the relay of a node writes the event to sockets
//	   └─ deliver         the relay of another node does the same
//
// The edge calls Start. Messages between actors carry Span.AsParent in a field, as protocol.Command and protocol.Fanout
// do, and the receiver calls Continue.
//
// # Concurrency
//
// Setup runs before the first request. Everything else may be called from any goroutine. A background goroutine sends
// the spans; if the receiver is too slow, spans are lost and requests do not wait.
//
// Tracing is off unless Setup finds a receiver. A request that is not traced costs almost nothing. Libraries trace with
// the global provider of OpenTelemetry, which this package does not set.
package trace
