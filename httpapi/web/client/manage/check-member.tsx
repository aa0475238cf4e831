import { useState } from "preact/hooks";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { me } from "../state/me";
import { roleName, roleSummaries } from "../state/member-role";
import { list } from "../text/format";
import { overrideText } from "../text/overrides";
import type { Channel, PermissionDecision, RoleSummary } from "../wire/types";
import { overridableIn } from "./override-action";
import * as css from "./page.module.css";
import { PersonPicker, PersonRow } from "./person";

/** The tab that shows what a member may do in a channel, and which rule decides. It starts with the user. */
export function CheckMember({ channel }: { channel: Channel }) {
  const { id, communityId, type } = channel;
  const [userId, setUserId] = useState(me.peek()?.id ?? "");
  const source = useRead("settings", "permission.explain", { id, userId });
  const decisions = source.value?.userId === userId ? source.value.decisions : [];
  const roles = roleSummaries(communityId).value ?? [];
  return (
    <div class={css.form}>
      <p class={css.lead}>{overrideText.checkLead}</p>
      <PersonPicker label={overrideText.member} communityId={communityId} without={new Set()} onPick={setUserId} />
      <LoadError of={source} />
      <Rows>
        <PersonRow userId={userId} />
        {overridableIn(type).map((action) => {
          const decision = decisions.find((other) => other.action === action);
          return (
            decision && (
              <Row key={action} title={overrideText.actions[action]} hint={describe(decision, roles)}>
                <span class={decision.allowed ? css.tag : css.warning}>
                  {decision.allowed ? overrideText.allowed : overrideText.denied}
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
  if (decidedBy === "roles" && allowed) return overrideText.grantedBy(names || overrideText.role);
  return decidedBy === "role" && names ? overrideText.overrideFor(names) : overrideText.decidedBy[decidedBy];
}
