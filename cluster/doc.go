// Package cluster connects the nodes of a cluster: it knows which nodes are members, decides which member runs an
// actor, and delivers messages to it. It knows nothing about chat.
//
// # Terms
//
//   - A virtual actor has a kind and an id. Its node, one of the members, starts it with the first message. The exception is
//     a protocol.ForRunningActor, which the node answers itself if the actor runs nowhere.
//   - To release an activation means to ask it to save its state and to stop.
//   - A named actor (Node.Spawn) runs on the node that started it. Other nodes reach it by node id and name.
//   - A hostedActor is an activation or a named actor on this node.
//   - A view is the list of members as one node knows it. The topology is the present view and the recent views.
//   - Gossip carries the descriptions of nodes and detects their failure, with package memberlist. It starts at the seeds,
//     the addresses in Config.Join. Being in gossip makes no node a member.
//   - Remoting writes messages to other nodes, with package protoactor-go, which also runs the actors. In that package,
//     Props say how to create an actor, a PID is its address, and its mailbox is the queue of its messages.
//   - The referee stores the table of members. A node is admitted when it reaches all members over gossip and remoting. It
//     is put out when it stops responding, loses the referee, or has a broken link to another member (referee.go).
//   - A term is the life of a node under one id. A node that is out waits under a new id until it can rejoin (term.go).
//   - A node serves, which means that it runs and asks virtual actors, only while it has a lease (lease.go).
//   - A draining member runs no actors, because it is about to leave or has not joined completely.
//   - An ask is a message whose sender waits for the answer. A signal is a control message that this package sends
//     to another node. Every message between nodes is a wirepb.Envelope.
//   - An outbox collects the messages to one node, and remoting writes them as one bundle (outbox.go).
//   - A node is interested in keys. Publish sends a message only to the nodes that are interested in one of its keys.
//   - A recovery follows when messages to named actors were lost: the node calls its OnLoss functions.
//
// The path of an ask to a virtual actor on another node, and of its answer:
//
//	asking node                             actor's node
//	Ask ─ view ─ peerQueue ─ remoting ───► inboundEndpoint ─ activations ─ actor
//	 ▲                                                                       │
//	 └─────────────────────── answer, found by request id ◄──────────────────┘
//
// # Concurrency
//
// Every method of Node may be called from any goroutine. An actor must use AskAsync and not Ask: otherwise its mailbox
// would wait for another actor. Kind.Props and the actor's producer must not block, because they may run on the
// goroutine that reads a connection.
//
// Messages from one goroutine to one actor arrive in order, unless the actor stops or moves, or a connection
// breaks. A message to an actor of the same node is not copied, so the sender must not change it afterwards.
//
// A panic in an actor, a callback, an encoder or a decoder is logged, and fails only the work at hand.
//
// # Guarantees
//
// Send delivers at most once. Ask delivers at least once before its deadline, so the message must be idempotent or
// carry an id. An actor may run on two nodes for a moment, for example after a paused node resumes. Storage must
// therefore reject the writes of the older activation; this package does not do that.
//
// # Design
//
//   - The receiving node checks that it runs the actor. So a sender with an outdated view cannot start it on the wrong node.
//   - There is no quorum: with two nodes, one node could not continue after the other has failed. The referee decides
//     instead. The table with heartbeats, votes and a version follows Orleans. Waiting until reports have settled, keeping
//     the larger side, and putting out nodes that are only indirectly connected follow Akka's split brain resolver.
//   - Actors move as soon as a node is put out, because storage rejects its writes. Only Confirm waits for its lease to end.
//
// # Security
//
// Config.Secret encrypts gossip. Remoting uses mutual TLS, with a key that is derived from that secret or with the
// certificates of Config.TLS. A node trusts every node that passes these checks.
package cluster
