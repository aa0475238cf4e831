import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { useLoad, useRead } from "../parts/use-load";
import { maxBannedAtOnce } from "../sdk/limits";
import type { WebhookSummary } from "../sdk/types";
import { text } from "../text";
import { list } from "../text/format";
import { read } from "../wire/connection";
import { inBatches } from "./batches";

/** Names the webhooks that a ban from a community will stop. */
export function BanWebhooks({ communityId, userIds }: { communityId: string; userIds: string[] }) {
  const source = useRead("settings", "webhook.listForBan", { communityId });
  return (
    <>
      <LoadError of={source} />
      <Warning webhooks={source.value?.filter(({ createdBy }) => userIds.includes(createdBy))} />
    </>
  );
}

/** The same for a ban from the server. */
export function ServerBanWebhooks({ userIds }: { userIds: string[] }) {
  const source = useLoad("settings", userIds.join(), async () => {
    const batches = inBatches(userIds, maxBannedAtOnce);
    return (await Promise.all(batches.map((batch) => read("webhook.listForServerBan", { userIds: batch })))).flat();
  });
  return (
    <>
      <LoadError of={source} />
      <Warning webhooks={source.value} />
    </>
  );
}

function Warning({ webhooks = [] }: { webhooks?: WebhookSummary[] }) {
  if (webhooks.length === 0) return null;
  const names = list(webhooks.map(({ name, channelName }) => text.webhook.inChannel({ name, channel: channelName })));
  return (
    <p class={css.quote} role="status">
      {text.webhook.banStops({ count: webhooks.length, names })}
    </p>
  );
}
