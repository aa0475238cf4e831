import { maxSoundName } from "../sdk/limits";
import { wordsOf } from "./emoji-name";

/** Suggests a name for the sound in a file. */
export const soundNameOf = (filename: string) =>
  wordsOf(filename.replace(/(\.mp3|\.wav)?\.([a-z][a-z\d]{1,3}|3gp)$/i, ""), maxSoundName);
