package main

import (
	"slices"
	"strings"

	"github.com/livekit/livekit-server/pkg/clientconfiguration"
	"github.com/livekit/protocol/livekit"
)

const (
	mimeH264 = "video/h264"
	mimeVP8  = "video/vp8"
)

// restrictVP8 forbids VP8 to all browsers that may publish H.264, see "Codecs" in package sfu. It changes a global
// variable of LiveKit, so call it before the server is created.
func restrictVP8() {
	builtIn := clientconfiguration.StaticConfigurations // LiveKit's own rules
	noVP8 := &livekit.DisabledCodecs{Publish: []*livekit.Codec{{Mime: mimeVP8}}}
	clientconfiguration.StaticConfigurations = append(slices.Clip(builtIn), clientconfiguration.ConfigurationItem{
		Match:         mayPublishH264{rules: clientconfiguration.NewStaticClientConfigurationManager(builtIn)},
		Configuration: &livekit.ClientConfiguration{DisabledCodecs: noVP8},
		Merge:         true, // with LiveKit's own rules for the client
	})
}

// firefoxSystemsWithH264 are the systems on which Firefox can publish H.264. LiveKit's own rules allow it on
// Linux too, where it depends on a plugin that many installations lack.
var firefoxSystemsWithH264 = []string{"windows", "mac os x", "ios"}

// mayPublishH264 is the condition of the rule that restrictVP8 adds. It matches the clients that may publish H.264.
type mayPublishH264 struct {
	rules *clientconfiguration.StaticClientConfigurationManager // of LiveKit
}

// Match implements clientconfiguration.Match.
func (m mayPublishH264) Match(client *livekit.ClientInfo) (bool, error) {
	// Apps depend on VP8: the Rust SDK offers no other codec than the one that its app has chosen, and not every phone encodes H.264.
	if client.Sdk == livekit.ClientInfo_RUST || client.Sdk == livekit.ClientInfo_ANDROID {
		return false, nil
	}
	isFirefox := strings.HasPrefix(strings.ToLower(client.Browser), "firefox")
	if isFirefox && !slices.Contains(firefoxSystemsWithH264, strings.ToLower(client.Os)) {
		return false, nil // this client needs VP8, even if LiveKit's rules allow H.264
	}
	disabled := m.rules.GetConfiguration(client).GetDisabledCodecs()
	for _, codec := range slices.Concat(disabled.GetCodecs(), disabled.GetPublish()) {
		if strings.EqualFold(codec.Mime, mimeH264) {
			return false, nil
		}
	}
	return true, nil
}
