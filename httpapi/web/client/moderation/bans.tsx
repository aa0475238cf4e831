import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { useDebounced } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import { maxBanQuery } from "../sdk/limits";
import type { Ban, MemberMute, Timeout } from "../sdk/types";
import { PersonRow } from "../settings/person";
import { pageOf } from "../state/pages";
import { mayInCommunity } from "../state/permission";
import { keepUsers, nameOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { command, read } from "../wire/connection";
import { BanByName } from "./ban-by-name";
import { useReloadWhenModerated } from "./moderated";

type Entry = Ban | Timeout | MemberMute;

const limit = 50;

const sections = () =>
  [
    {
      list: "bans",
      title: text.moderation.bans,
      none: text.moderation.noBans,
      end: "unban",
      button: text.moderation.unban,
      permission: "UNBAN_USER",
    },
    {
      list: "timeouts",
      title: text.moderation.timeouts,
      none: text.moderation.noTimeouts,
      end: "removeTimeout",
      button: text.moderation.endTimeout,
      permission: "TIMEOUT_USER",
    },
    {
      list: "mutes",
      title: text.moderation.mutes,
      none: text.moderation.noMutes,
      end: "unmute",
      button: text.moderation.unmute,
      permission: "MUTE_PARTICIPANT",
    },
    {
      list: "deafened",
      title: text.moderation.deafened,
      none: text.moderation.noDeafened,
      end: "undeafen",
      button: text.moderation.undeafen,
      permission: "MUTE_PARTICIPANT",
    },
  ] as const;

/** The page with all current bans, timeouts and voice mutes. Moderators can end them here. */
export function Bans({ communityId }: { communityId: string }) {
  const [query, setQuery] = useState("");
  const search = useDebounced(query.trim().replace(/^@/, ""));
  return (
    <>
      {mayInCommunity("BAN_USER", communityId) && (
        <Button onClick={() => openDialog(BanByName, { communityId })}>{text.moderation.banByName}</Button>
      )}
      <div class={css.section}>
        <TextField
          name="query"
          type="search"
          label={text.moderation.search}
          value={query}
          maxLength={maxBanQuery}
          autocomplete="off"
          onInput={(event) => setQuery(event.currentTarget.value)}
        />
      </div>
      {sections().map((section) => (
        <Section key={section.list} communityId={communityId} search={search} {...section} />
      ))}
    </>
  );
}

type SectionProps = ReturnType<typeof sections>[number] & { communityId: string; search: string };

function Section({ communityId, search, list, title, none, end, button, permission }: SectionProps) {
  const { source, rows, more } = usePages("bans", `${communityId} ${search}`, async (continuationToken) => {
    const entries: Entry[] = await read(`moderation.${list}`, { communityId, search, limit, continuationToken });
    keepUsers(entries.map(({ user }) => user));
    return pageOf(entries, limit, ({ createdAt, id }) => `${createdAt},${id}`);
  });
  useReloadWhenModerated(communityId, source);
  const lift = (userId: string) =>
    command(`moderation.${end}`, { communityId, userId }).then(() => source.reload(), toastFailure);
  return (
    <section class={css.section}>
      <h2>{title}</h2>
      <LoadError of={source} />
      {rows?.length === 0 && <p class={css.note}>{search ? text.moderation.noResults : none}</p>}
      <Rows>
        {rows?.map((entry) => (
          <PersonRow key={entry.id} userId={entry.userId} linkIn={communityId} about={detailsOf(entry)}>
            {mayInCommunity(permission, communityId) && (
              <Button size="small" onClick={() => lift(entry.userId)}>
                {button}
              </Button>
            )}
          </PersonRow>
        ))}
      </Rows>
      {more && <Button onClick={more}>{text.member.showMore}</Button>}
    </section>
  );
}

/** When a sanction ends, who has imposed it, and why. A mute has only a beginning. */
function detailsOf(entry: Entry) {
  const by = text.moderation.by(nameOf(entry.moderator ?? undefined) || text.chat.deletedUser);
  if (!("expiresAt" in entry)) return `${moment(entry.createdAt)} · ${by}`;
  const until = entry.expiresAt ? text.moderation.until(moment(entry.expiresAt)) : text.moderation.permanent;
  const isAutomatic = !entry.moderator && entry.reason?.startsWith("AutoMod: ");
  return [until, !isAutomatic && by, entry.reason].filter(Boolean).join(" · ");
}
