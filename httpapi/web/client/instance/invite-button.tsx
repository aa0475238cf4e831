import { UserPlus } from "lucide";
import { useState } from "preact/hooks";
import { openInvite } from "../community/invite";
import { Button } from "../parts/button";
import { Menu, MenuItem } from "../parts/menu";
import { communities } from "../state/community";
import { mayOnServer } from "../state/permission";
import { text } from "../text";

/**
 * The button that invites people to the server. If the user has several communities, he first chooses one for the
 * invite.
 */
export function InviteButton() {
  const [anchor, setAnchor] = useState<Element>();
  const all = communities.value ?? [];
  const [first] = all;
  if (!first || !mayOnServer("CREATE_INSTANCE_INVITE")) return null;
  return (
    <>
      <Button
        icon={UserPlus}
        onClick={(event) => (all.length > 1 ? setAnchor(event.currentTarget) : openInvite(first.id))}
      >
        {text.instance.invite}
      </Button>
      {anchor && (
        <Menu anchor={anchor} label={text.instance.invite} onClose={() => setAnchor(undefined)}>
          {all.map(({ id, name }) => (
            <MenuItem key={id} onClick={() => openInvite(id)}>
              {name}
            </MenuItem>
          ))}
        </Menu>
      )}
    </>
  );
}
