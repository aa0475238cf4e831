import * as page from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toast } from "../parts/toast";
import { roleName } from "../role/role-name";
import type { Channel, CommunityBot } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { isRestricted, may, mayInCommunity } from "../state/permission";
import { isAboveRole } from "../state/rank";
import { isMemberRole, rolesIn } from "../state/role";
import { text } from "../text";
import { explain } from "../text/failure";
import { command, read } from "../wire/connection";
import * as css from "./add-bot.module.css";

/** What a new bot gets besides permissions. On Discord, Administrator would cover the channels. */
export interface Reach {
  aboveRoleId: string;
  channels: Channel[];
}

export const noReach: Reach = { aboveRoleId: "", channels: [] };

interface Props {
  communityId: string;
  reach: Reach;
  onChange: (reach: Reach) => void;
}

const mayList = ({ isPrivate, communityId }: Channel) => isPrivate && mayInCommunity("CREATE_MEMBER", communityId);

const mayOpen = (channel: Channel) =>
  may("READ_MESSAGE", channel) &&
  (mayList(channel) || mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", channel.communityId));

export function ReachFields({ communityId, reach, onChange }: Props) {
  const roles = (mayInCommunity("UPDATE_ROLE", communityId) && rolesIn(communityId).value) || [];
  const lower = roles.filter((role) => !isMemberRole(role) && isAboveRole(communityId, role));
  const channels = channelsIn(communityId).value?.filter((channel) => isRestricted(channel) && mayOpen(channel)) ?? [];
  const choose = (changed: Channel[], on: boolean) =>
    onChange({
      ...reach,
      channels: channels.filter((channel) => (changed.includes(channel) ? on : isChosen(channel))),
    });
  const isChosen = (channel: Channel) => reach.channels.some(({ id }) => id === channel.id);
  return (
    <>
      <SelectField
        label={text.bot.position}
        hint={text.bot.positionHint}
        options={[
          ...lower.map((role) => ({ value: role.id, name: text.bot.above(roleName(role)) })),
          { value: "", name: text.bot.lowest },
        ]}
        value={reach.aboveRoleId}
        onChange={(aboveRoleId) => onChange({ ...reach, aboveRoleId })}
      />
      <section class={css.group}>
        <h3>{text.bot.privateChannels}</h3>
        <p class={page.note}>{text.bot.privateChannelsHint}</p>
        <Rows>
          {channels.length > 2 && (
            <SwitchRow
              label={text.bot.allChannels}
              checked={channels.every(isChosen)}
              onChange={(on) => choose(channels, on)}
            />
          )}
          {channels.map((channel) => (
            <SwitchRow
              key={channel.id}
              label={`#${distinctName(channel)}`}
              checked={isChosen(channel)}
              onChange={(on) => choose([channel], on)}
            />
          ))}
        </Rows>
      </section>
    </>
  );
}

/** The bot is a member by now, so a failure is reported and the rest goes on. */
export async function grantReach(communityId: string, bot: CommunityBot, { aboveRoleId, channels }: Reach) {
  const report = (what: string) => (failure: unknown) => toast(`${what}: ${explain(failure)}`, "error");
  for (const channel of channels) await openChannel(channel, bot).catch(report(`#${channel.name}`));
  if (aboveRoleId) await moveRole(communityId, bot.roleId, aboveRoleId).catch(report(text.bot.position));
}

const openChannel = (channel: Channel, { user, roleId }: CommunityBot): Promise<unknown> =>
  mayList(channel)
    ? command("channelmember.add", { channelId: channel.id, userId: user.id })
    : command("override.change", {
        id: channel.id,
        includesView: true,
        overwrites: [{ targetType: "ROLE", roleId, allow: ["READ_CHANNEL"], deny: [] }],
      });

async function moveRole(communityId: string, roleId: string, aboveRoleId: string) {
  const others = (await read("role.summaries", { communityId })).filter(({ id }) => id !== roleId);
  const roleIds = others.flatMap(({ id }) => (id === aboveRoleId ? [roleId, id] : id));
  await command("role.reorder", { communityId, roleIds });
}
