import { Check, Shield } from "lucide";
import { useLayoutEffect, useState } from "preact/hooks";
import { describeEnd } from "../moderation/appeal";
import { TextDialog } from "../moderation/text-dialog";
import { Badge } from "../parts/badge";
import { Button, IconButton } from "../parts/button";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import { closeToastAbout, toastFailure } from "../parts/toast";
import type { StaffMessage } from "../sdk/types";
import { channelOf } from "../state/channel";
import { communityOf } from "../state/community";
import { go, pathOf } from "../state/route";
import { exclusionHere, staffMessages } from "../state/staff-message";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import * as inbox from "./inbox.module.css";
import { senderOf, titleOf } from "./notify-staff";
import * as saved from "./saved.module.css";
import { RoundIcon } from "./saved-content";
import * as css from "./staff-messages.module.css";

/** Further messages that were read wait behind a button, so that they don't push notifications off the screen. */
const shownAtFirst = 1;

/** The section of the inbox with the messages from moderators and admins. */
export function StaffMessages({ isHidden }: { isHidden: boolean }) {
  const [showsAll, setShowsAll] = useState(false);
  const [seenUnread] = useState(new Set<string>()); // these stay in place when the user marks them as read
  const keptFocus = useKeptFocus<HTMLUListElement>();
  useLayoutEffect(() => closeToastAbout("staffMessage"), []);
  const all = staffMessages.value;
  if (isHidden) return null;
  if (!all?.length) return staffMessages.failure ? <LoadError of={staffMessages} /> : null;
  const unread = all.filter(({ isRead }) => !isRead);
  for (const { id } of unread) seenUnread.add(id);
  const shown = all.filter(({ id }, i) => showsAll || seenUnread.has(id) || i < shownAtFirst);
  return (
    <section>
      <h2 class={inbox.day}>
        {text.staffMessage.section}
        <Badge count={unread.length} label={text.notice.unread(unread.length)} />
      </h2>
      <ul class={`${inbox.card} ${saved.list}`} {...keptFocus}>
        {shown.map((message) => (
          <Row key={message.id} message={message} />
        ))}
      </ul>
      {shown.length < all.length && <Button onClick={() => setShowsAll(true)}>{text.saved.showMore}</Button>}
    </section>
  );
}

/** The page at the address of a community that has kicked or banned the user. */
export function Exclusion() {
  const message = exclusionHere.value;
  if (!message) return null;
  return (
    <div class={css.exclusion}>
      <h1>{text.staffMessage.notMember(message.communityName ?? "")}</h1>
      <ul class={inbox.card}>
        <Row message={message} />
      </ul>
    </div>
  );
}

function Row({ message }: { message: StaffMessage }) {
  const { id, kind, communityId, channelId, createdAt, endsAt, liftedAt, appealedAt, isRead } = message;
  const isSanction = kind in text.staffMessage.sanctions;
  const channel = channelOf(channelId ?? "");
  const loss =
    kind === "dataLoss" && endsAt && text.staffMessage.dataLoss({ from: moment(createdAt), until: moment(endsAt) });
  const end = !loss && (describeEnd(message) || (kind === "ban" && text.staffMessage.permanent));
  const status = [end, appealedAt && text.staffMessage.appealed(moment(appealedAt))].filter(Boolean).join(" · ");
  const markRead = () => command("staffMessage.read", { id }).catch(toastFailure);
  return (
    <li class={isRead ? inbox.notice : inbox.unread}>
      <RoundIcon of={Shield} />
      <div class={css.body}>
        <span class={inbox.what}>
          <b>{titleOf(message)}</b>
        </span>
        <span class={inbox.where}>
          {[senderOf(message), channel && `#${channel.name}`, moment(createdAt)].filter(Boolean).join(" · ")}
        </span>
        {(message.text || isSanction) && <p dir="auto">{message.text || text.staffMessage.noReason}</p>}
        {!message.text && !liftedAt && kind.endsWith("Reply") && <p>{text.staffMessage.closedWithoutReply}</p>}
        {loss && <p>{loss}</p>}
        {status && <small>{status}</small>}
        {isSanction && !liftedAt && !appealedAt && (
          <Button size="small" onClick={() => openAppeal(id)}>
            {text.staffMessage.appeal}
          </Button>
        )}
        {message.mayRejoin && communityId && !communityOf(communityId) && (
          <Button size="small" kind="primary" onClick={() => rejoin(communityId)}>
            {text.staffMessage.rejoin}
          </Button>
        )}
      </div>
      <span class={saved.buttons}>
        {!isRead && <IconButton icon={Check} label={text.notice.markRead} onClick={markRead} />}
      </span>
    </li>
  );
}

const openAppeal = (id: string) =>
  openDialog(TextDialog, {
    title: text.staffMessage.appealTitle,
    note: text.staffMessage.appealNote,
    button: text.staffMessage.sendAppeal,
    sent: text.staffMessage.appealSent,
    send: (typed) => command("report.appeal", { id, text: typed }),
  });

const rejoin = (communityId: string) =>
  command("member.rejoin", { communityId }).then(() => go(pathOf.community(communityId)), toastFailure);
