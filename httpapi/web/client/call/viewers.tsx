import { Eye } from "lucide";
import { useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Icon } from "../parts/icon";
import { Menu, MenuItem } from "../parts/menu";
import { call, callers } from "../state/call";
import { nameIn } from "../state/nickname";
import { showProfile } from "../state/profile";
import { userOf } from "../state/user";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import * as css from "./tile.module.css";

/** The number of a stream's viewers, which opens a list of them. */
export function Viewers({ streamerId }: { streamerId: string }) {
  if (!call.value) return null;
  const people = peopleInCall(call.value.where);
  const isWithheld = (userId: string) => people.some(({ id, isServerDeafened }) => id === userId && isServerDeafened);
  const viewers = callers.value.filter(
    ({ id, watching }) => id !== streamerId && watching.includes(streamerId) && !isWithheld(id),
  );
  return viewers.length > 0 ? <ViewerList ids={viewers.map(({ id }) => id)} community={call.value.community} /> : null;
}

function ViewerList({ ids, community }: { ids: string[]; community?: string }) {
  const [anchor, setAnchor] = useState<Element>();
  const close = () => setAnchor(undefined);
  const label = text.call.viewers(ids.length);
  return (
    <>
      <button
        type="button"
        class={css.viewers}
        aria-label={label}
        title={label}
        aria-haspopup="menu"
        onClick={(event) => setAnchor(event.currentTarget)}
      >
        <Icon of={Eye} />
        {ids.length}
      </button>
      {anchor && (
        <Menu anchor={anchor} label={label} titled onClose={close}>
          {ids.map((id) => (
            <MenuItem
              key={id}
              onClick={() => {
                close();
                showProfile(id, anchor, community);
              }}
            >
              <Avatar user={userOf(id) ?? { id, avatarUrl: null }} size="tiny" />
              <bdi>{nameIn(community, userOf(id))}</bdi>
            </MenuItem>
          ))}
        </Menu>
      )}
    </>
  );
}
