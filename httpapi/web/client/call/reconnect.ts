import { ConnectionState, type ReconnectPolicy, type Room } from "livekit-client";
import { elapsed } from "../sdk/clock";
import { connectionState, ping, retryNow } from "../wire/connection";
import { type PathStats, silenceCounter } from "./silence";

// A change of networks closes no connection, and the library notices it only after 15 seconds.

const pollIntervalMs = 1000;
/** Even in a quiet call, both sides send a keepalive every two or three seconds. */
const silentPolls = { checkChat: 2, reconnect: 4 };

let chatReturnedAt = 0;

/** The client reconnects until the user leaves, because a server that restarts restores its calls. */
export const reconnectPolicy: ReconnectPolicy = {
  nextRetryDelayInMs: ({ retryCount }) =>
    elapsed(chatReturnedAt) < 1000 ? 250 : Math.min(5000, 250 * 2 ** retryCount),
};

const silentRooms = new WeakSet<Room>();

/** The library reports a reconnect as soon as signaling is back, even if no media gets through. */
export const isSilent = (room: Room) => silentRooms.has(room);

/** Reconnects a call in which nothing arrives. Returns a function that ends this. */
export function reconnectWhenSilent(room: Room, setState: (state: "connected" | "lost") => void) {
  const countSilence = silenceCounter();
  let isStopped = false;

  async function poll() {
    const paths = await pathsOf(room);
    if (isStopped) return;
    setTimeout(poll, pollIntervalMs);
    const count = countSilence(paths);
    const looksConnected = room.state === ConnectionState.Connected;
    if (count === silentPolls.checkChat) ping();
    if (count === silentPolls.reconnect) {
      silentRooms.add(room);
      setState("lost");
      if (looksConnected) resume(room);
    }
    if (count === 0 && silentRooms.delete(room)) {
      retryNow();
      if (looksConnected) setState("connected");
    }
  }
  void poll();

  const stopFollowingChat = connectionState.subscribe((state) => {
    if (state !== "online" || (room.state === ConnectionState.Connected && !isSilent(room))) return;
    chatReturnedAt = Date.now();
    resume(room);
  });
  return () => {
    isStopped = true;
    silentRooms.delete(room);
    stopFollowingChat();
  };
}

/** Makes the library reconnect, unless it's in the middle of an attempt. Unlike joining again, this keeps all tracks. */
const resume = (room: Room) => room.engine?.client.emit("close", "the network has changed");

async function pathsOf(room: Room) {
  const { publisher, subscriber } = room.engine?.pcManager ?? {};
  const paths: PathStats[] = [];
  for (const connection of [publisher, subscriber]) {
    const report = await connection?.getStats()?.catch(() => undefined); // it has just been closed
    report?.forEach((stats) => {
      if (stats.type === "candidate-pair") paths.push(stats);
    });
  }
  return paths;
}
