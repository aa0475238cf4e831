import { isBrowserSupported, type Room, type RoomConnectOptions, RoomEvent, setLogLevel } from "livekit-client";
import type { MediaAddressCheck } from "../sdk/types";
import { checkMediaAddress } from "../state/media-address";
import { ConnectFailure, diagnoseMedia, diagnoseSignaling, type Endpoint, endpointOfCandidate } from "./diagnosis";

setLogLevel("silent"); // the client shows errors itself, and the library would log URLs that contain tokens

interface Access {
  url?: string;
  token: string;
}

export const signalingUrl = ({ url }: { url?: string }) => url ?? location.origin.replace(/^http/, "ws");

const connecting = new WeakSet<Room>();

/** A room also reports a failed attempt to connect as a disconnect. */
export const isConnecting = (room: Room) => connecting.has(room);

/** Connects to those endpoints of the media server that `accepts` allows. It fails with a ConnectFailure. */
export async function connectRoom(
  room: Room,
  access: Access,
  options?: RoomConnectOptions,
  accepts: (endpoint: Endpoint) => boolean = () => true,
) {
  if (!hasWebRTC()) throw new ConnectFailure("noWebRTC");
  const url = signalingUrl(access);
  const endpoints: Endpoint[] = [];
  let hasSignaling = false;
  const watchCandidates = () => {
    hasSignaling = true;
    const { client } = room.engine; // the library can't filter candidates
    const listeners = client.listeners("trickle");
    client.removeAllListeners("trickle").on("trickle", (init, target) => {
      const endpoint = endpointOfCandidate(init.candidate);
      if (endpoint && isConnecting(room)) endpoints.push(endpoint);
      if (!endpoint || accepts(endpoint)) for (const listener of listeners) listener(init, target);
    });
  };
  room.once(RoomEvent.SignalConnected, watchCandidates);
  connecting.add(room);
  try {
    await room.connect(url, access.token, options);
  } catch {
    if (!hasSignaling) throw await diagnoseSignaling(url, access.token);
    throw diagnoseMedia(endpoints, new URL(url).hostname, await addressCheckIfAvailable());
  } finally {
    connecting.delete(room);
    room.off(RoomEvent.SignalConnected, watchCandidates);
  }
}

/** The network may be down, and the failure must not wait for it. */
const addressCheckIfAvailable = () =>
  new Promise<MediaAddressCheck | undefined>((resolve) => {
    setTimeout(resolve, 5000);
    checkMediaAddress().then(resolve, () => resolve(undefined));
  });

/** Some extensions that turn WebRTC off leave its class in place, and make the constructor fail. */
function hasWebRTC() {
  try {
    new RTCPeerConnection().close();
    return isBrowserSupported();
  } catch {
    return false;
  }
}
