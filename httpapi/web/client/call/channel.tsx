import { Lock, MessageSquare, Volume2 } from "lucide";
import { Badge } from "../parts/badge";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import type { Channel } from "../sdk/types";
import { call } from "../state/call";
import { marksOfChannel } from "../state/marks";
import { panel, wide } from "../state/panel";
import { lacks } from "../state/permission";
import { go, pathOf, route } from "../state/route";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { explainFacts } from "../text/failure";
import { recall } from "../wire/memory";
import * as css from "./channel.module.css";
import { join } from "./join";
import { CallPeople } from "./people";

/** The localStorage entry that exists while the user wants to see calls without their chat. */
export const hidesChat = "hidesCallChat";

const isFull = ({ id, userLimit }: Channel) => userLimit && peopleInCall({ kind: "channel", id }).length >= userLimit;

/** Joins the call of a voice channel, or shows the call if the user is in it. */
export function enterChannel(channel: Channel) {
  const { id, communityId } = channel;
  if (call.value?.where.id === id) {
    panel.value = undefined;
    go(wide.value && !recall(hidesChat) && !lacks("READ_MESSAGE", channel) ? pathOf.channel(communityId, id) : "/call");
  } else if (lacks("JOIN_CHANNEL", channel)) toast(text.trouble.noPermissionToJoin);
  // The server would refuse only after the user has left their current call.
  else if (call.value && isFull(channel) && lacks("MUTE_PARTICIPANT", channel))
    toast(explainFacts({ code: "forbidden", errorCode: "CHANNEL_FULL" }));
  else join({ kind: "channel", id }, { communityId }).catch(toastFailure);
}

/** A voice channel in the sidebar, with a link to its chat and the people in its call. */
export function VoiceChannel({ channel, isOpen }: { channel: Channel; isOpen: boolean }) {
  const users = peopleInCall({ kind: "channel", id: channel.id });
  const isOwnCall = call.value?.where.id === channel.id;
  const currentRoute = route.value;
  const isLocked = !isOwnCall && lacks("JOIN_CHANNEL", channel);
  const { isUnread, mentions } = marksOfChannel(channel);
  const marks = mentions ? text.chat.mentions(mentions) : isUnread && text.common.unread;
  const chatLabel = text.call.openChat(channel.name) + (marks ? `, ${marks}` : "");
  const isCurrent = isOpen || (isOwnCall && currentRoute.at === "page" && currentRoute.page === "call");
  return (
    <>
      <button
        type="button"
        class={`${css.channel} ${users.length > 0 ? css.live : ""} ${marks ? css.unread : ""}`}
        aria-current={isCurrent ? "page" : undefined}
        aria-disabled={isLocked}
        title={
          isOwnCall ? text.call.open : isLocked ? text.trouble.noPermissionToJoin : text.call.joinChannel(channel.name)
        }
        onClick={() => enterChannel(channel)}
      >
        <Icon of={isLocked ? Lock : Volume2} />
        <span dir="auto">{channel.name}</span>
        {!!channel.userLimit && (
          <small role="img" aria-label={text.call.seats({ taken: users.length, count: channel.userLimit })}>
            {users.length}/{channel.userLimit}
          </small>
        )}
      </button>
      <a
        class={css.chat}
        href={pathOf.channel(channel.communityId, channel.id)}
        aria-label={chatLabel}
        title={chatLabel}
      >
        {mentions ? <Badge count={mentions} /> : <Icon of={MessageSquare} />}
      </a>
      {users.length > 0 && <CallPeople channel={channel} />}
    </>
  );
}
