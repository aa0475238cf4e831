import { RefreshCw } from "lucide";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { permissions } from "../role/permissions";
import type { BotRefusal } from "../sdk/types";
import { text } from "../text";
import { moment } from "../text/format";
import * as css from "./bots.module.css";

/** The requests of a bot that the Discord API has refused. */
export function BotRefusals({ botId }: { botId: string }) {
  const refusals = useRead("bots", "bot.refusals", { botId });
  return (
    <details class={css.more}>
      <summary>
        {text.bot.refusals} {refusals.value && `(${refusals.value.length})`}
      </summary>
      <div class={page.toolbar}>
        <p class={page.note}>{text.webhook.deliveriesHint}</p>
        <Button icon={RefreshCw} kind="quiet" onClick={() => refusals.retry()}>
          {text.webhook.refresh}
        </Button>
      </div>
      <LoadError of={refusals} />
      <Rows>
        {refusals.value?.map((refusal, i) => (
          <Row
            key={i}
            title={reasonOf(refusal)}
            hint={
              <>
                <span class={css.request}>{refusal.request}</span>
                <br />
                {[moment(refusal.at), refusal.status, refusal.code].filter(Boolean).join(" · ")}
              </>
            }
          />
        ))}
      </Rows>
    </details>
  );
}

const missingAccess = 50001;

function reasonOf({ code, permission, reason }: BotRefusal): string {
  if (code === missingAccess) return text.bot.missingAccess;
  const needed = permissions()
    .flatMap(({ entries }) => entries)
    .find(({ actions }) => actions.some((action) => action === permission));
  return needed ? text.bot.missingPermission(needed.name) : reason;
}
