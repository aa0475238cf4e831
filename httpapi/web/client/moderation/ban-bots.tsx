import * as css from "../parts/page.module.css";
import { useLoad } from "../parts/use-load";
import { nameHere } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { text } from "../text";
import { list } from "../text/format";
import { read } from "../wire/connection";

/** Says that a ban from a community removes the users' bots. Only those who manage the community can learn which. */
export function BanBots({ communityId, userIds }: { communityId: string; userIds: string[] }) {
  const mayList = mayInCommunity("UPDATE_COMMUNITY", communityId);
  const source = useLoad("bots", `${communityId} ${mayList}`, async () =>
    mayList ? read("bot.listInCommunity", { communityId }) : [],
  );
  const bots = source.value?.filter(({ ownerId }) => ownerId && userIds.includes(ownerId));
  if (mayList && !source.failure && !bots?.length) return null;
  return (
    <p class={css.quote} role="status">
      {bots?.length
        ? text.bot.banRemoves({ count: bots.length, names: list(bots.map(({ user }) => nameHere(user))) })
        : text.bot.banRemovesAny}
    </p>
  );
}
