import { PhoneCall } from "lucide";
import { useEffect, useRef } from "preact/hooks";
import { Button } from "../parts/button";
import type { Channel } from "../sdk/types";
import { call } from "../state/call";
import { panel, wide } from "../state/panel";
import { lacks } from "../state/permission";
import { go, pathOf } from "../state/route";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { enterChannel } from "./channel";
import { StageBesideChat } from "./current";
import * as css from "./pane.module.css";
import { CallPeople } from "./people";

/** The call of a voice channel: beside its chat, or above it in smaller windows. It gives way to a thread or other panel. */
export function CallPane({ channel }: { channel: Channel }) {
  useFollowCall(channel.id);
  if (channel.archivedAt || (panel.value && panel.value.show !== "members")) return null;
  const ownCall = call.value?.where.id === channel.id ? call.value : undefined;
  if (ownCall && wide.value)
    return (
      <div class={css.pane}>
        <StageBesideChat of={ownCall} />
      </div>
    );
  const count = peopleInCall({ kind: "channel", id: channel.id }).length;
  return (
    <div class={`${css.pane} ${css.lobby}`}>
      {count === 0 ? <p>{text.call.empty}</p> : <CallPeople channel={channel} cards />}
      {!!channel.userLimit && <small>{text.call.seats({ taken: count, count: channel.userLimit })}</small>}
      {!ownCall && lacks("JOIN_CHANNEL", channel) ? (
        <p>{text.trouble.noPermissionToJoin}</p>
      ) : (
        <Button kind="primary" icon={PhoneCall} onClick={() => enterChannel(channel)}>
          {ownCall ? text.call.open : text.call.join}
        </Button>
      )}
    </div>
  );
}

/** Opens the next voice channel when the user switches or is moved there from this one. */
function useFollowCall(channelId: string) {
  const { where, community } = call.value ?? {};
  const previousId = useRef(where?.id);
  useEffect(() => {
    if (previousId.current === channelId && where && community && where.id !== channelId)
      go(pathOf.channel(community, where.id));
    previousId.current = where?.id;
  }, [where?.id]);
}
