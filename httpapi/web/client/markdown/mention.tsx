import type { Span, SpanInput } from "../sdk/types";
import { channelOf } from "../state/channel";
import { me } from "../state/me";
import { hasRole, roleName, roleSummaries } from "../state/member-role";
import { mentionText } from "../state/mention";
import { showProfile } from "../state/profile";
import { readableColor } from "../state/role-color";
import { pathOf, route } from "../state/route";
import { isDeleted } from "../state/user";
import * as css from "./mention.module.css";

/** A mention in a message: a person, a role, a group, a channel or a community. */
export function Mention({ span }: { span: Span | SpanInput }) {
  const { type, userId, communityId, specialKind } = span;
  const name = mentionText(span);
  const target = type === "COMMUNITY_MENTION" ? communityId : span.channelId; // communityId may be the id of a channel
  const channel = target && channelOf(target);
  if (channel || (target && target === communityId))
    return (
      <a
        class={css.mention}
        href={channel ? pathOf.channel(channel.communityId, channel.id) : pathOf.community(target)}
      >
        {name}
      </a>
    );
  if (span.roleId) return <RoleMention roleId={span.roleId} written={name} />;
  if (!userId || isDeleted(userId)) return <span class={specialKind ? css.forMe : css.mention}>{name}</span>;
  return (
    <button
      type="button"
      class={userId === me.value?.id ? css.forMe : css.mention}
      onClick={(event) => {
        const currentRoute = route.peek();
        showProfile(
          userId,
          event.currentTarget,
          currentRoute.at === "community" ? currentRoute.communityId : undefined,
        );
      }}
    >
      {name}
    </button>
  );
}

/** A role with its current name and color. A deleted one, or one of another community, keeps the written name. */
function RoleMention({ roleId, written }: { roleId: string; written: string }) {
  const communityId = route.value.at === "community" ? route.value.communityId : undefined;
  const role = communityId ? roleSummaries(communityId).value?.find(({ id }) => id === roleId) : undefined;
  const color = role?.color && readableColor(role.color);
  return (
    <span
      class={hasRole(communityId, roleId) ? css.forMe : css.mention}
      style={color ? { color, background: `${role.color}1f` } : undefined}
    >
      {role ? `@${roleName(role)}` : written}
    </span>
  );
}
