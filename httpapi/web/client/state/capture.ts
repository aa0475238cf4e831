import { signal } from "@preact/signals";
import { text } from "../text";
import { mediaDevices } from "../wire/secure";

/** How many voice messages are being recorded. They are meant for other people, so a call must not hear them. */
export const recordings = signal(0);

/** Opens a microphone or camera. If the chosen device is unplugged or busy, it opens the system's default. */
export async function capture(kind: "audio" | "video", id: string | undefined, wishes: MediaTrackConstraints = {}) {
  const open = async (deviceId: ConstrainDOMString) => {
    const track = (await mediaDevices?.getUserMedia({ [kind]: { ...wishes, deviceId } }))?.getTracks()[0];
    if (!track) throw new Error("no access to devices");
    return track;
  };
  try {
    if (id) return { track: await open({ exact: id }), isFallback: false };
  } catch (reason) {
    if (isDenied(reason)) throw reason;
  }
  return { track: await open("default"), isFallback: !!id }; // only Chrome has that ID; the others ignore it
}

const isDenied = (reason: unknown) => (reason as Error).name === "NotAllowedError";

/** Explains why a device didn't start. */
export function explainDevice(reason: unknown, otherwise: string) {
  return isDenied(reason) ? text.call.notAllowed : otherwise;
}
