import { Fingerprint } from "lucide";
import type { GetDiscordID } from "../sdk/types";
import { hasBotsIn } from "../state/bot-answer";
import { text } from "../text";
import { command } from "../wire/connection";
import type { Button } from "./button";
import { copyAndConfirm } from "./clipboard";
import { MenuItem } from "./menu";
import { toastFailure } from "./toast";
import { useRead } from "./use-load";

/** The ID that something has in the Discord API, once it has loaded. */
export const useDiscordId = (target: GetDiscordID) => useRead("bots", "discordId.get", target).value?.id;

interface Props extends GetDiscordID {
  communityId: string | undefined;
  as?: typeof MenuItem | typeof Button;
}

/** A menu item that copies the ID which bots ask for. Only communities with a bot have it. */
export const CopyId = (props: Props) =>
  props.communityId && hasBotsIn(props.communityId) ? <Control key={props.id} {...props} /> : null;

function Control({ kind, id, as: Item = MenuItem }: Props) {
  const loaded = useDiscordId({ kind, id }); // in advance, because Safari copies only right after a click
  const copy = async () => copyAndConfirm(loaded ?? (await command("discordId.get", { kind, id })).id);
  return (
    <Item icon={Fingerprint} onClick={() => copy().catch(toastFailure)}>
      {text.bot.copyId}
    </Item>
  );
}
