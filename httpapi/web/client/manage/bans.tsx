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
import { command, read } from "../wire/connection";
import type { Ban, Timeout } from "../wire/types";
import * as css from "./page.module.css";
import { PersonRow } from "./person";

/** The page with all current bans and timeouts. Moderators can end them here. */
export function Bans({ communityId }: { communityId: string }) {
  const sanctions = useLoad("bans", communityId, async () => {
    const [bans, timeouts] = await Promise.all([
      read("moderation.bans", { communityId }),
      read("moderation.timeouts", { communityId }),
    ]);
    keepUsers([...bans, ...timeouts].map(({ user }) => user));
    return { bans, timeouts };
  });
  const { bans, timeouts } = sanctions.value ?? {};
  const endSanction = (op: "moderation.unban" | "moderation.removeTimeout", userId: string) =>
    command(op, { communityId, userId }).then(() => sanctions.reload(), toastFailure);
  return (
    <>
      <LoadError of={sanctions} />
      <section class={css.section}>
        <h2>{manage.bans}</h2>
        {bans?.length === 0 && <p class={css.note}>{manage.noBans}</p>}
        <Rows>
          {bans?.map((ban) => (
            <PersonRow key={ban.id} userId={ban.userId} about={<SanctionDetails of={ban} />}>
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
            <PersonRow key={timeout.id} userId={timeout.userId} about={<SanctionDetails of={timeout} />}>
              {mayInCommunity("TIMEOUT_USER", communityId) && (
                <Button size="small" onClick={() => endSanction("moderation.removeTimeout", timeout.userId)}>
                  {manage.endTimeout}
                </Button>
              )}
            </PersonRow>
          ))}
        </Rows>
      </section>
    </>
  );
}

/** When a ban or timeout ends, who has imposed it, and why. */
function SanctionDetails({ of: sanction }: { of: Ban | Timeout }) {
  const until = sanction.expiresAt ? manage.until(moment(sanction.expiresAt)) : manage.permanent;
  return (
    <>
      {[until, manage.by(nameOf(sanction.moderator ?? undefined) || text.chat.deletedUser), sanction.reason]
        .filter(Boolean)
        .join(" · ")}
    </>
  );
}
