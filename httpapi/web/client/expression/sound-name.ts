import { maxSoundName } from "../sdk/limits";
import { withoutCopySuffix } from "./emoji-name";

/** Suggests a name for the sound in a file: "sad_trombone (1).mp3" becomes "sad trombone". */
export function soundNameOf(filename: string): string {
  const stem = withoutCopySuffix(filename.normalize().replace(/(\.mp3|\.wav)?\.([a-z][a-z\d]{1,3}|3gp)$/i, ""));
  const words = stem.replace(stem.includes(" ") ? /[\s_]+/g : /[_-]+/g, " ").trim();
  return [...words].slice(0, maxSoundName).join("").trim();
}
