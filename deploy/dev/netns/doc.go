// Package netns gives tests network namespaces, in which they can set addresses and firewall rules.
//
// Only root of a Linux machine can create namespaces. Elsewhere, the tests skip. The package never configures the machine's
// own namespace: connections between it and the others go through forwarders in the test's process.
//
// # Concurrency
//
// All functions may be called from parallel tests. Run and Publish don't work in cleanup functions, because they end
// with the test's context.
package netns
