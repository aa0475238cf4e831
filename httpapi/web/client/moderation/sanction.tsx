import type { IconNode } from "lucide";
import {
  Ban,
  Bell,
  DoorOpen,
  LogOut,
  MessageSquare,
  MessageSquareOff,
  MicOff,
  ScrollText,
  Ticket,
  Timer,
} from "lucide";
import { useRef, useState } from "preact/hooks";
import { Amount } from "../parts/amount";
import { Avatar } from "../parts/avatar";
import { Button } from "../parts/button";
import { Cards } from "../parts/cards";
import { Dialog, DialogActions } from "../parts/dialog";
import { Icon } from "../parts/icon";
import { refocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import { reveal } from "../parts/reveal";
import { toast, toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import { roleName } from "../role/role-name";
import type { Failure } from "../sdk/failure";
import type { Action } from "../sdk/types";
import { offerUndo } from "../settings/undo-offer";
import { nameHere } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { isRefusal, type Loadable } from "../state/resource";
import { isMemberRole } from "../state/role";
import { userOf } from "../state/user";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import { explain } from "../text/failure";
import { list, moment } from "../text/format";
import { command, read } from "../wire/connection";
import { BanBots } from "./ban-bots";
import { BanWebhooks } from "./ban-webhooks";
import { reportModerated, useReloadWhenModerated } from "./moderated";
import { ReasonField } from "./reason";
import * as css from "./sanction.module.css";
import { imposeOnMany, type Terms } from "./sanction-many";
import { cleanupPeriods } from "./server-ban";

/** What a moderator can do with a member who breaks the rules. */
export type Sanction = "timeout" | "kick" | "ban";

const icons = { timeout: Timer, kick: DoorOpen, ban: Ban };
const permissionFor: Record<Sanction, Action> = { timeout: "TIMEOUT_USER", kick: "KICK_USER", ban: "BAN_USER" };

const hour = 3600;
const day = 24 * hour;
/** The options for the length of a timeout, in seconds. */
const timeouts = [600, hour, day, 7 * day];
/** The options for the length of a ban, in seconds; 0: without end. */
const bans = [day, 7 * day, 30 * day, 0];

interface Props {
  communityId: string;
  userId?: string;
  /** In place of one user, newcomers who have joined since a time. */
  many?: { userIds: string[]; since: string; onDone: () => void };
  kind: Sanction;
  /** The cleanup that is chosen at first reaches back at least to this time, in ms since 1970. */
  cleanupSince?: number;
  onClose: () => void;
}

/** The dialog in which a moderator times out, kicks or bans one member or many. It explains the effects of each. */
export function SanctionDialog({ communityId, userId = "", many, kind: initialKind, cleanupSince, onClose }: Props) {
  const total = many?.userIds.length ?? 1;
  const name = many ? text.report.removed.accounts(total) : nameHere(userOf(userId));
  const summary = useMemberSummary(communityId, userId);
  const isMember = summary.failure?.status !== 404;
  // Users who have left can only be banned.
  const kinds = (Object.keys(icons) as Sanction[]).filter(
    (option) => mayInCommunity(permissionFor[option], communityId) && (isMember || option === "ban"),
  );
  const [chosenKind, setKind] = useState(initialKind);
  const kind = kinds.includes(chosenKind) ? chosenKind : (kinds[0] ?? chosenKind);
  const [reason, setReason] = useState(many ? text.raid.banReason : "");
  const [timeoutSeconds, setTimeoutSeconds] = useState(many ? day : hour);
  const [banSeconds, setBanSeconds] = useState(0);
  const periods = many && kind === "ban" ? [...cleanupPeriods, 30 * day] : cleanupPeriods;
  const [chosenHistory, setHistorySeconds] = useState(cleanupSince ? (Date.now() - cleanupSince) / 1000 : 0);
  const mayCleanUp = kind === "ban" || mayInCommunity("DELETE_ANY_MESSAGE", communityId);
  const historySeconds = mayCleanUp ? (periods.find((period) => period >= chosenHistory) ?? Math.max(...periods)) : 0;
  const [handled, setHandled] = useState(0);
  const form = useRef<HTMLFormElement>(null);
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const seconds = kind === "timeout" ? timeoutSeconds : banSeconds;
  const source = useCurrentSanctions(communityId, userId);
  const current = kind === "kick" ? undefined : source.value?.[kind];
  const shortens = kind !== "kick" && !!current && outlasts(current, seconds);
  const isRefused = shortens && kind === "ban" && !mayInCommunity("UNBAN_USER", communityId);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setBusy(true);
    const terms = {
      communityId,
      reason: reason.trim() || undefined,
      seconds,
      deleteMessageSeconds: historySeconds || undefined,
    };
    try {
      if (many) {
        await imposeOnMany(kind, many.userIds, terms, (count) => {
          setHandled(count);
          return !!form.current;
        });
        onClose();
        many.onDone();
        return refocus("main");
      }
      // A quick moderator must not get ahead of the warning.
      const latest = kind !== "kick" && (await source.settled())?.[kind];
      if (latest && !shortens && outlasts(latest, seconds)) return setBusy(false);
      await impose(kind, userId, terms);
      reportModerated({ communityId });
      const message = text.moderation.sanctions[kind].done(name);
      // After a change to a ban, Undo would lift the original one.
      if (kind === "timeout" && historySeconds && !latest) offerUndoOfTimeout(communityId, userId, seconds, message);
      else if (kind === "timeout" || latest) toast(message);
      else offerUndo(communityId, userId, { message, onRestored: () => reportModerated({ communityId }) });
      onClose();
    } catch (failure) {
      // The dialog offers only what the moderator may do. So "forbidden" means that the member has a higher rank.
      setError((failure as Failure).errorCode === "OUTRANKED" ? text.moderation.outranked(name) : explain(failure));
      setBusy(false);
    }
  };
  return (
    <Dialog title={name} onClose={onClose} wide>
      <form ref={form} onSubmit={submit}>
        <div class={css.columns}>
          <div class={css.form}>
            {!many && <MemberSummary userId={userId} summary={summary} />}
            <LoadError of={source} />
            <Cards
              label={text.moderation.whatToDo}
              value={kind}
              onChange={setKind}
              options={kinds.map((value) => ({
                value,
                name: text.moderation[value],
                hint: text.moderation.sanctions[value].hint,
                icon: icons[value],
              }))}
            />
            {kind === "ban" && kinds.includes(kind) && (
              <>
                <BanBots communityId={communityId} userIds={many?.userIds ?? [userId]} />
                <BanWebhooks communityId={communityId} userIds={many?.userIds ?? [userId]} />
              </>
            )}
            <ReasonField
              label={isMember && !many ? text.moderation.reasonFor(name) : text.moderation.reason}
              value={reason}
              onChange={setReason}
            />
            {kind === "timeout" && (
              <Amount
                label={text.moderation.howLong}
                options={timeouts}
                name={formatDuration}
                value={timeoutSeconds}
                onChange={setTimeoutSeconds}
              />
            )}
            {kind === "ban" && !many && (
              <Amount
                label={text.moderation.howLong}
                options={bans}
                name={(s) => (s ? formatDuration(s) : text.moderation.permanent)}
                value={banSeconds}
                onChange={setBanSeconds}
              />
            )}
            {mayCleanUp && (
              <Amount
                label={text.moderation.deleteHistory}
                options={periods}
                name={(s) => (s ? formatDuration(s) : text.moderation.keepMessages)}
                value={historySeconds}
                onChange={setHistorySeconds}
              />
            )}
          </div>
          <Effects
            kind={kind}
            name={many ? text.raid.eachAccount : name}
            seconds={seconds}
            historySeconds={historySeconds}
            isMember={isMember}
          />
        </div>
        {error && (
          <p class={css.error} role="alert" ref={reveal}>
            {error}
          </p>
        )}
        <div class={css.actions}>
          {current && (
            <p class={shortens ? css.error : css.current} role="status">
              {describeCurrent(kind, name, current.expiresAt)}{" "}
              {shortens && (isRefused ? text.moderation.mayNotShorten : text.moderation.shortens[kind])}{" "}
              {current.reason && text.moderation.keptReason(current.reason)}
            </p>
          )}
          {busy && handled > 0 && (
            <p class={css.current} role="status">
              {text.member.progress({ count: handled, total })}
            </p>
          )}
          <DialogActions>
            <Button kind="quiet" onClick={onClose}>
              {text.common.cancel}
            </Button>
            <Button
              kind={kind === "timeout" ? "primary" : "danger"}
              icon={icons[kind]}
              type="submit"
              disabled={busy || isRefused}
            >
              <span class={css.button}>
                {many
                  ? text.raid[`${kind}Count`](total)
                  : shortens
                    ? text.moderation.shorten[kind]
                    : text.moderation.sanctions[kind].button(kind === "timeout" ? formatDuration(seconds) : name)}
              </span>
            </Button>
          </DialogActions>
        </div>
      </form>
    </Dialog>
  );
}

/** The trash has only the messages of a timeout. If there were none, it may still have an earlier act on the member. */
function offerUndoOfTimeout(communityId: string, userId: string, seconds: number, message: string) {
  const who = { communityId, userId };
  const onRestored = () => command("moderation.removeTimeout", who).then(() => reportModerated(who), toastFailure);
  read("moderation.timeoutStatus", who).then(
    ({ expiresAt }) =>
      expiresAt
        ? offerUndo(communityId, userId, { message, onRestored, since: Date.parse(expiresAt) - 1000 * seconds })
        : toast(message),
    () => toast(message),
  );
}

/** The timeout and the ban that a new one would change, as far as the moderator may see them. */
function useCurrentSanctions(communityId: string, userId: string) {
  const source = useLoad("bans", `${communityId} ${userId}`, async () => {
    if (!userId) return {};
    const who = { communityId, userId };
    const unlessRefused = (failure: Failure) => (isRefusal(failure) ? undefined : Promise.reject(failure));
    const [timeout, ban] = await Promise.all([
      read("moderation.timeoutStatus", who).catch(unlessRefused),
      read("moderation.getBan", who).catch(unlessRefused),
    ]);
    return { timeout: timeout?.isTimedOut ? timeout : undefined, ban };
  });
  useReloadWhenModerated(communityId, source);
  return source;
}

function describeCurrent(kind: Sanction, name: string, expiresAt?: string | null) {
  if (!expiresAt) return text.moderation.alreadyBanned(name); // timeouts always expire
  const time = moment(expiresAt);
  return kind === "ban"
    ? text.moderation.alreadyBannedUntil({ name, time })
    : text.moderation.alreadyTimedOut({ name, time });
}

/** Whether a sanction ends later than one that begins now. 0 seconds are forever. */
const outlasts = ({ expiresAt }: { expiresAt?: string | null }, seconds: number) =>
  seconds > 0 && (!expiresAt || Date.parse(expiresAt) > Date.now() + 1000 * seconds);

function impose(kind: Sanction, userId: string, { seconds, deleteMessageSeconds, ...terms }: Terms) {
  const target = { ...terms, userId };
  switch (kind) {
    case "timeout":
      return command("moderation.timeout", { ...target, durationSeconds: seconds, deleteMessageSeconds });
    case "kick":
      return command("moderation.kick", { ...target, deleteMessageSeconds });
    case "ban": {
      const expiresAt = seconds ? new Date(Date.now() + 1000 * seconds).toISOString() : undefined;
      return command("moderation.ban", { ...target, expiresAt, deleteMessageSeconds });
    }
  }
}

/** The member's roles, and since when he is a member. */
const useMemberSummary = (communityId: string, userId: string) =>
  useLoad("members", `${communityId} ${userId}`, async () => {
    if (!userId) return "";
    const who = { communityId, userId };
    const [{ joinedAt }, { roles }] = await Promise.all([read("member.get", who), read("role.ofMember", who)]);
    const special = roles.filter((role) => !isMemberRole(role)).map(roleName);
    return `${list(special) || text.member.member} · ${text.member.since(moment(joinedAt))}`;
  });

function MemberSummary({ userId, summary }: { userId: string; summary: Loadable<string> }) {
  const { value, failure } = summary;
  if (failure && !isRefusal(failure)) return <LoadError of={summary} />;
  const line = failure ? text.member.noMember : value;
  return (
    <p class={css.about}>
      <Avatar user={userOf(userId) ?? { id: userId, avatarUrl: null }} size="small" />
      <small>{line}</small>
    </p>
  );
}

type Effect = [icon: IconNode, title: string, hint: string];

interface EffectsProps {
  kind: Sanction;
  name: string;
  seconds: number;
  historySeconds: number;
  isMember: boolean;
}

function effectsOf({ kind, name, seconds, historySeconds }: EffectsProps): Effect[] {
  const words = text.moderation.effects;
  const until = moment(new Date(Date.now() + 1000 * seconds).toISOString());
  const logged: Effect = [ScrollText, words.logged, words.loggedHint];
  const describeCleanup = kind === "ban" ? words.messagesDeletedHint : words.messagesDeletedWhereAllowed;
  const deleted: Effect = [MessageSquareOff, words.messagesDeleted, describeCleanup(formatDuration(historySeconds))];
  if (kind === "timeout")
    return [
      [MessageSquareOff, words.readOnly(name), words.readOnlyHint(until)],
      [MicOff, words.muted, words.mutedHint],
      ...(historySeconds ? [deleted] : []),
      [Bell, words.seesReason(name), words.seesReasonHint],
      logged,
    ];
  return [
    [LogOut, words.removed(name), words.removedHint],
    historySeconds ? deleted : [MessageSquare, words.messagesStay, words.messagesStayHint],
    kind === "ban"
      ? [Ban, words.cannotRejoin, seconds ? text.moderation.until(until) : words.untilUnbanned]
      : [Ticket, words.canRejoin, words.canRejoinHint],
    logged,
  ];
}

/** The effects of a sanction on the member. */
function Effects(props: EffectsProps) {
  const { kind, isMember } = props;
  const effects = effectsOf(props);
  if (!isMember) effects.shift(); // the first one is the removal
  return (
    <aside class={`${css.effects} ${kind === "timeout" ? "" : css.severe}`}>
      <h3>{text.moderation.whatHappens}</h3>
      <ul>
        {effects.map(([icon, title, hint]) => (
          <li key={title}>
            <Icon of={icon} />
            <span>
              <b>{title}</b>
              <small>{hint}</small>
            </span>
          </li>
        ))}
      </ul>
    </aside>
  );
}
