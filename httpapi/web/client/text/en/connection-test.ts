/** Why a call doesn't connect, and the connection test. */
export const connectionTest = {
  joinFailed: "Couldn't join the call",
  needsHttps: "Calls need HTTPS. Open this server at an https:// address, or ask its admin to set one up.",
  voiceOff: "Calls are turned off on this server. Ask a server admin to turn them on.",
  noPermission: "You don't have permission to join this call. Ask a moderator for access.",
  problems: {
    noWebRTC:
      "Calls need WebRTC, which is turned off in this browser. Check your privacy settings and extensions, or use another browser.",
    mediaServerDown:
      "The media server, which carries calls, isn't responding. Try again in a minute, then tell a server admin.",
    webSocketBlocked: (host: string) =>
      `A proxy or firewall is blocking the call's WebSocket connection to ${host}. Try another network, or tell a server admin.`,
    refused: "The media server refused your connection. Try again, then tell a server admin.",
    unreachable: (host: string) =>
      `Can't reach the media server at ${host}. Check your internet connection, or tell a server admin.`,
    mediaBlocked:
      "Audio and video can't get through, probably because of a firewall or VPN. Try another network, or send your connection test result to a server admin.",
    wrongAddress: (host: string) =>
      `This server's address for calls, ${host}, seems to be wrong or out of date. Try again in a few minutes, then tell a server admin.`,
    loopbackAddress: (host: string) =>
      `This server's address for calls, ${host}, only works on the server's own machine. Send your connection test result to a server admin.`,
    privateAddress: (host: string) =>
      `Audio and video can't get through to ${host}, an address that only works in the server's local network. Join from that network, or send your connection test result to a server admin.`,
  },
  addressWarning: "Calls from the internet may not connect",
  addressHints: {
    UNRESOLVED: (host: string) =>
      `The server can't resolve ${host}. Check --media-address and the server's DNS settings.`,
    PRIVATE: (address: string) =>
      `Calls use the private address ${address}. Set --media-address to a name that the server resolves to its public address. If everyone joins from your local network or VPN, ignore this.`,
    MISMATCH: (address: string, urlAddress: string) =>
      `Calls use ${address}, but the server's public URL leads to ${urlAddress}. If your address changes, set --media-address to a dynamic DNS name. If the URL leads to a CDN or proxy, ignore this.`,
  },
  ignoreWarning: "Ignore warning",
  stalled: "Your call has connection problems",
  stalledMedia: "Can't reach the media server. You'll reconnect automatically if it comes back.",
  stalledOffline: "Can't reach the server. Check your internet connection. You'll reconnect automatically.",
  mayBeHeard: "You're not muted, so others in the call may still hear you.",
  isMuted: "Your microphone is muted.",
  mayBeSeen: "Your camera or screen share may still reach the call.",
  leave: "Leave call",

  test: "Connection test",
  reportTitle: (server: string) => `Connection test: ${server}`,
  testNote: "Checks whether calls can connect from this network. It doesn't use your microphone.",
  operatorNote: "To see what your users get, run the test from outside the server's network.",
  runTest: "Test connection",
  testing: "Testing…",
  testingNote: "This can take about 20 seconds.",
  notStarted: "Couldn't start the test",
  copy: "Copy result",
  node: "Node",
  nodeOf: (position: number, total: number) => `Node ${position} of ${total}`,
  callsWork: "Calls work from this network.",
  callsFail: "Calls can't connect from this network.",
  fallbackWorks: "Calls work from this network, but they may lag because UDP doesn't get through.",
  signaling: "Signaling",
  api: "LiveKit API",
  paths: { udp: "UDP", tcp: "TCP", turn: "TURN over TLS" },
  statuses: {
    works: (check: string) => `${check}: working`,
    failed: (check: string) => `${check}: failed`,
    off: (check: string) => `${check}: not set up`,
    untested: (check: string) => `${check}: not tested`,
  },
  remedies: {
    voiceOff: "Calls are turned off. Start the server with --voice on, or set --livekit-url.",
    https: "Set --domain for built-in HTTPS, or use a reverse proxy with a certificate.",
    api: "This server can't manage calls on LiveKit. Check --livekit-internal-url, --livekit-api-key and --livekit-api-secret.",
    webSocket: "Have your reverse proxy forward WebSocket upgrades for all paths, including /rtc.",
    openPort: (protocol: string, port: string) =>
      `Allow incoming ${protocol} port ${port} in the server's firewall, and forward it in any router or container in between.`,
    turn: (host: string) => `The certificate must be valid for ${host}, and no HTTP proxy or CDN can be in between.`,
  },
  builtIn: {
    name: "Built-in media server",
    checkAddress: (host: string) => `If browsers can't reach the server at ${host}, correct --media-address.`,
    localAddress: (host: string) =>
      `${host} can't be reached from the internet, so set --media-address to the server's public IP address.`,
    down: "Look for “LiveKit” in this node's log. In a cluster, the other nodes must be able to reach the signaling port that it names.",
    signaling: "Have your reverse proxy forward all paths, including /rtc, and check --public-url.",
    enable: {
      udp: "Check --media-address and --media-udp-port.",
      tcp: "For networks that block UDP, set --media-tcp-port to a free port.",
      turn: "For networks that only allow HTTPS, use built-in HTTPS (--domain) and leave --media-turn on.",
    },
  },
  external: {
    name: "External LiveKit server",
    checkAddress: (host: string) => `If browsers can't reach the server at ${host}, correct LiveKit's rtc.node_ip.`,
    localAddress: (host: string) =>
      `${host} can't be reached from the internet, so set LiveKit's rtc.node_ip to the server's public IP address.`,
    down: "Check that LiveKit is running behind its proxy.",
    signaling:
      "Check that LiveKit is running, that --livekit-url is its public wss:// address, and that --livekit-api-key and --livekit-api-secret match.",
    enable: {
      udp: "Set rtc.udp_port in LiveKit's configuration.",
      tcp: "For networks that block UDP, set rtc.tcp_port in LiveKit's configuration.",
      turn: "For networks that only allow HTTPS, set turn.enabled and turn.tls_port in LiveKit's configuration.",
    },
  },
};
