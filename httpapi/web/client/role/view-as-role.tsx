import { Eye } from "lucide";
import { useState } from "preact/hooks";
import { focusTextBoxNow } from "../composer/focus";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { SelectField } from "../parts/select";
import { onNextFrame } from "../parts/settled";
import type { RoleSummary } from "../sdk/types";
import * as bar from "../settings/bar.module.css";
import { viewedRole } from "../state/community-permission";
import { roleName, roleSummaries } from "../state/member-role";
import { go, pathOf, route } from "../state/route";
import { text } from "../text";

/** Shows a community as a role sees it, until the user exits the view or leaves the community's channels. */
export function viewAsRole(communityId: string, role: RoleSummary) {
  const place = route.peek();
  if (place.at !== "community" || place.communityId !== communityId) go(pathOf.community(communityId));
  viewedRole.value = { communityId, role };
}

/** The dialog in which the user chooses the role. */
export function ChooseViewedRole({ communityId, onClose }: { communityId: string; onClose: () => void }) {
  const source = roleSummaries(communityId);
  const roles = source.value ?? [];
  const [chosen, choose] = useState("");
  const role = roles.find(({ id }) => id === chosen) ?? roles.find(({ kind }) => kind === "MEMBER");
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    onClose();
    if (role) viewAsRole(communityId, role);
  };
  return (
    <Dialog title={text.override.viewAsRole} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <LoadError of={source} />
        <SelectField
          label={text.override.role}
          hint={text.override.viewLead}
          value={role?.id ?? ""}
          options={roles.map((option) => ({ value: option.id, name: roleName(option) }))}
          onChange={choose}
        />
        <DialogActions>
          <Button kind="primary" type="submit" disabled={!role}>
            {text.override.viewAsRole}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}

/** The banner disappears with the button that has the focus, so the page below gets it. */
function exitView() {
  viewedRole.value = undefined;
  onNextFrame(() => {
    focusTextBoxNow();
    if (document.activeElement === document.body) document.querySelector<HTMLElement>("main :is(a, button)")?.focus();
  });
}

/** The banner above a community that is viewed as a role. */
export const ViewedRoleBar = ({ role }: { role: RoleSummary }) => (
  <div class={bar.bar}>
    <Icon of={Eye} />
    <p role="status">{text.override.viewingAs(roleName(role))}</p>
    <Button size="small" kind="primary" onClick={exitView}>
      {text.override.exitView}
    </Button>
  </div>
);
