import type { ComponentChildren } from "preact";
import { Avatar } from "../parts/avatar";
import { hueOf } from "../parts/bird";
import { BotTag } from "../parts/bot-tag";
import { StaffMark } from "../parts/staff-mark";
import { TimeoutMark } from "../parts/timeout-mark";
import { nameStyle } from "../state/member-role";
import { nameIn } from "../state/nickname";
import { isOnline } from "../state/presence";
import { showProfile } from "../state/profile";
import { staffOf } from "../state/staff";
import { nameOf, type User } from "../state/user";
import { text } from "../text";
import { memberMenu } from "./context-menu";
import * as css from "./person.module.css";

interface PersonProps {
  user: User;
  communityId?: string;
  /** The member's roles, if the list has them. */
  roleIds?: readonly string[];
}

/** A person in a panel. A click opens the profile card. */
export function Person({ user, communityId, roleIds }: PersonProps) {
  const staff = staffOf(user, communityId, roleIds);
  return (
    <button
      type="button"
      class={`${css.person} ${isOnline(user.id) ? "" : css.away}`}
      onClick={(event) => showProfile(user.id, event.currentTarget, communityId)}
      aria-description={staff?.description}
      {...memberMenu(user.id, communityId)}
    >
      <Avatar user={user} size="row" presence={!user.placeholder} />
      <span class={css.two}>
        <b data-hue={hueOf(user.id)} style={nameStyle(communityId, user.id)} dir="auto">
          {nameIn(communityId, user)}
        </b>
        {user.placeholder ? (
          <small>{text.people.placeholder}</small>
        ) : (
          user.status && <small dir="auto">{user.status}</small>
        )}
      </span>
      <TimeoutMark communityId={communityId} userId={user.id} />
      <StaffMark of={staff} isInControl />
      <BotTag of={user} />
    </button>
  );
}

interface RowProps {
  user: User;
  note?: ComponentChildren;
  /** Buttons at the end of the row. */
  children: ComponentChildren;
}

/** A person in a list on a page, with buttons. */
export const PersonRow = ({ user, note, children }: RowProps) => (
  <li class={css.line}>
    <button
      type="button"
      class={css.who}
      onClick={({ currentTarget }) => showProfile(user.id, currentTarget.firstElementChild ?? currentTarget)}
      {...memberMenu(user.id)}
    >
      <Avatar user={user} presence />
      <span class={css.two}>
        <b dir="auto">{nameOf(user)}</b>
        <small dir="auto">{note || `@${user.username}`}</small>
      </span>
    </button>
    <span class={css.actions}>{children}</span>
  </li>
);
