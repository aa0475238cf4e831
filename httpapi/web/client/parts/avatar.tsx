import { statusOf } from "../state/presence";
import type { User } from "../state/user";
import { text } from "../text";
import * as css from "./avatar.module.css";
import { Bird, hueOf } from "./bird";

/** The width of each size in CSS pixels. */
const widths = { tiny: 20, pair: 22, row: 28, small: 30, list: 32, message: 36, card: 72, large: 80 };

interface Props {
  user: Pick<User, "id" | "avatarUrl">;
  size?: keyof typeof widths;
  /** Whether a dot shows the user's status. */
  presence?: boolean;
}

/** The picture of a user; without one, a drawn bird. */
export function Avatar({ user, size = "message", presence }: Props) {
  return (
    <span class={`${css.avatar} ${css[size]} ${presence ? css.withDot : ""}`} data-hue={hueOf(user.id)}>
      {user.avatarUrl ? (
        <img src={fileUrl(user.avatarUrl, widths[size])} alt="" loading="lazy" decoding="async" />
      ) : (
        <Bird of={user.id} />
      )}
      {presence && <PresenceDot userId={user.id} />}
    </span>
  );
}

const dots = { online: css.online, idle: css.idle, dnd: css.dnd, invisible: css.offline, offline: css.offline };

function PresenceDot({ userId }: { userId: string }) {
  const status = statusOf(userId);
  return <i class={`${css.dot} ${dots[status]}`} role="img" aria-label={text.common[status]} />;
}

// The widths to which the client lets the server scale pictures. With few of them, the browser's cache often has the
// right one.
const scaledWidths = [96, 320, 960];

/**
 * The URL of a stored file. The browser may load it because of its login cookie. `width` is the width that a picture
 * has on the page, in CSS pixels: the server then scales the picture down, but not below what the screen can show.
 */
export function fileUrl(id: string, width?: number): string {
  const pixels = scaledWidths.find((candidate) => width && candidate >= width * devicePixelRatio);
  return pixels ? previewUrl(id, pixels) : `/api/file/${id}`;
}

/** Browsers cache a preview for a year. `v` is the server's PreviewVersion, so a new version replaces it. */
export const previewUrl = (id: string, pixels: number) => `/api/file/${id}?w=${pixels}&v=2`;
