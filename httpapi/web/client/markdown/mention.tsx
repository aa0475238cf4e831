import { channelOf } from "../state/channel";
import { communityOf } from "../state/community";
import { me } from "../state/me";
import { showProfile } from "../state/profile";
import { pathOf, route } from "../state/route";
import { isDeleted, nameOf, userOf } from "../state/user";
import { textOfSpan } from "../text/mention";
import type { Span, SpanInput } from "../wire/types";
import * as css from "./mention.module.css";

/** A mention in a message: a person, a group, a channel or a community. */
export function Mention({ span }: { span: Span | SpanInput }) {
  const { type, text, userId, communityId, specialKind } = span;
  if (type === "COMMUNITY_MENTION" && communityId) {
    const channel = channelOf(communityId); // the field may contain the id of a channel
    const path = channel ? pathOf.channel(channel.communityId, channel.id) : pathOf.community(communityId);
    return (
      <a class={css.mention} href={path}>
        #{channel?.name ?? communityOf(communityId)?.name ?? text?.replace(/^#/, "")}
      </a>
    );
  }
  const written = textOfSpan(span).replace(/^@/, "");
  const name = nameOf(userOf(userId ?? "")) || written;
  if (!userId || isDeleted(userId))
    return <span class={specialKind ? css.forMe : css.mention}>@{specialKind ?? name}</span>;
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
      @{name}
    </button>
  );
}
