import { preference } from "../state/call-preference";
import { locks } from "../wire/secure";
import type { Cue } from "./cue";
import { playOnSpeaker } from "./speaker";

/** The notes of each sound, in Hz. They rise when something starts, and fall when it ends. */
const melodies: Record<Cue, number[]> = {
  join: [523, 659, 784],
  leave: [784, 659, 523],
  mute: [587, 440],
  unmute: [440, 587],
  deafen: [392, 262],
  undeafen: [262, 392],
  lost: [466, 330, 466, 330],
  restored: [330, 494, 659, 988],
  restricted: [698, 494, 349],
  allowed: [349, 523, 698],
  moved: [587, 880, 587],
  end: [523, 392, 330, 262],
};

const noteSeconds = 0.7;

/** Plays one of the short sounds of a call, unless the user has turned them off. */
export function playCue(cue: Cue) {
  if (preference.peek().cues) playNotes(melodies[cue], 0.08).catch(() => undefined); // the page shows the same change
}

export const playTestSound = () => playNotes([523, 659, 784, 1047], 0.25);

/** Plays notes on the chosen speaker, one every `beat` seconds. */
async function playNotes(notes: number[], beat: number) {
  const context = new AudioContext();
  const player = new Audio();
  const close = () => {
    player.srcObject = null;
    void context.close();
  };
  setTimeout(close, 1000 * (notes.length * beat + noteSeconds + 1)); // a speaker can take a second to wake up
  let output: AudioNode = context.destination;
  if (preference.peek().audiooutput) {
    // Only in Chrome can a context choose its speaker.
    const destination = context.createMediaStreamDestination();
    output = destination;
    player.srcObject = destination.stream;
    await playOnSpeaker(player);
  }
  const volume = new GainNode(context, { gain: preference.peek().outputVolume });
  volume.connect(output);
  for (const [i, note] of notes.entries()) playNote(volume, note, i * beat);
}

/** Plays two soft notes every two seconds. Of the tabs that may play sound, only one does. */
export async function playRing(ended: AbortSignal) {
  const context = new AudioContext();
  const end = new Promise((resolve) => ended.addEventListener("abort", resolve));
  const play = () => {
    playNote(context.destination, 659, 0);
    playNote(context.destination, 880, 0.22);
  };
  const repeat = async () => {
    if (ended.aborted) return;
    play();
    const timer = setInterval(play, 2000);
    await end;
    clearInterval(timer);
  };
  // On a page that has just opened, a browser may hold the sound back until the user clicks or types.
  const resume = () => context.resume().catch(() => undefined);
  for (const input of ["click", "keydown"]) addEventListener(input, resume, { signal: ended });
  await Promise.race([resume(), end]);
  await (locks?.request("ringtone", repeat) ?? repeat());
  await context.close();
}

/** Plays a note that starts after a delay in seconds and fades out. */
function playNote(output: AudioNode, frequency: number, delay: number) {
  const { context } = output;
  const start = context.currentTime + delay;
  const oscillator = new OscillatorNode(context, { type: "sine", frequency });
  const volume = new GainNode(context, { gain: 0 });
  volume.gain.setValueAtTime(0, start);
  volume.gain.linearRampToValueAtTime(0.12, start + 0.02);
  volume.gain.exponentialRampToValueAtTime(0.001, start + 0.6);
  oscillator.connect(volume).connect(output);
  oscillator.start(start);
  oscillator.stop(start + noteSeconds);
}
