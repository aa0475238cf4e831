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
import { useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { reveal } from "../parts/reveal";
import { toast } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import { mayInCommunity } from "../state/permission";
import { isRefusal } from "../state/resource";
import { isMemberRole } from "../state/role";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import { list, moment } from "../text/format";
import { manage } from "../text/managing";
import { command, read } from "../wire/connection";
import type { Failure } from "../wire/failure";
import type { Action } from "../wire/types";
import { Amount } from "./amount";
import { Cards } from "./cards";
import { formatDuration } from "./duration";
import { ReasonField } from "./reason";
import { roleName } from "./role-name";
import * as css from "./sanction.module.css";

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
  userId: string;
  kind: Sanction;
  onClose: () => void;
}

/** The dialog in which a moderator times out, kicks or bans a member. It explains the effects of each. */
export default function SanctionDialog({ communityId, userId, kind: initialKind, onClose }: Props) {
  const name = nameOf(userOf(userId));
  const [kind, setKind] = useState(initialKind);
  const [reason, setReason] = useState("");
  const [timeoutSeconds, setTimeoutSeconds] = useState(hour);
  const [banSeconds, setBanSeconds] = useState(0);
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const seconds = kind === "timeout" ? timeoutSeconds : banSeconds;
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setBusy(true);
    try {
      await impose(kind, { communityId, userId, reason: reason.trim() || undefined }, seconds);
      toast(manage.sanctions[kind].done(name));
      onClose();
    } catch (failure) {
      // The dialog offers only what the moderator may do. So "forbidden" means that the member has a higher rank.
      setError((failure as Failure).errorCode === "OUTRANKED" ? manage.outranked(name) : explain(failure));
      setBusy(false);
    }
  };
  const kinds = (Object.keys(icons) as Sanction[]).filter((option) =>
    mayInCommunity(permissionFor[option], communityId),
  );
  return (
    <Dialog title={name} onClose={onClose} wide>
      <form onSubmit={submit}>
        <div class={css.columns}>
          <div class={css.form}>
            <MemberSummary communityId={communityId} userId={userId} />
            <Cards
              label={manage.whatToDo}
              value={kind}
              onChange={setKind}
              options={kinds.map((value) => ({
                value,
                name: manage[value],
                hint: manage.sanctions[value].hint,
                icon: icons[value],
              }))}
            />
            <ReasonField label={manage.reasonFor(name)} value={reason} onChange={setReason} />
            {kind === "timeout" && (
              <Amount
                label={manage.howLong}
                options={timeouts}
                name={formatDuration}
                value={timeoutSeconds}
                onChange={setTimeoutSeconds}
              />
            )}
            {kind === "ban" && (
              <Amount
                label={manage.howLong}
                options={bans}
                name={(s) => (s ? formatDuration(s) : manage.permanent)}
                value={banSeconds}
                onChange={setBanSeconds}
              />
            )}
          </div>
          <Effects kind={kind} name={name} seconds={seconds} />
        </div>
        {error && (
          <p class={css.error} role="alert" ref={reveal}>
            {error}
          </p>
        )}
        <div class={css.actions}>
          <DialogActions>
            <Button kind="quiet" onClick={onClose}>
              {text.common.cancel}
            </Button>
            <Button kind={kind === "timeout" ? "primary" : "danger"} icon={icons[kind]} type="submit" disabled={busy}>
              <span class={css.button}>{manage.sanctions[kind].button(name, formatDuration(seconds))}</span>
            </Button>
          </DialogActions>
        </div>
      </form>
    </Dialog>
  );
}

/** Sends the request. `seconds` is the length of a timeout or ban. */
function impose(kind: Sanction, target: { communityId: string; userId: string; reason?: string }, seconds: number) {
  switch (kind) {
    case "timeout":
      return command("moderation.timeout", { ...target, durationSeconds: seconds });
    case "kick":
      return command("moderation.kick", target);
    case "ban": {
      const expiresAt = seconds ? new Date(Date.now() + 1000 * seconds).toISOString() : undefined;
      return command("moderation.ban", { ...target, expiresAt });
    }
  }
}

/** The member's roles, and since when he is a member. */
function MemberSummary({ communityId, userId }: { communityId: string; userId: string }) {
  const summary = useLoad("members", `${communityId} ${userId}`, async () => {
    const who = { communityId, userId };
    const [{ joinedAt }, { roles }] = await Promise.all([read("member.get", who), read("role.ofMember", who)]);
    const special = roles.filter((role) => !isMemberRole(role)).map(roleName);
    return `${list(special) || manage.member} · ${manage.since(moment(joinedAt))}`;
  });
  const { value, failure } = summary;
  if (failure && !isRefusal(failure)) return <LoadError of={summary} />;
  const line = failure ? manage.noMember : value;
  return (
    <p class={css.about}>
      <Avatar user={userOf(userId) ?? { id: userId, avatarUrl: null }} size="small" />
      <small>{line}</small>
    </p>
  );
}

const effectIcons: Record<Sanction, IconNode[]> = {
  timeout: [MessageSquareOff, MicOff, Bell, ScrollText],
  kick: [LogOut, MessageSquare, Ticket, ScrollText],
  ban: [LogOut, MessageSquare, Ban, ScrollText],
};

/** The effects of a sanction on the member. */
function Effects({ kind, name, seconds }: { kind: Sanction; name: string; seconds: number }) {
  const until = seconds ? moment(new Date(Date.now() + 1000 * seconds).toISOString()) : "";
  return (
    <aside class={`${css.effects} ${kind === "timeout" ? "" : css.severe}`}>
      <h3>{manage.whatHappens}</h3>
      <ul>
        {manage.sanctions[kind].effects(name, until).map(([what, more], i) => (
          <li key={what}>
            <Icon of={effectIcons[kind][i] ?? Bell} />
            <span>
              <b>{what}</b>
              <small>{more}</small>
            </span>
          </li>
        ))}
      </ul>
    </aside>
  );
}
