import { Forward } from "lucide";
import { Fragment } from "preact";
import { Components } from "../command/components";
import { SentStickers } from "../emoji/sticker";
import { withDirection } from "../grammar/direction";
import { Icon } from "../parts/icon";
import type { Forwarded, Message } from "../sdk/types";
import { channelOf } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { componentRows } from "../state/extra";
import { pathOf } from "../state/route";
import { text } from "../text";
import { date } from "../text/format";
import { Embed } from "./embed";
import * as css from "./extra.module.css";
import { Preview } from "./preview";

/** Where a forwarded message was written first. */
function ForwardedFrom({ from }: { from: Forwarded }) {
  const channel = channelOf(from.channelId ?? "");
  const origin = from.from ?? (channel ? `#${distinctName(channel)}` : "");
  const source = origin ? text.account.forwardedFrom(origin) : text.account.forwarded;
  const detail = from.deleted ? text.reply.originalDeleted : from.sentAt && date(from.sentAt);
  const where = [source, detail].filter(Boolean).join(" · ");
  return (
    <p class={css.forwarded}>
      <Icon of={Forward} />
      {channel ? (
        <a href={pathOf.channel(channel.communityId, channel.id, from.messageId ?? "")}>{where}</a>
      ) : (
        <span dir="auto">{where}</span>
      )}
    </p>
  );
}

interface Props {
  message: Message;
  /** Shows what stands above the text instead of what stands below. */
  above?: boolean;
}

/** What a message has besides its text: where it comes from above, cards and stickers below. */
export function Extra({ message, above }: Props) {
  const { extra, attachments } = message;
  if (above) {
    return extra?.forwarded ? (
      <>
        <ForwardedFrom from={extra.forwarded} />
        {extra.forwarded.title && (
          <p dir="auto" class={css.title}>
            {withDirection(extra.forwarded.title)}
          </p>
        )}
      </>
    ) : null;
  }
  const fileOf = (id: string | null | undefined) => attachments.find((file) => file.id === id);
  return (
    <>
      {extra?.embeds?.map((embed, i) => (
        <Fragment key={embed.link ?? i}>
          {componentRows(message, i + 1).length > 0 && <Components message={message} beforeEmbed={i + 1} />}
          {embed.link ? <Preview embed={embed} message={message} /> : <Embed embed={embed} fileOf={fileOf} />}
        </Fragment>
      ))}
      <SentStickers message={message} />
    </>
  );
}
