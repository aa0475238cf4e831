import { useState } from "preact/hooks";
import { inBatches } from "../moderation/batches";
import type { BulkWork } from "../parts/bulk";
import { BulkDialog } from "../parts/bulk";
import { Choice } from "../parts/choice";
import * as page from "../parts/page.module.css";
import { SelectField } from "../parts/select";
import { maxAssigned } from "../sdk/limits";
import type { BrowseMembers } from "../sdk/types";
import { reloadMemberRoles, roleName, roleSummaries } from "../state/member-role";
import { mayManageRole } from "../state/rank";
import { isMemberRole } from "../state/role";
import { text } from "../text";
import { command, read } from "../wire/connection";
import { patiently } from "../wire/patiently";

/** All members who pass the filters except for the toggled ones, or else only the toggled ones. */
export interface MemberSelection {
  isAll: boolean;
  toggled: readonly string[];
}

interface Props {
  wanted: BrowseMembers;
  selection: MemberSelection;
  count: number;
  onDone: () => void;
  onClose: () => void;
}

/** The selected members in batches. It goes from the newest to the oldest, so that those who stop passing the filters shift no one. */
async function* batchesOf(wanted: BrowseMembers, { isAll, toggled }: MemberSelection, count: number) {
  if (!isAll) return yield* inBatches([...toggled], maxAssigned);
  for (let end = count + toggled.length; end > 0; end -= maxAssigned) {
    const limit = Math.min(end, maxAssigned);
    const { members } = await patiently(() =>
      read("member.browse", { ...wanted, order: "oldest", offset: end - limit, limit }),
    );
    yield members.map(({ userId }) => userId).filter((id) => !toggled.includes(id));
  }
}

/** The dialog that gives a role to the selected members, or takes it from them. */
export function BulkRoles({ wanted, selection, count, ...dialog }: Props) {
  const { communityId } = wanted;
  const roles =
    roleSummaries(communityId).value?.filter(
      (role) =>
        !isMemberRole(role) && role.kind !== "COMMUNITY_ADMIN" && !role.botId && mayManageRole(communityId, role),
    ) ?? [];
  const [roleId, setRoleId] = useState("");
  const [change, setChange] = useState<"addRole" | "removeRole">("addRole");
  async function* work(): BulkWork {
    let changed = 0;
    for await (const userIds of batchesOf(wanted, selection, count)) {
      const reply = await patiently(() =>
        command("role.assignMany", { communityId, roleId, userIds, assigned: change === "addRole" }),
      );
      changed += reply.userIds.length;
      yield userIds.length;
    }
    reloadMemberRoles(communityId);
    return changed;
  }
  return (
    <BulkDialog
      title={text.member.selected(count)}
      button={text.member[change]}
      total={count}
      work={roleId ? work : undefined}
      {...dialog}
    >
      <Choice
        label={text.member.bulkRoles}
        value={change}
        onChange={setChange}
        options={[
          { value: "addRole", name: text.member.give },
          { value: "removeRole", name: text.member.take },
        ]}
      />
      <SelectField
        label={text.override.role}
        value={roleId}
        onChange={setRoleId}
        options={[
          { value: "", name: text.override.chooseRole },
          ...roles.map((role) => ({ value: role.id, name: roleName(role) })),
        ]}
      />
      <p class={page.note}>{text.member.bulkNote}</p>
    </BulkDialog>
  );
}
