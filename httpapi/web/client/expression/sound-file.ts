import { createMp3Encoder, mp3Type } from "../attachment/mp3";
import { decodeAudio } from "../state/sound";

/** Decoded audio takes about 25 times the memory of an MP3 file. */
const maxInputBytes = 25 * 1024 * 1024;

/** Returns the audio in a file, or why it can't become a sound. */
export async function readAudio(file: File): Promise<AudioBuffer | "tooLarge" | "noAudio"> {
  return file.size > maxInputBytes ? "tooLarge" : decodeAudio(file).catch(() => "noAudio" as const);
}

/** Encodes a part of the audio, in seconds. As an MP3 file it fits the server's limit, plays everywhere and has no tags. */
export async function encodeSound(buffer: AudioBuffer, start: number, length: number): Promise<Blob> {
  const { sampleRate } = buffer;
  const mono = new OfflineAudioContext(1, Math.ceil(length * sampleRate), sampleRate);
  const source = new AudioBufferSourceNode(mono, { buffer });
  source.connect(mono.destination);
  source.start(0, start);
  const [encoder, part] = await Promise.all([createMp3Encoder(), mono.startRendering()]);
  encoder.configure({ channels: 1, bitrate: 128, sampleRate });
  const frames = encoder.encode([part.getChannelData(0)]).slice(); // the encoder reuses its buffer
  return new Blob([frames, encoder.finalize().slice()], { type: mp3Type });
}
