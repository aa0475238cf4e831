// Package metrics publishes the figures of a node: for Prometheus, as JSON at /debug/stats, and to the other nodes of
// the cluster.
//
// A figure is one measured value, such as the number of open connections. Stats has all figures of a node. Each package
// counts its own figures, at the cost of at most one atomic addition per update. They are read only when somebody
// requests them. OfAllNodes reads the Stats of all nodes.
//
// The lists in collector.go give each figure its name in Prometheus. To add a figure, add a field to the Stats of the
// package that counts it, add a line to one of the lists, and describe the figure in deploy/docs/monitoring.md.
//
// # Concurrency
//
// Everything may be called from any goroutine. A scrape reads all figures once.
//
// # Reasons
//
//   - Nodes send each other figures as JSON, so that nodes of two releases can read each other.
//   - Prometheus scrapes every node by itself. The node id is not exported as a label, because it changes with each start,
//     and because Prometheus already adds the label "instance".
package metrics
