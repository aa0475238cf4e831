import { Lock } from "lucide";
import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import { Icon } from "../parts/icon";
import * as page from "../parts/page.module.css";
import { reveal } from "../parts/reveal";
import { Row, Rows } from "../parts/rows";
import { Sortable } from "../parts/sortable";
import type { Role } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { isAboveRole } from "../state/rank";
import { isMemberRole, rolesIn } from "../state/role";
import { text } from "../text";
import { explain } from "../text/failure";
import { RoleDot } from "./role-dot";
import { roleName } from "./role-name";

/** The dialog that changes the order of the roles below the user's highest one. */
export function RoleOrder({ communityId, onClose }: { communityId: string; onClose: () => void }) {
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const roles = (rolesIn(communityId).value ?? []).map((role) => ({ ...role, name: roleName(role) }));
  const ordered = roles.filter((role) => !isMemberRole(role));
  const draft = useDraft({ order: ordered.map(({ id }) => id) });
  const fixed = ordered.filter((role) => !isAboveRole(communityId, role));
  // A role that somebody creates while the dialog is open comes last.
  const movableIn = (order: string[]) => {
    const placeOf = ({ id }: Role) => (order.includes(id) ? order.indexOf(id) : order.length);
    return ordered.filter((role) => !fixed.includes(role)).sort((a, b) => placeOf(a) - placeOf(b));
  };
  const movable = movableIn(draft.values.order);
  const move = ({ id }: Role, to: number) => {
    const ids = movable.map((role) => role.id).filter((other) => other !== id);
    draft.set({ order: [...ids.slice(0, to), id, ...ids.slice(to)] });
  };
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setBusy(true);
    try {
      const saved = await draft.save("role.reorder", { communityId }, ({ order }) => ({
        roleIds: [...fixed, ...movableIn(order)].map(({ id }) => id),
      }));
      rolesIn(communityId).set(saved);
      onClose();
    } catch (reason) {
      setError(explain(reason));
      setBusy(false);
    }
  };
  return (
    <Dialog title={text.role.reorder} onClose={onClose}>
      <form class={page.form} onSubmit={submit}>
        <p class={page.note}>{text.role.reorderNote}</p>
        <FixedRoles roles={fixed} reason={text.role.notBelowShort} />
        <Sortable label={text.role.reorder} items={movable} onMove={move}>
          {(role, handle) => (
            <Row title={role.name} start={handle}>
              <RoleDot color={role.color} />
            </Row>
          )}
        </Sortable>
        <FixedRoles roles={roles.filter(isMemberRole)} reason={text.role.alwaysLast} />
        {error && (
          <p class={page.error} role="alert" ref={reveal}>
            {error}
          </p>
        )}
        <SubmitActions label={text.common.save} disabled={busy} onCancel={onClose} />
      </form>
    </Dialog>
  );
}

const FixedRoles = ({ roles, reason }: { roles: Role[]; reason: string }) =>
  roles.length === 0 ? null : (
    <Rows>
      {roles.map(({ id, name, color }) => (
        <Row key={id} title={name} hint={reason} start={<Icon of={Lock} />}>
          <RoleDot color={color} />
        </Row>
      ))}
    </Rows>
  );
