import { useState } from "preact/hooks";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import type { Channel, PermissionDecision, RoleSummary } from "../sdk/types";
import { PersonPicker, PersonRow } from "../settings/person";
import { me } from "../state/me";
import { roleName, roleSummaries } from "../state/member-role";
import { text } from "../text";
import { list } from "../text/format";
import { overridableIn } from "./override-action";

/** The tab that shows what a member may do in a channel, and which rule decides. It starts with the user. */
export function CheckMember({ channel }: { channel: Channel }) {
  const { id, communityId, type } = channel;
  const [userId, setUserId] = useState(me.peek()?.id ?? "");
  const source = useRead("settings", "permission.explain", { id, userId });
  const decisions = source.value?.userId === userId ? source.value.decisions : [];
  const roles = roleSummaries(communityId).value ?? [];
  return (
    <div class={css.form}>
      <p class={css.lead}>{text.override.checkLead}</p>
      <PersonPicker label={text.override.member} communityId={communityId} without={new Set()} onPick={setUserId} />
      <LoadError of={source} />
      <Rows>
        <PersonRow userId={userId} />
        {overridableIn(type).map((action) => {
          const decision = decisions.find((other) => other.action === action);
          return (
            decision && (
              <Row key={action} title={text.override.actions[action]} hint={describe(decision, roles)}>
                <span class={decision.allowed ? css.tag : css.warning}>
                  {decision.allowed ? text.override.allowed : text.override.denied}
                </span>
              </Row>
            )
          );
        })}
      </Rows>
    </div>
  );
}

function describe({ decidedBy, allowed, roleIds }: PermissionDecision, roles: readonly RoleSummary[]): string {
  const names = list(roles.filter(({ id }) => roleIds.includes(id)).map(roleName));
  if (decidedBy === "roles" && allowed) return names ? text.override.grantedBy(names) : text.override.grantedByRole;
  return decidedBy === "role" && names ? text.override.overrideFor(names) : text.override.decidedBy[decidedBy];
}
