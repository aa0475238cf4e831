import { preference } from "../state/call-preference";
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
};

const noteSeconds = 0.7;

/** Plays one of the short sounds of a call, unless the user has turned them off. */
export function playCue(cue: Cue) {
  if (preference.peek().cues) playNotes(melodies[cue], 0.08).catch(() => undefined); // the page shows the same change
}

export const playTestSound = () => playNotes([523, 659, 784, 1047], 0.25);

/** Plays notes on the chosen speaker, one every `beat` seconds. */
async function playNotes(notes: number[], beat: number) {
  if (!mayPlay()) return;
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

/** Browsers play no sound before the user has clicked or typed on the page, and log a warning. */
const mayPlay = () => navigator.userActivation?.hasBeenActive;

/** Plays two soft notes every two seconds until the returned function is called. */
export function playRing(): () => void {
  if (!mayPlay()) return () => undefined;
  const context = new AudioContext();
  const play = () => {
    playNote(context.destination, 659, 0);
    playNote(context.destination, 880, 0.22);
  };
  play();
  const timer = setInterval(play, 2000);
  return () => {
    clearInterval(timer);
    void context.close();
  };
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

/** How long a call rings, in ms. */
export const ringsForMs = 30_000;
