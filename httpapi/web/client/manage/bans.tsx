import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import { mayInCommunity } from "../state/permission";
import { keepUsers, nameOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { manage } from "../text/managing";
import { moderating } from "../text/moderating";
import { command, read } from "../wire/connection";
import type { Failure } from "../wire/failure";
import type { Ban, MemberMute, Timeout } from "../wire/types";
import { useReloadWhenModerated } from "./moderated";
import { openDialog } from "./open";
import * as css from "./page.module.css";
import { PersonRow } from "./person";

/** The page with all current bans, timeouts and voice mutes. Moderators can end them here. */
export function Bans({ communityId }: { communityId: string }) {
  const sanctions = useLoad("bans", communityId, async () => {
    const [bans, timeouts, mutes, deafened] = await Promise.all([
      read("moderation.bans", { communityId }),
      read("moderation.timeouts", { communityId }),
      read("moderation.mutes", { communityId }),
      read("moderation.deafened", { communityId }).catch((failure: Failure) => {
        if (failure.errorCode === "UPGRADE_IN_PROGRESS") return []; // no one can be deafened yet
        throw failure;
      }),
    ]);
    keepUsers([...bans, ...timeouts, ...mutes, ...deafened].map(({ user }) => user));
    return { bans, timeouts, mutes, deafened };
  });
  useReloadWhenModerated(communityId, sanctions);
  const { bans, timeouts, mutes, deafened } = sanctions.value ?? {};
  const endSanction = (op: `moderation.${"unban" | "removeTimeout" | "unmute" | "undeafen"}`, userId: string) =>
    command(op, { communityId, userId }).then(() => sanctions.reload(), toastFailure);
  const inCalls = [
    { list: mutes, title: moderating.mutes, none: moderating.noMutes, end: "unmute" },
    { list: deafened, title: moderating.deafened, none: moderating.noDeafened, end: "undeafen" },
  ] as const;
  return (
    <>
      {mayInCommunity("BAN_USER", communityId) && (
        <Button onClick={() => openDialog(() => import("./ban-by-name"), { communityId })}>
          {moderating.banByName}
        </Button>
      )}
      <LoadError of={sanctions} />
      <section class={css.section}>
        <h2>{manage.bans}</h2>
        {bans?.length === 0 && <p class={css.note}>{manage.noBans}</p>}
        <Rows>
          {bans?.map((ban) => (
            <PersonRow key={ban.id} userId={ban.userId} linkIn={communityId} about={<SanctionDetails of={ban} />}>
              {mayInCommunity("UNBAN_USER", communityId) && (
                <Button size="small" onClick={() => endSanction("moderation.unban", ban.userId)}>
                  {manage.unban}
                </Button>
              )}
            </PersonRow>
          ))}
        </Rows>
      </section>
      <section class={css.section}>
        <h2>{manage.timeouts}</h2>
        {timeouts?.length === 0 && <p class={css.note}>{manage.noTimeouts}</p>}
        <Rows>
          {timeouts?.map((timeout) => (
            <PersonRow
              key={timeout.id}
              userId={timeout.userId}
              linkIn={communityId}
              about={<SanctionDetails of={timeout} />}
            >
              {mayInCommunity("TIMEOUT_USER", communityId) && (
                <Button size="small" onClick={() => endSanction("moderation.removeTimeout", timeout.userId)}>
                  {manage.endTimeout}
                </Button>
              )}
            </PersonRow>
          ))}
        </Rows>
      </section>
      {inCalls.map(({ list, title, none, end }) => (
        <section key={end} class={css.section}>
          <h2>{title}</h2>
          {list?.length === 0 && <p class={css.note}>{none}</p>}
          <Rows>
            {list?.map((mute) => (
              <PersonRow
                key={mute.id}
                userId={mute.userId}
                linkIn={communityId}
                about={`${moment(mute.createdAt)} · ${byModerator(mute)}`}
              >
                {mayInCommunity("MUTE_PARTICIPANT", communityId) && (
                  <Button size="small" onClick={() => endSanction(`moderation.${end}`, mute.userId)}>
                    {moderating[end]}
                  </Button>
                )}
              </PersonRow>
            ))}
          </Rows>
        </section>
      ))}
    </>
  );
}

const byModerator = ({ moderator }: Ban | Timeout | MemberMute) =>
  manage.by(nameOf(moderator ?? undefined) || text.chat.deletedUser);

/** When a ban or timeout ends, who has imposed it, and why. */
function SanctionDetails({ of: sanction }: { of: Ban | Timeout }) {
  const until = sanction.expiresAt ? manage.until(moment(sanction.expiresAt)) : manage.permanent;
  const isAutomatic = !sanction.moderator && sanction.reason?.startsWith("AutoMod: ");
  return <>{[until, !isAutomatic && byModerator(sanction), sanction.reason].filter(Boolean).join(" · ")}</>;
}
