import { Hash, Lock, Plus, Settings, Trash2, Volume2 } from "lucide";
import type { ComponentChildren } from "preact";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { Row } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { channelsIn, moveChannel } from "../state/channel";
import { may, mayInCommunity } from "../state/permission";
import { manage } from "../text/managing";
import type { Channel } from "../wire/types";
import { confirmChannelDeletion, openChannelSettings } from "./channel-menu";
import { formatDuration } from "./duration";
import { openNewChannel } from "./menu";
import * as css from "./page.module.css";
import { Sortable } from "./sortable";

/** The page on which the user edits and sorts the channels of a community. */
export function Channels({ communityId }: { communityId: string }) {
  const channels = channelsIn(communityId).value ?? [];
  const groups = [
    { name: manage.textChannels, channels: channels.filter(({ type }) => type === "TEXT") },
    { name: manage.voiceChannels, channels: channels.filter(({ type }) => type === "VOICE") },
  ].filter((group) => group.channels.length > 0);
  const move = (channel: Channel, to: number) => void moveChannel(channel, to).catch(toastFailure);
  return (
    <>
      <div class={css.toolbar}>
        <p class={css.lead}>{manage.channelsLead}</p>
        {mayInCommunity("CREATE_CHANNEL", communityId) && (
          <Button icon={Plus} kind="primary" onClick={() => openNewChannel(communityId)}>
            {manage.newChannel}
          </Button>
        )}
      </div>
      {groups.map(({ name, channels }) => (
        <section key={name} class={css.section}>
          <h2>{name}</h2>
          <Sortable label={name} items={channels} onMove={move}>
            {(channel, handle) => <ChannelRow channel={channel} handle={handle} />}
          </Sortable>
        </section>
      ))}
    </>
  );
}

function ChannelRow({ channel, handle }: { channel: Channel; handle: ComponentChildren }) {
  const { name, isPrivate, slowmodeSeconds } = channel;
  const icon = isPrivate ? Lock : channel.type === "VOICE" ? Volume2 : Hash;
  const about = [
    isPrivate && manage.private,
    slowmodeSeconds > 0 && manage.slow(formatDuration(slowmodeSeconds)),
  ].filter(Boolean);
  const mayChange = may("UPDATE_CHANNEL", channel);
  const start = (
    <>
      {mayChange && handle}
      <Icon of={icon} />
    </>
  );
  return (
    <Row start={start} title={name} hint={about.join(" · ")}>
      {mayChange && (
        <IconButton icon={Settings} label={manage.settingsOf(name)} onClick={() => openChannelSettings(channel)} />
      )}
      {may("DELETE_CHANNEL", channel) && (
        <IconButton icon={Trash2} label={manage.deleteNamed(name)} onClick={() => confirmChannelDeletion(channel)} />
      )}
    </Row>
  );
}
