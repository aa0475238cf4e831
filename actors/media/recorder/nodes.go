package recorder

import (
	"context"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// The methods of this file can reach the recorder of any node. They work only after Recorder.Join has been called.

// RecordingNode returns the node that records a call: mediaServerNode, or this node if that one has left the cluster.
func (r *Recorder) RecordingNode(mediaServerNode string) string {
	if r.isMember(mediaServerNode) {
		return mediaServerNode
	}
	return r.node.ID()
}

// Start asks the recorder of the given node to start a recording.
func (r *Recorder) Start(ctx context.Context, node string, m *protocol.StartRecording) (*protocol.StartedRecording, error) {
	return cluster.ReplyAs[protocol.StartedRecording](r.node.AskNode(ctx, node, actorName, m))
}

// Stop ends a recording of a node and deletes it. If m.OnlyIfRunning is set and the recording has ended, it returns
// protocol.ErrNoReplay. When a node leaves the cluster, its recordings count as ended, unless LiveKit Egress makes them.
func (r *Recorder) Stop(ctx context.Context, node string, m *protocol.StopRecording) error {
	if !r.isMember(node) {
		switch {
		case r.cfg.Egress != nil:
			node = r.node.ID()      // this node stops Egress instead
			m.OnlyIfRunning = false // this node does not know whether Egress still records
		case m.OnlyIfRunning:
			return protocol.ErrNoReplay
		default:
			return nil
		}
	}
	_, err := r.node.AskNode(ctx, node, actorName, m)
	return err
}

func (r *Recorder) isMember(node string) bool {
	_, isInCluster := r.node.View().Member(node)
	return isInCluster
}

// Ask sends a request to the recorder of a node. It returns protocol.ErrNoReplay if the node has left the cluster.
func (r *Recorder) Ask(ctx context.Context, node string, msg any) (any, error) {
	if !r.isMember(node) {
		return nil, protocol.ErrNoReplay
	}
	timeout := readTimeout
	if _, makesClip := msg.(*protocol.MakeClip); makesClip {
		timeout = cutTimeout // longer, because copying media takes time
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return r.node.AskNode(ctx, node, actorName, msg)
}
