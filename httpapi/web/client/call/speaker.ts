import { preference } from "../state/call-preference";

/** Whether pages can choose the speaker. On most phones, only the system can. */
export const canChooseSpeaker = "setSinkId" in HTMLMediaElement.prototype;

/** Plays a media element on the chosen speaker, or on the system's default if that one is unplugged. */
export async function playOnSpeaker(element: HTMLMediaElement) {
  const speaker = preference.peek().audiooutput ?? "";
  if (canChooseSpeaker && element.sinkId !== speaker) await element.setSinkId(speaker).catch(() => undefined);
  await element.play();
}
