import { Avatar, fileUrl } from "../parts/avatar";
import { hueOf } from "../parts/bird";
import { BotTag } from "../parts/bot-tag";
import { StaffMark } from "../parts/staff-mark";
import { TimeoutMark } from "../parts/timeout-mark";
import { useLoadEffect, useRead } from "../parts/use-load";
import { roleName } from "../role/role-name";
import { isBlocked } from "../state/block";
import { me } from "../state/me";
import { rolesOf } from "../state/member-role";
import { nameIn, nicknameIn } from "../state/nickname";
import { isMemberRole } from "../state/role";
import { staffOf } from "../state/staff";
import { loadUser, nameOf, type User, userOf } from "../state/user";
import { text } from "../text";
import { day } from "../text/format";
import { CardFrame } from "./card-frame";
import { Placeholder } from "./placeholder";
import * as css from "./profile.module.css";
import { ProfileActions } from "./profile-actions";
import { ProfileMenu } from "./profile-menu";

interface Props {
  /** The id of the person. */
  user: string;
  community?: string;
  anchor: Element;
}

/** The profile card of a person. `about` is what the client knows about him. */
export function Profile({ user, community, anchor }: Props) {
  useLoadEffect("profiles", user, () => loadUser(user));
  const about = userOf(user);
  if (!about) return null;
  const staff = staffOf(about, community);
  return (
    <CardFrame label={nameIn(community, about)} anchor={anchor}>
      <div class={css.band} data-hue={hueOf(user)}>
        {about.bannerUrl ? <img src={fileUrl(about.bannerUrl, 340)} alt="" /> : <Waves />}
        {user !== me.value?.id && <ProfileMenu user={about} community={community} />}
      </div>
      <div class={css.inside}>
        <span class={css.picture}>
          <Avatar user={about} size="card" presence={!about.placeholder} />
        </span>
        <h2 dir="auto">{nameIn(community, about)}</h2>
        <p class={css.quiet}>
          {nicknameIn(community, user) && nameOf(about) !== about.username && (
            <>
              <bdi>{nameOf(about)}</bdi> ·{" "}
            </>
          )}
          <bdi>@{about.username}</bdi> <BotTag of={about} />
        </p>
        {staff && (
          <p class={css.staff}>
            <StaffMark of={staff} />
            <bdi aria-hidden="true">{staff.description}</bdi>
          </p>
        )}
        <TimeoutMark communityId={community} userId={user} withText />
        {about.status && (
          <p class={css.status} dir="auto">
            {about.status}
          </p>
        )}
        {about.bio && (
          <p class={css.bio} dir="auto">
            {about.bio}
          </p>
        )}
        {community && <InCommunity user={about} community={community} />}
        {isBlocked(user) && <p class={css.status}>{text.people.youBlocked(nameOf(about))}</p>}
        {about.placeholder ? <Placeholder user={about} community={community} /> : <ProfileActions user={user} />}
      </div>
    </CardFrame>
  );
}

const Waves = () => (
  <svg viewBox="0 0 320 88" preserveAspectRatio="xMidYMid slice" aria-hidden="true">
    <path d="M0 58C44 38 92 40 150 56S262 78 320 46V88H0Z" />
    <path d="M0 72C60 56 112 62 168 72S276 80 320 66V88H0Z" />
  </svg>
);

/** The person's roles in a community, and since when he is a member. */
function InCommunity({ user, community }: { user: User; community: string }) {
  const about = { userId: user.id, communityId: community };
  // The server may refuse both: the person may have left, and the user may not be allowed to see roles.
  const member = useRead("members", "member.get", about).value;
  const roles = rolesOf(community, user.id).filter((role) => !isMemberRole(role));
  if (!member) return null;
  return (
    <>
      {roles.length > 0 && (
        <ul class={css.roles} aria-label={text.people.roles}>
          {roles.map((role) => (
            <li key={role.id} style={{ "--id-fill": role.color ?? "var(--fg-3)" }}>
              {roleName(role)}
            </li>
          ))}
        </ul>
      )}
      <dl>
        <dt>{text.people.hereSince}</dt>
        <dd>{day(member.joinedAt)}</dd>
      </dl>
    </>
  );
}
