import { Room, RoomEvent } from "livekit-client";
import { command } from "../wire/connection";
import { connectRoom, signalingUrl } from "./connect";
import { type ConnectFailure, type Endpoint, endpointOfTurnUrl } from "./diagnosis";
import { type Path, type Probe, paths, type TestResult } from "./test-report";

// The library's own ConnectionCheck tries TCP only after connecting over another path, and publishes video to do so.

/** Tries each path to the media server of a node, with a connection of its own. */
export async function probeNode(node: number): Promise<TestResult> {
  const { tokens, ...test } = await command("voice.test", { node });
  const url = signalingUrl(test);
  return { ...test, url, probes: await Promise.all(paths.map((path, i) => probePath(path, url, tokens[i] ?? ""))) };
}

async function probePath(path: Path, url: string, token: string): Promise<Probe> {
  // With a single peer connection, a second negotiation could bring candidates that bypass `accepts`.
  const room = new Room({ singlePeerConnection: false, reconnectPolicy: { nextRetryDelayInMs: () => null } });
  const probe: Probe = { path, endpoints: [], hasSignaling: false };
  const isRelayed = path === "turn";
  // No path needs STUN, for which an external media server may name third parties.
  room.engine.on("joined", (response) => {
    for (const server of response.iceServers) server.urls = isRelayed ? server.urls.filter(endpointOfTurnUrl) : [];
    response.iceServers = response.iceServers.filter(({ urls }) => urls.length > 0);
    probe.endpoints = response.iceServers.flatMap(({ urls }) => urls.flatMap((url) => endpointOfTurnUrl(url) ?? []));
  });
  room.on(RoomEvent.SignalConnected, () => {
    probe.hasSignaling = true;
    // If the media server knew the browser's addresses, it could open another path from its side.
    if (!isRelayed) room.engine.client.sendIceCandidate = async () => undefined;
    else if (probe.endpoints.length === 0) void room.disconnect();
  });
  const accepts = (endpoint: Endpoint) => {
    if (endpoint.protocol === path) probe.endpoints.push(endpoint);
    return isRelayed || endpoint.protocol === path;
  };
  try {
    await connectRoom(
      room,
      { url, token },
      { rtcConfig: { iceTransportPolicy: isRelayed ? "relay" : "all" } },
      accepts,
    );
  } catch (failure) {
    probe.failure = failure as ConnectFailure;
  }
  await room.dispose();
  return probe;
}
