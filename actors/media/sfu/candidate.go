package sfu

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net"
	"strconv"
	"strings"

	"github.com/livekit/protocol/livekit"
	"github.com/pion/webrtc/v4"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
)

// forwardedAddresses are those from which a router or a container's host forwards the media ports, the outermost first.
type forwardedAddresses []net.IP

// extendMessage returns the messages that replace one of LiveKit's.
func (f forwardedAddresses) extendMessage(message []byte, isJSON bool) (messages [][]byte) {
	unmarshal, marshal := proto.Unmarshal, proto.Marshal
	if isJSON {
		unmarshal, marshal = protojson.Unmarshal, protojson.Marshal
	}
	var response livekit.SignalResponse
	if unmarshal(message, &response) != nil {
		return [][]byte{message}
	}
	addResponse := func() {
		encoded, _ := marshal(&response) // it has just been decoded
		messages = append(messages, encoded)
	}
	if description := cmp.Or(response.GetOffer(), response.GetAnswer()); description != nil {
		description.Sdp = f.extendSDP(description.Sdp)
		addResponse()
		return messages
	}
	var ice webrtc.ICECandidateInit
	if trickle := response.GetTrickle(); trickle != nil && json.Unmarshal([]byte(trickle.CandidateInit), &ice) == nil {
		for _, ice.Candidate = range f.candidatesFor(ice.Candidate) {
			encoded, _ := json.Marshal(ice) // has only strings and a number
			trickle.CandidateInit, trickle.Final = string(encoded), false
			addResponse()
		}
	}
	return append(messages, message) // last, because it may end the list of candidates
}

func (f forwardedAddresses) extendSDP(sdp string) string {
	var extended strings.Builder
	for line := range strings.Lines(sdp) {
		if strings.HasPrefix(line, "a=candidate:") {
			for _, candidate := range f.candidatesFor(line) {
				extended.WriteString("a=" + candidate + "\r\n")
			}
		}
		extended.WriteString(line)
	}
	return extended.String()
}

// candidatesFor returns copies of an ICE candidate (RFC 8839) with the forwarded addresses. Outer addresses get a lower
// priority, so that calls within the LAN don't depend on the router.
func (f forwardedAddresses) candidatesFor(candidate string) (copies []string) {
	const foundation, transport, priority, address, kind = 0, 2, 3, 4, 7 // positions of fields
	const priorityStep = 1 << 8                                          // the lowest byte is the component
	fields := strings.Fields(candidate)
	if len(fields) <= kind || fields[kind] != "host" {
		return nil
	}
	local := net.ParseIP(fields[address])
	localPriority, err := strconv.Atoi(fields[priority])
	if local == nil || err != nil {
		return nil
	}
	for i, ip := range f {
		if isSameFamily(ip, local) && !ip.Equal(local) {
			// The copies for all interfaces are equal, so browsers keep only one.
			fields[foundation], fields[address] = fmt.Sprintf("candidate:nat%d%s", i, fields[transport]), ip.String()
			fields[priority] = strconv.Itoa(localPriority - (len(f)-i)*priorityStep)
			copies = append(copies, strings.Join(fields, " "))
		}
	}
	return copies
}
