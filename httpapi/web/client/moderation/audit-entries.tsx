import { KeyRound, Shield, Siren, SquareTerminal, Undo2, UserRound } from "lucide";
import { Avatar } from "../parts/avatar";
import { BotTag } from "../parts/bot-tag";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as pageCss from "../parts/page.module.css";
import { usePages } from "../parts/use-pages";
import type { AuditEntry, AuditKind, AuditLog } from "../sdk/types";
import { roleName, roleSummaries } from "../state/member-role";
import { nameHere } from "../state/nickname";
import { keepUsers } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { rich } from "../text/rich";
import { read } from "../wire/connection";
import * as css from "./audit.module.css";
import { Changes } from "./audit-changes";
import { labelsByKind } from "./audit-kinds";
import { useReloadWhenModerated } from "./moderated";
import { UndoActions } from "./undo-actions";

interface Props {
  /** Without it, the entries are the server's. */
  communityId?: string;
  /** Only entries that affect this user. */
  userId?: string;
  /** Only what this user has done. */
  actorId?: string;
  /** Only these kinds, separated by commas. */
  kinds?: string;
}

const pageSize = 50;

/** Entries of an audit log, newest first. */
export function AuditEntries({ communityId, userId, actorId, kinds }: Props) {
  const { rows, source, more } = usePages("log", [communityId, userId, actorId, kinds].join(" "), async (from) => {
    const query = { userId, actorId, kinds, limit: pageSize, continuationToken: from };
    const page = await (communityId
      ? read("audit.list", { communityId, ...query })
      : read("audit.listOfServer", query));
    keepUsers(page.users);
    return { rows: page.entries.map((entry) => ({ entry, page })), next: page.continuationToken ?? undefined };
  });
  useReloadWhenModerated(communityId ?? "", source);
  return (
    <>
      <LoadError of={source} />
      {rows?.length === 0 && <p class={pageCss.none}>{text.audit.none}</p>}
      <ol class={css.entries}>
        {rows?.map((row) => (
          <Entry key={row.entry.id} communityId={communityId} {...row} />
        ))}
      </ol>
      {more && (
        <p class={pageCss.none}>
          <Button onClick={more}>{text.member.showMore}</Button>
        </p>
      )}
    </>
  );
}

const sourceIcons = {
  USER: UserRound,
  COMMAND_LINE: SquareTerminal,
  AUTOMOD: Shield,
  RAID_PROTECTION: Siren,
  SERVER: Shield,
  SSO: KeyRound,
};

/** Its type makes the compiler demand a label for each kind. */
const kindLabels = (): Record<AuditKind, string> => ({
  ...labelsByKind(text.audit.serverKinds),
  ...labelsByKind(text.audit.communityKinds),
});

function Entry({ entry, page, communityId }: { entry: AuditEntry; page: AuditLog; communityId?: string }) {
  const { source, channelId, targetId } = entry;
  const userWith = (id: string | null) => page.users.find((user) => user.id === id);
  const nameOf = (id: string) => {
    const role = communityId && roleSummaries(communityId).value?.find((other) => other.id === id);
    return role ? roleName(role) : page.names[id] || nameHere(userWith(id));
  };
  const actor = userWith(entry.actorId);
  const by =
    source === "USER" ? text.moderation.by(nameHere(actor) || text.chat.deletedUser) : text.audit.bySource[source];
  const action = kindLabels()[entry.kind as AuditKind] ?? entry.kind;
  const user = entry.userDeleted ? text.chat.deletedUser : nameHere(userWith(entry.userId));
  const target = entry.targetName ?? (user || (targetId && nameOf(targetId)));
  const channel = channelId && (nameOf(channelId) ? `#${nameOf(channelId)}` : text.audit.deletedChannel);
  const place = entry.hidden ? text.audit.hiddenChannel : (user || targetId !== channelId) && channel;
  return (
    <li>
      {actor ? <Avatar user={actor} size="small" /> : <Icon of={sourceIcons[source]} />}
      <div>
        <b>{target ? rich((slot) => text.audit.entryTitle({ action, target: slot(<bdi>{target}</bdi>) })) : action}</b>
        <small>
          <bdi title={actor?.username}>{by}</bdi> <BotTag of={actor} />
          {place && <bdi> · {place}</bdi>} · <time dateTime={entry.createdAt}>{moment(entry.createdAt)}</time>
        </small>
        {entry.reason && <q dir="auto">{entry.reason}</q>}
        <Changes entry={entry} nameOf={nameOf} />
      </div>
      {communityId && (actor || !entry.actorId) && source === "USER" && (
        <IconButton
          icon={Undo2}
          label={text.undo.sinceEntry(nameHere(actor) || text.chat.deletedUser)}
          onClick={() =>
            openDialog(UndoActions, {
              communityId,
              actorId: actor?.id ?? entry.id,
              isDeleted: !actor,
              since: entry.createdAt,
            })
          }
        />
      )}
    </li>
  );
}
