import { Ban, DoorOpen, Eraser, type IconNode, Mic, MicOff, Pin, PinOff, Timer, TimerOff, Trash2, Undo2 } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { usePages } from "../parts/use-load";
import { nameHere } from "../state/nickname";
import { keepUsers, userOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { manage } from "../text/managing";
import { moderating } from "../text/moderating";
import { read } from "../wire/connection";
import type { ModerationEntry } from "../wire/types";
import { formatDuration } from "./duration";
import { useReloadWhenModerated } from "./moderated";
import * as css from "./page.module.css";

type ModerationAction = ModerationEntry["action"];

const icons = {
  BAN_USER: Ban,
  UNBAN_USER: Undo2,
  KICK_USER: DoorOpen,
  TIMEOUT_USER: Timer,
  REMOVE_TIMEOUT: TimerOff,
  DELETE_MESSAGE: Trash2,
  PIN_MESSAGE: Pin,
  UNPIN_MESSAGE: PinOff,
};

const pageSize = 50;

/** The page with the moderation log, newest entries first. */
export function Log({ communityId }: { communityId: string }) {
  const [action, setAction] = useState<ModerationAction | "">("");
  const {
    rows: entries,
    source,
    more,
  } = usePages("log", `${communityId} ${action}`, async (from = "0") => {
    const offset = Number(from);
    const { logs, total } = await read("moderation.logs", {
      communityId,
      limit: pageSize,
      offset,
      action: action || undefined,
    });
    keepUsers(logs.flatMap(({ moderator, targetUser }) => [moderator, targetUser]));
    const end = offset + logs.length;
    return { rows: logs, next: end < total ? String(end) : undefined };
  });
  useReloadWhenModerated(communityId, source);
  return (
    <>
      <div class={css.toolbar}>
        <SelectField
          label={manage.show}
          value={action}
          onChange={setAction}
          options={[
            { value: "", name: manage.everything },
            ...(Object.keys(icons) as ModerationAction[]).map((value) => ({ value, name: manage.deeds[value] })),
          ]}
        />
      </div>
      <LoadError of={source} />
      {entries?.length === 0 && <p class={css.none}>{manage.noLog}</p>}
      <Rows>
        {entries?.map((entry) => (
          <Entry key={entry.id} entry={entry} />
        ))}
      </Rows>
      {more && (
        <p class={css.none}>
          <Button onClick={more}>{manage.showMore}</Button>
        </p>
      )}
    </>
  );
}

/** The metadata of an entry. */
interface Details {
  authorId?: string;
  durationSeconds?: number;
  deleteMessageSeconds?: number;
  voiceMute?: boolean;
  messageCount?: number;
  reactionCount?: number;
}

const nameOfUser = (id: string | null | undefined) =>
  id ? nameHere(userOf(id)) || text.common.somebody : text.chat.deletedUser;

/** Several kinds of entries share an action, and their details tell them apart. */
function describe({ action, moderatorId, targetUserId, metadata }: ModerationEntry): [IconNode, string] {
  const { authorId, durationSeconds, deleteMessageSeconds, voiceMute, messageCount, reactionCount } = (metadata ??
    {}) as Details;
  const [by, whom] = [nameOfUser(moderatorId), nameOfUser(targetUserId ?? authorId)];
  const { logged } = moderating;
  if (voiceMute) return action === "TIMEOUT_USER" ? [MicOff, logged.mute(by, whom)] : [Mic, logged.unmute(by, whom)];
  if (reactionCount) return [Eraser, logged.reactions(by, reactionCount, whom)];
  if (messageCount) return [Trash2, logged.messages(by, messageCount, authorId && whom)];
  if (deleteMessageSeconds) return [Ban, logged.banAndDelete(by, whom, formatDuration(deleteMessageSeconds))];
  return [icons[action], manage.logged[action](by, whom, durationSeconds ? formatDuration(durationSeconds) : "")];
}

function Entry({ entry }: { entry: ModerationEntry }) {
  const [icon, title] = describe(entry);
  return (
    <Row start={<Icon of={icon} />} title={title} hint={entry.reason && <q>{entry.reason}</q>}>
      <time class={css.note} dateTime={entry.createdAt}>
        {moment(entry.createdAt)}
      </time>
    </Row>
  );
}
