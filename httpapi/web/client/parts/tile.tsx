import { fileUrl } from "./avatar";
import { hueOf } from "./bird";
import * as css from "./tile.module.css";

interface Props {
  community: { id: string; name: string; avatar?: string | null };
  size?: "small" | "normal" | "large";
}

/** The picture of a community, or the first letters of its name. */
export function Tile({ community, size = "normal" }: Props) {
  // The styles draw the letters, so that they are not a part of the page's text.
  const letters = community.avatar ? undefined : initials(community.name);
  return (
    <span class={`${css.tile} ${css[size]}`} data-hue={hueOf(community.id)} data-letters={letters} aria-hidden="true">
      {community.avatar && <img src={fileUrl(community.avatar)} alt="" />}
    </span>
  );
}

/** Returns "HH" for "Heron & Hull". */
export function initials(name: string): string {
  const words = name.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word));
  return words
    .slice(0, 2)
    .map((word) => Array.from(word.replace(/^[^\p{L}\p{N}]+/u, ""))[0]?.toUpperCase() ?? "")
    .join("")
    .replace(/\p{sc=Arab}(?=.)/u, "$&\u200c"); // joined letters would spell a word
}
