package servertest

import (
	"net"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/netns"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestChartOnIPv6 starts two nodes with the addresses that the Helm chart gives to pods that have only IPv6.
func TestChartOnIPv6(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	const hostIP = "2001:db8::1"
	pods, podIPs := []netns.Namespace{netns.New(t), netns.New(t)}, []string{"fd00::1", "fd00::2"}
	netns.Connect(t, "eth0", pods[0], podIPs[0], pods[1], podIPs[1])
	directURL, files := pgtest.URL(t), t.TempDir()
	var nodes []*node
	for i := range pods {
		_, port, _ := net.SplitHostPort(freeAddr(t))
		n := startNode(t, programPrefix+pods[i].WrapWithHosts(t, testenv.Server(t), "chat-nodes", podIPs...),
			"--database-url", pods[i].ServeDatabase(t, podIPs[i], directURL), "--files", files, "--listen", "0.0.0.0:"+port,
			"--cluster-listen", strings.ReplaceAll(clusterListenOfChart(t), "$(POD_IP)", podIPs[i]), "--join", "chat-nodes:7946",
			"--livekit-url", "", "--voice", "on", "--media-address", hostIP)
		t.Cleanup(n.crash) // a drain takes time
		// Like probes and the Service, the test connects to the pod's address.
		n.addr = "127.0.0.1:" + port
		pods[i].PublishAt(t, n.addr, net.JoinHostPort(podIPs[i], port))
		pods[i].Publish(t, n.profile)
		nodes = append(nodes, n)
	}
	awaitCluster(t, nodes)

	owner, err := nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	scene := &callScene{t: t, ownerUser: voiceUser{id: owner.UserID, api: nodes[0].api().WithToken(owner.Token)}}
	channel := scene.newVoiceChannel(owner.Community, "voice")
	for _, n := range nodes { // one of them forwards the message, and one the call
		user := voiceUser{id: owner.UserID, api: n.api().WithToken(owner.Token)}
		scene.callAs(user, "POST", "/api/messages", load.MessageBody(owner.General, "hello"), nil)
		awaitCandidate(t, n, user.token(t, channelTokenPath, channel), hostIP)
	}
}

func clusterListenOfChart(t *testing.T) string {
	t.Helper()
	template, err := os.ReadFile("../../../deploy/helm/templates/_variables.tpl")
	match := regexp.MustCompile(`"ROOKERY_CLUSTER_LISTEN" \(dict "value" "(.+)"\)`).FindSubmatch(template)
	if match == nil {
		t.Fatalf("the chart has no ROOKERY_CLUSTER_LISTEN: %v", err)
	}
	return string(match[1])
}

// awaitCandidate joins a call, and waits until the media server offers an address.
func awaitCandidate(t *testing.T, n *node, token protocol.VoiceToken, ip string) {
	t.Helper()
	ctx := within(t)
	signaling, _, err := websocket.DefaultDialer.DialContext(ctx, "ws://"+n.addr+"/rtc?protocol=15&access_token="+token.Token, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer signaling.Close()
	deadline, _ := ctx.Deadline()
	_ = signaling.SetReadDeadline(deadline)
	for {
		_, frame, err := signaling.ReadMessage()
		if err != nil {
			t.Fatalf("the media server has not offered %s: %v", ip, err)
		}
		if strings.Contains(string(frame), " "+ip+" ") { // candidates are text within the binary message
			return
		}
	}
}
