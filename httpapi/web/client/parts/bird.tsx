import type { ComponentChildren } from "preact";
import * as css from "./bird.module.css";

// A user without a picture is shown as one of these birds.
const birds: ComponentChildren[] = [
  <g key="rook">
    <path class={css.ink} d="M5 41C4 25 9 10 20.5 10 28 10 32 15.5 32 21.5 32 30 29 33 30 41Z" />
    <path class={css.horn} d="M30.5 16.5 40 23.5 31.5 25.5Q33 21 30.5 16.5Z" />
    <circle class={css.light} cx="25" cy="18" r="1.9" />
  </g>,
  <g key="robin">
    <path class={css.fill} d="M4 41C3 25 9 10.5 20 10.5 28 10.5 32 16 32 22 32 30 31 34 32 41Z" />
    <path class={css.pale} d="M32 21C29 16 22 18 20 24 18 31 20 37 22 41H32C31 34 32 29 32 21Z" />
    <path class={css.beak} d="M31.4 18.5 38 21.5 31.8 23.5Z" />
    <circle class={css.eye} cx="25.5" cy="17.5" r="2" />
  </g>,
  <g key="lapwing">
    <path class={css.deep} d="M17 13C11 12 7 9 4.5 3.5 4 11 8 16 13 18Z" />
    <path class={css.fill} d="M5 41C4 26 10 11 20.5 11 28 11 31.5 16 31.5 21.5 31.5 30 30 33 31 41Z" />
    <path class={css.pale} d="M31.5 21C27 18 20 19 17 23 21 28 28 28 31 26Z" />
    <path class={css.deep} d="M10 19C12.5 14 16 11 20.5 11 27 11 30.5 14.5 31.3 18.5 24 16 16 16 10 19Z" />
    <path class={css.deep} d="M6 41C6 35 8 32 12 31 19 32 26 32 30.5 30 30 34 30.5 37 31 41Z" />
    <path class={css.horn} d="M31 18.8 37 21.6 31.4 23Z" />
    <circle class={css.eye} cx="25.5" cy="20" r="1.7" />
  </g>,
  <g key="tern">
    <path class={css.pale} d="M4 41C4 27 9 12 20.5 12 28 12 32 17 32 22 32 30 29 33 30 41Z" />
    <path class={css.deep} d="M8 22C10 15.5 14 11.5 20.5 11.5 28 11.5 31.8 16 32 21 24 19 15 19 8 22Z" />
    <path class={css.beak} d="M31.5 19 41 23.5 31.5 24Z" />
    <circle class={css.light} cx="26" cy="17" r="1.5" />
  </g>,
  <g key="duck">
    <path class={css.fill} d="M8 41V30C5 20 9 10 19 10 27 10 30.5 15.5 30.5 21 30.5 27 27 28 27 31V41Z" />
    <path class={css.pale} d="M8 31.5C14 34 21 34 27 31.5V35C21 37.5 14 37.5 8 35Z" />
    <path class={css.beak} d="M29.5 18.5C33 19 37 21 39.5 21.5 40 25 34 26.5 29.5 25.5Z" />
    <circle class={css.light} cx="23.5" cy="17.5" r="1.9" />
  </g>,
  <g key="owl">
    <path class={css.fill} d="M5 41C3 24 5 14 8 7.5 12 11 16 11.5 20 11.5S28 11 32 7.5C35 14 37 24 35 41Z" />
    <circle class={css.pale} cx="13.5" cy="20.5" r="6.2" />
    <circle class={css.pale} cx="26.5" cy="20.5" r="6.2" />
    <circle class={css.eye} cx="14.5" cy="20.5" r="2.7" />
    <circle class={css.eye} cx="25.5" cy="20.5" r="2.7" />
    <path class={css.beak} d="M17.6 23.5H22.4L20 29Z" />
  </g>,
  <g key="heron">
    <path class={css.fill} d="M3 41C4 32.5 11 29.5 18 29.5 26 29.5 31 33 32 41Z" />
    <path
      class={css.pale}
      d="M13.5 32.5C17.5 30 20 27.5 18.7 24 17.2 20.5 14.3 18.5 14.6 14 15 9.8 19 8.3 22.5 8.3 27 8.3 29.8 11.3 29.8 14.8 29.8 18.6 25.6 19 25 22 24.5 25.5 27.3 29 26.5 34 22 37 17 36.5 13.5 32.5Z"
    />
    <path class={css.deep} d="M28 10.8C22 7 14 8 4 14.5 12 13 20 13.6 28 13.2Z" />
    <path class={css.beak} d="M29.3 11.8 41 16.4 29.3 18Z" />
    <circle class={css.eye} cx="25.6" cy="15.4" r="1.5" />
  </g>,
  <g key="puffin">
    <path class={css.deep} d="M4 41C4 25 8 9.5 19 9.5 27.5 9.5 31 15 31 21 31 30 28 33 29 41Z" />
    <path class={css.pale} d="M30.5 18C27 12.5 16 13.5 14.5 20.5 14 27 22 29.5 30 26Z" />
    <path class={css.beak} d="M29 13.5C34 13.5 38.5 18 39.5 24 36 27 32 27.5 29 27Z" />
    <path class={css.horn} d="M29 13.5C31 13.5 32 14 33 14.5 34 19 34 23 33 27.2 31.5 27.5 30 27.2 29 27Z" />
    <circle class={css.eye} cx="23" cy="18.5" r="1.8" />
  </g>,
];

export const hues = ["rose", "rust", "ochre", "moss", "fern", "lagoon", "dusk", "heather"] as const;
export type Hue = (typeof hues)[number];

/** A number that depends only on the id. */
function hash(id: string): number {
  let sum = 0;
  for (let i = 0; i < id.length; i++) sum = (Math.imul(sum, 31) + id.charCodeAt(i)) >>> 0;
  return sum;
}

/** The colour of a person or community. It never changes. */
export const hueOf = (id: string): Hue => hues[hash(id) % hues.length] ?? "lagoon";

/** The bird of a user, given his id. */
export function Bird({ of }: { of: string }) {
  return (
    <svg viewBox="0 0 40 40" aria-hidden="true">
      <rect class={css.ground} width="40" height="40" />
      {birds[(hash(of) >>> 8) % birds.length]}
    </svg>
  );
}

/** The logo of Rookery. */
export function Mark() {
  return (
    <svg class={css.mark} viewBox="0 0 24 24" aria-hidden="true">
      <path d="M4 21.5C2.8 12 6 4 13 4c4.6 0 7 3 7.2 6.2L23 14l-3.2 1C19.3 18 17.8 19 18 21.5Z" fill="currentColor" />
      <circle class={css.markEye} cx="15" cy="9.3" r="1.35" />
    </svg>
  );
}

/** A nest with eggs, for pages and lists that are still empty. */
export function Nest() {
  return (
    <svg class={css.nest} viewBox="0 0 160 96" aria-hidden="true">
      <g class={css.egg}>
        <ellipse cx="62" cy="42" rx="15" ry="19" transform="rotate(-14 62 42)" />
        <ellipse cx="99" cy="42" rx="15" ry="19" transform="rotate(13 99 42)" />
        <ellipse cx="80" cy="38" rx="15.5" ry="20" />
      </g>
      <g class={css.speck}>
        <circle cx="76" cy="30" r="1.5" />
        <circle cx="84" cy="36" r="1.2" />
        <circle cx="79" cy="42" r="1" />
        <circle cx="58" cy="36" r="1.3" />
        <circle cx="103" cy="35" r="1.3" />
        <circle cx="98" cy="42" r="1" />
      </g>
      <path class={css.cup} d="M22 48C40 56 120 56 138 48 136 74 112 90 80 90S24 74 22 48Z" />
      <g class={css.twigs}>
        <path d="M14 46c34 16 98 16 132 0M20 56c36 18 84 18 120 0M27 67c32 15 74 15 106 0M40 79c26 9 54 9 80 0M32 50l22 34M60 56l-18 26M84 57l20 30M112 54l-24 35M132 50l-20 33M10 40l18 14M150 38l-16 15" />
      </g>
    </svg>
  );
}
