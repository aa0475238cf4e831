package sfu

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"

	"github.com/livekit/protocol/livekit"
	"google.golang.org/protobuf/proto"
)

// Limits of the request that opens a signaling connection.
const (
	maxJoinRequest = 256 << 10 // bytes, after decompression
	maxJoinTracks  = 20        // LiveKit would answer each one, and a few compressed bytes hold thousands
)

var signalPaths = []string{"/rtc", "/rtc/validate", "/rtc/v1", "/rtc/v1/validate"}

// checkJoin checks a request that opens or validates a signaling connection.
func checkJoin(r *http.Request) error {
	if !slices.Contains(signalPaths, r.URL.Path) {
		return errors.New("unknown signaling path")
	}
	if r.ContentLength != 0 { // the LiveKit of a 1.2.0 node would read parameters from a form, such as "publish"
		return errors.New("a signaling request must have no body")
	}
	join, err := decodeJoinRequest(r.URL.Query().Get("join_request")) // clients can send tracks and an offer ahead
	if err != nil {
		return fmt.Errorf("invalid join_request: %w", err)
	}
	if len(join.AddTrackRequests) > maxJoinTracks {
		return fmt.Errorf("join_request has more than %d tracks", maxJoinTracks)
	}
	return nil
}

func decodeJoinRequest(parameter string) (*livekit.JoinRequest, error) {
	data, err := base64.URLEncoding.DecodeString(parameter)
	if err != nil {
		return nil, err
	}
	var wrapper livekit.WrappedJoinRequest
	if err := proto.Unmarshal(data, &wrapper); err != nil {
		return nil, err
	}
	var content io.Reader = bytes.NewReader(wrapper.JoinRequest)
	if wrapper.Compression == livekit.WrappedJoinRequest_GZIP {
		if content, err = gzip.NewReader(content); err != nil {
			return nil, err
		}
	}
	if data, err = io.ReadAll(io.LimitReader(content, maxJoinRequest+1)); err != nil {
		return nil, err
	}
	if len(data) > maxJoinRequest {
		return nil, errSignalTooLarge
	}
	join := new(livekit.JoinRequest)
	return join, decodeSignal(data, false /* isJSON */, join)
}
