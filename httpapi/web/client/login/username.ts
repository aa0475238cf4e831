import { maxUsername } from "../sdk/limits";
import { fold } from "../state/match";
import { text } from "../text";

const minUsername = 3;
/** The server's rule for the characters of a username. Phone keyboards add spaces, which are trimmed. */
const usernamePattern = String.raw`(?!.*\.\.)\s*[\w.\-]*[\w\-]\s*`;

/** The props of a field for a new username. */
export const usernameAttributes = () =>
  ({
    name: "username",
    hint: text.login.usernameHint,
    autocapitalize: "none",
    spellcheck: false,
    required: true,
    minLength: minUsername,
    maxLength: maxUsername,
    pattern: usernamePattern,
    title: text.login.nameShape,
  }) as const;

const cyrillic = "абвгдеёжзийклмнопрстуфхцчшщъыьэюяєіїґ";
const inLatin = "a,b,v,g,d,e,e,zh,z,i,y,k,l,m,n,o,p,r,s,t,u,f,kh,ts,ch,sh,shch,,y,,e,yu,ya,ye,i,yi,g".split(",");

/**
 * A valid username for an invalid one: "Mara López" becomes "mara.lopez". If too little is left, `number` completes it.
 * That includes Chinese, Japanese and Arabic names, whose characters don't say how they are read.
 */
export function suggestUsername(typed: string, number: number): string | undefined {
  if (!typed.trim() || new RegExp(`^${usernamePattern}$`).test(typed)) return undefined;
  const letters = [...typed.normalize().toLowerCase()].map((letter) => inLatin[cyrillic.indexOf(letter)] ?? letter);
  const name = fold(letters.join(""))
    .replace(/(?!^)@.*|['’]/g, "")
    .replace(/[^\w-]+/g, ".")
    .slice(0, maxUsername)
    .replace(/^[.-]+|[.-]+$/g, "");
  return name.length >= minUsername ? name : `${name || "user"}${number}`;
}
