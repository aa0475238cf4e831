import { Fragment } from "preact";
import { Dialog } from "../parts/dialog";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { Switch } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import type { RoleSummary } from "../sdk/types";
import { roleSummaries, selfAssignableRoles } from "../state/member-role";
import { text } from "../text";
import { command, read } from "../wire/connection";
import { RoleDot } from "./role-dot";

/** A switch for each role that the user can choose. A change is saved at once. */
export function SelfRoles({ communityId }: { communityId: string }) {
  const own = useLoad("roles", communityId, async () =>
    (await read("role.mine", { communityId })).roles.map(({ id }) => id),
  );
  const ownIds = own.value;
  const roles = selfAssignableRoles(communityId);
  const inGroup = (name: string | undefined) => roles.filter(({ group }) => group === name);
  const choose = (role: RoleSummary, has: boolean) => {
    const dropped = (has && role.pickOne ? inGroup(role.group) : [role]).map(({ id }) => id);
    own.change((ids) => [...ids.filter((id) => !dropped.includes(id)), ...(has ? [role.id] : [])]);
    command(has ? "role.take" : "role.drop", { communityId, roleId: role.id }).catch((reason) => {
      own.set(ownIds ?? []);
      toastFailure(reason);
    });
  };
  if (!ownIds || roles.length === 0) return <LoadError of={own.failure ? own : roleSummaries(communityId)} />;
  return [...new Set([undefined, ...roles.map(({ group }) => group)])].map((group) => (
    <Fragment key={group}>
      {group && (
        <h3>
          <b>{group}</b> {inGroup(group)[0]?.pickOne && <span class={page.tag}>{text.role.pickOne}</span>}
        </h3>
      )}
      <Rows>
        {inGroup(group).map((role) => (
          <Row key={role.id} title={role.name} for={role.id} start={<RoleDot color={role.color} />}>
            <Switch
              id={role.id}
              label={role.name}
              checked={ownIds.includes(role.id)}
              onChange={(has) => choose(role, has)}
            />
          </Row>
        ))}
      </Rows>
    </Fragment>
  ));
}

/** The dialog in which members choose their roles. */
export function SelfRolesDialog({ communityId, onClose }: { communityId: string; onClose: () => void }) {
  return (
    <Dialog title={text.role.choose} onClose={onClose}>
      <SelfRoles communityId={communityId} />
      <p class={page.note}>{text.role.chooseNote}</p>
    </Dialog>
  );
}
