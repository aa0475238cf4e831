import { RefreshCw } from "lucide";
import { useState } from "preact/hooks";
import { inBatches } from "../moderation/batches";
import { reportModerated } from "../moderation/moderated";
import { type Sanction, SanctionDialog } from "../moderation/sanction";
import { Avatar } from "../parts/avatar";
import { Button, IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import { memo } from "../parts/memo";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { SelectField } from "../parts/select";
import { TimeoutMark } from "../parts/timeout-mark";
import { toast, toastFailure } from "../parts/toast";
import { usePages } from "../parts/use-pages";
import type { Newcomer, RaidProtection } from "../sdk/types";
import { fold } from "../state/match";
import { mayInCommunity } from "../state/permission";
import { nameOf } from "../state/user";
import { text } from "../text";
import { formatDuration } from "../text/duration";
import { brief } from "../text/format";
import { command, read } from "../wire/connection";
import * as css from "./raid-review.module.css";

/** In minutes. */
const periods = [10, 60, 1440, 7 * 1440, 30 * 1440];
const sinceLastRaid = 0;
/** After this time, in ms, a raid that no one has undone was probably a false alarm. */
const raidLifetime = 3 * 86_400_000;

/** The raid that is waiting for a moderator, if any. */
export const openRaid = ({ lastRaid: raid }: RaidProtection) =>
  raid && !raid.undoneAt && Date.now() - Date.parse(raid.detectedAt) < raidLifetime ? raid : undefined;

/** The recent joins, of which a moderator sanctions or releases many at once. Only rows that match the search are affected. */
export function RaidReview({ communityId, protection }: { communityId: string; protection: RaidProtection }) {
  const { lastRaid, holdUntil, settings } = protection;
  const [chosenPeriod, setPeriod] = useState<number>();
  const minutes = chosenPeriod ?? (openRaid(protection) ? sinceLastRaid : 60);
  const [query, setQuery] = useState("");
  const [selection, setSelection] = useState<ReadonlySet<string>>(new Set());
  const key = JSON.stringify([minutes, lastRaid, holdUntil, settings]);
  const { rows, source, more } = usePages("members", key, async (offset = "0") => {
    const { newcomers, since, total } = await read("raid.review", { communityId, minutes, offset: Number(offset) });
    const end = Number(offset) + newcomers.length;
    return { rows: newcomers.map((row) => ({ ...row, since })), next: end < total ? `${end}` : undefined };
  });
  const since = rows?.[0]?.since ?? "";
  const shown = rows?.filter((row) => matches(row, query)) ?? [];
  const shownIds = shown.map(({ user }) => user.id);
  const userIds = shownIds.filter((id) => selection.has(id));
  const [focusedId, setFocusedId] = useState("");
  const tabStop = shownIds.includes(focusedId) ? focusedId : shownIds[0];
  const select = (ids: string[], isSelected: boolean) => {
    const next = new Set(selection);
    for (const id of ids) next[isSelected ? "add" : "delete"](id);
    setSelection(next);
  };
  const onDone = () => {
    select(userIds, false);
    setPeriod(minutes);
    source.invalidate();
    reportModerated({ communityId });
  };
  const release = async () => {
    for (const batch of inBatches(userIds)) await command("raid.release", { communityId, userIds: batch });
    toast(text.raid.released);
    onDone();
  };
  // After "Select all", one stray click would let a whole raid in.
  const confirmRelease = () =>
    openConfirm({
      title: text.raid.releaseTitle(userIds.length),
      note: text.raid.releaseNote,
      button: text.raid.release,
      action: release,
    });
  const mayBan = mayInCommunity("BAN_USER", communityId);
  const sanction = (kind: Sanction) => () =>
    openDialog(SanctionDialog, {
      kind,
      communityId,
      many: { userIds, since, onDone },
      cleanupSince: kind === "ban" ? Date.parse(since) : undefined,
    });
  return (
    <section class={page.section}>
      <h2>{text.raid.review}</h2>
      {!mayBan && <p class={page.note}>{text.raid.cannotBan}</p>}
      <div class={css.filters}>
        <TextField
          name="query"
          type="search"
          label={text.raid.filter}
          value={query}
          autocomplete="off"
          onInput={(event) => setQuery(event.currentTarget.value)}
        />
        <SelectField
          label={text.raid.period}
          options={(lastRaid ? [sinceLastRaid, ...periods] : periods).map((period) => ({
            value: `${period}`,
            name: period ? formatDuration(period * 60) : text.raid.lastRaid,
          }))}
          value={`${minutes}`}
          onChange={(period) => setPeriod(Number(period))}
        />
        <IconButton icon={RefreshCw} label={text.raid.refresh} onClick={() => source.retry()} />
      </div>
      <LoadError of={source} />
      {rows && more && <p class={page.note}>{text.member.firstOnly(rows.length)}</p>}
      {rows && shown.length === 0 && <p class={page.note}>{text.raid.noJoins}</p>}
      {shown.length > 0 && (
        <>
          <div class={css.actions}>
            <label>
              <input
                type="checkbox"
                aria-label={text.raid.selectAll}
                checked={userIds.length === shown.length}
                onChange={(event) => select(shownIds, event.currentTarget.checked)}
              />
              <span role="status">{text.raid.selected({ count: userIds.length, total: shown.length })}</span>
            </label>
            <Button
              kind="quiet"
              disabled={userIds.length === 0}
              onClick={() => (userIds.length > 1 ? confirmRelease() : release().catch(toastFailure))}
            >
              {text.raid.release}
            </Button>
            {mayInCommunity("TIMEOUT_USER", communityId) && (
              <Button disabled={userIds.length === 0} onClick={sanction("timeout")}>
                {text.moderation.timeout}
              </Button>
            )}
            <Button kind={mayBan ? undefined : "danger"} disabled={userIds.length === 0} onClick={sanction("kick")}>
              {text.moderation.kick}
            </Button>
            {mayBan && (
              <Button kind="danger" disabled={userIds.length === 0} onClick={sanction("ban")}>
                {text.raid.ban}
              </Button>
            )}
          </div>
          <div class={css.list}>
            {shown.map((row) => (
              <label key={row.user.id}>
                <input
                  type="checkbox"
                  aria-label={text.raid.select(row.user.username)}
                  checked={selection.has(row.user.id)}
                  tabIndex={row.user.id === tabStop ? 0 : -1}
                  onFocus={() => setFocusedId(row.user.id)}
                  onKeyDown={moveFocus}
                  onChange={(event) => select([row.user.id], event.currentTarget.checked)}
                />
                <Account of={row} />
                <TimeoutMark communityId={communityId} userId={row.user.id} />
              </label>
            ))}
          </div>
        </>
      )}
      {more && <Button onClick={more}>{text.member.showMore}</Button>}
    </section>
  );
}

/** The arrow keys move through the list, so that Tab can skip its hundreds of rows. */
function moveFocus(event: KeyboardEvent) {
  const row = (event.currentTarget as Element).closest("label");
  const next = { ArrowUp: row?.previousElementSibling, ArrowDown: row?.nextElementSibling }[event.key];
  if (!next) return;
  event.preventDefault();
  next.querySelector("input")?.focus();
}

const matches = ({ user, lastMessage, inviteCode }: Newcomer, query: string) =>
  [user.username, user.displayName, lastMessage, inviteCode].some((text) =>
    fold(text ?? "").includes(fold(query.trim())),
  );

const Account = memo(({ of: row }: { of: Newcomer }) => {
  const { user } = row;
  const status = row.hasLeft ? text.raid.left : row.isTrusted ? text.raid.trusted : row.heldUntil && text.raid.held;
  const facts = [
    nameOf(user) !== user.username && user.username,
    text.raid.joined(brief(row.joinedAt)),
    text.raid.created(brief(row.accountCreatedAt)),
    row.inviteCode && text.raid.invite(row.inviteCode),
    text.raid.messages(row.messageCount),
  ];
  return (
    <>
      <Avatar user={user} size="small" />
      <span class={css.account}>
        <b>{nameOf(user)}</b>
        <small>{facts.filter(Boolean).join(" · ")}</small>
        {row.lastMessage && <q>{row.lastMessage}</q>}
      </span>
      {status && <span class={page.tag}>{status}</span>}
    </>
  );
});
