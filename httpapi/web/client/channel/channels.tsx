import { ArchiveRestore, FolderPlus, GripVertical, Plus, Settings, Trash2 } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { channelIcon } from "../parts/channel-icon";
import { Icon } from "../parts/icon";
import * as css from "../parts/page.module.css";
import { Row } from "../parts/rows";
import * as sortable from "../parts/sortable.module.css";
import type { Category, Channel } from "../sdk/types";
import { channelGroupsIn } from "../state/category";
import { channelsIn } from "../state/channel";
import { onKeys } from "../state/key";
import { isPublished, isRestricted, may, mayInCommunity } from "../state/permission";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import { confirmCategoryDeletion, openCategorySettings, openNewCategory } from "./category-dialogs";
import { followChannelDrags } from "./channel-drag";
import { confirmChannelDeletion, openChannelSettings, openNewChannel, setArchived } from "./channel-menu";
import * as own from "./channels.module.css";
import { step } from "./move";
import type { Movable } from "./place";

/** The page on which the user edits and sorts the channels and categories of a community. */
export function Channels({ communityId }: { communityId: string }) {
  const groups = channelGroupsIn(communityId);
  const archived = (channelsIn(communityId).value ?? []).filter(({ archivedAt }) => archivedAt);
  const mayArrange = mayInCommunity("UPDATE_CHANNEL", communityId);
  const list = useRef<HTMLDivElement>(null);
  const [moved, setMoved] = useState<{ id: string; sentence: string }>();
  useEffect(
    () => (list.current ? followChannelDrags(list.current, communityId, "[data-handle]") : undefined),
    [communityId],
  );
  useEffect(() => {
    // When a row moves in the DOM, its handle loses the focus.
    if (moved) list.current?.querySelector<HTMLElement>(`[data-handle="${moved.id}"]`)?.focus();
  }, [moved]);

  const handleOf = (item: Movable) => {
    const stepBy = (direction: 1 | -1) => () =>
      step(item, direction, (sentence) => setMoved({ id: item.id, sentence }));
    return (
      mayArrange && (
        <IconButton
          icon={GripVertical}
          class={sortable.handle}
          label={text.common.move(item.name)}
          data-handle={item.id}
          onKeyDown={onKeys({ ArrowUp: stepBy(-1), ArrowDown: stepBy(1) })}
        />
      )
    );
  };
  return (
    <div ref={list}>
      <div class={css.toolbar}>
        <p class={css.lead}>{text.channel.orderLead}</p>
        {mayArrange && (
          <Button icon={FolderPlus} onClick={() => openNewCategory(communityId)}>
            {text.channel.newCategory}
          </Button>
        )}
        {mayInCommunity("CREATE_CHANNEL", communityId) && (
          <Button icon={Plus} kind="primary" onClick={() => openNewChannel(communityId)}>
            {text.channel.newChannel}
          </Button>
        )}
      </div>
      {groups.map(({ category, channels }) => (
        <section key={category?.id ?? ""} class={own.group} data-category={category?.id ?? ""}>
          {category ? (
            <CategoryHeading category={category} handle={handleOf(category)} />
          ) : (
            groups.length > 1 && <Heading name={text.channel.noCategory} />
          )}
          <ChannelRows channels={channels} handleOf={handleOf} />
        </section>
      ))}
      {archived.length > 0 && (
        <section class={own.group}>
          <Heading name={text.channel.archived} />
          <ChannelRows channels={archived} />
        </section>
      )}
      <p class="hidden" aria-live="polite">
        {moved?.sentence}
      </p>
    </div>
  );
}

interface HeadingProps {
  name: string;
  handle?: ComponentChildren;
  children?: ComponentChildren;
}

const Heading = ({ name, handle, children }: HeadingProps) => (
  <div class={own.heading} data-heading>
    {handle}
    <h2>{name}</h2>
    {children}
  </div>
);

function CategoryHeading({ category, handle }: { category: Category; handle: ComponentChildren }) {
  const { id, name, communityId } = category;
  return (
    <Heading name={name} handle={handle}>
      {mayInCommunity("CREATE_CHANNEL", communityId) && (
        <IconButton
          icon={Plus}
          label={text.channel.newChannelIn(name)}
          onClick={() => openNewChannel(communityId, id)}
        />
      )}
      {mayInCommunity("UPDATE_CHANNEL", communityId) && (
        <>
          <IconButton
            icon={Settings}
            label={text.channel.settingsOf(name)}
            onClick={() => openCategorySettings(category)}
          />
          <IconButton
            icon={Trash2}
            label={text.common.deleteNamed(name)}
            onClick={() => confirmCategoryDeletion(category)}
          />
        </>
      )}
    </Heading>
  );
}

const ChannelRows = ({ channels, handleOf }: { channels: Channel[]; handleOf?: (of: Channel) => ComponentChildren }) =>
  channels.length === 0 ? null : (
    <ul class={sortable.list}>
      {channels.map((channel) => (
        <li key={channel.id} data-channel={channel.id}>
          <ChannelRow channel={channel} handle={handleOf?.(channel)} />
        </li>
      ))}
    </ul>
  );

function ChannelRow({ channel, handle }: { channel: Channel; handle: ComponentChildren }) {
  const { name, slowmodeSeconds, archivedAt } = channel;
  const icon = channelIcon(channel);
  const about = [
    isRestricted(channel) && !isPublished(channel) && text.channel.private,
    slowmodeSeconds > 0 && text.channel.slow(formatDuration(slowmodeSeconds)),
  ].filter(Boolean);
  const mayChange = may("UPDATE_CHANNEL", channel);
  const start = (
    <>
      {handle}
      <Icon of={icon} />
    </>
  );
  return (
    <Row start={start} title={name} hint={about.join(" · ")}>
      {mayChange && archivedAt && (
        <IconButton
          icon={ArchiveRestore}
          label={text.channel.restoreNamed(name)}
          onClick={() => setArchived(channel, false)}
        />
      )}
      {mayChange && (
        <IconButton
          icon={Settings}
          label={text.channel.settingsOf(name)}
          onClick={() => openChannelSettings(channel)}
        />
      )}
      {may("DELETE_CHANNEL", channel) && (
        <IconButton
          icon={Trash2}
          label={text.common.deleteNamed(name)}
          onClick={() => confirmChannelDeletion(channel)}
        />
      )}
    </Row>
  );
}
