import { CalendarDays, Hash, type IconNode, Paperclip, UserRound, X } from "lucide";
import { useState } from "preact/hooks";
import { channelIcon } from "../parts/channel-icon";
import { Icon } from "../parts/icon";
import { Menu, MenuItem } from "../parts/menu";
import { channelsIn } from "../state/channel";
import { distinctName, distinctNameOf } from "../state/channel-name";
import { nameHere } from "../state/nickname";
import { text } from "../text";
import { rich } from "../text/rich";
import type { Files } from "./conditions";
import { PersonChooser } from "./person-chooser";
import { type Age, ages, type Filters, filters } from "./query";
import * as css from "./search.module.css";

const setFilter = (change: Filters) => {
  filters.value = { ...filters.value, ...change };
};

const fileKinds: Files[] = ["any", "IMAGE", "VIDEO", "AUDIO", "DOCUMENT"];

/** The buttons that filter a search by channel, author, files and time. */
export function FilterChips({ communityId }: { communityId?: string }) {
  const { channel, author, files, age } = filters.value;
  const [isChoosingPerson, setIsChoosingPerson] = useState(false);
  const channels = communityId ? (channelsIn(communityId).value ?? []) : [];
  return (
    <div class={css.chips}>
      {communityId && (
        <FilterButton
          icon={Hash}
          filter="inChannel"
          value={distinctNameOf(channel?.id)}
          onClear={() => setFilter({ channel: undefined })}
        >
          {channels.map((channel) => (
            <MenuItem key={channel.id} icon={channelIcon(channel)} onClick={() => setFilter({ channel })}>
              {distinctName(channel)}
            </MenuItem>
          ))}
        </FilterButton>
      )}
      <FilterButton
        icon={UserRound}
        filter="from"
        value={author && nameHere(author)}
        onClear={() => setFilter({ author: undefined })}
        onOpen={() => setIsChoosingPerson(true)}
      />
      <FilterButton
        icon={Paperclip}
        filter="has"
        value={files && text.find.files[files]}
        onClear={() => setFilter({ files: undefined })}
      >
        {fileKinds.map((files) => (
          <MenuItem key={files} onClick={() => setFilter({ files })}>
            {text.find.files[files]}
          </MenuItem>
        ))}
      </FilterButton>
      <FilterButton
        icon={CalendarDays}
        filter="time"
        value={age && text.find.ages[age]}
        onClear={() => setFilter({ age: undefined })}
      >
        {(Object.keys(ages) as Age[]).map((age) => (
          <MenuItem key={age} onClick={() => setFilter({ age })}>
            {text.find.ages[age]}
          </MenuItem>
        ))}
      </FilterButton>
      {isChoosingPerson && (
        <PersonChooser
          communityId={communityId}
          onChoose={(author) => setFilter({ author })}
          onClose={() => setIsChoosingPerson(false)}
        />
      )}
    </div>
  );
}

interface Props {
  icon: IconNode;
  filter: keyof typeof text.find.chosen;
  /** The chosen value, if the filter is set. */
  value: string | undefined;
  onClear: () => void;
  /** Called when the user wants to set the filter, if there is no menu for it. */
  onOpen?: () => void;
  /** The entries of the menu in which the user chooses a value. */
  children?: preact.ComponentChildren;
}

/** A filter. A click sets it or, if it is set, removes it. */
function FilterButton({ icon, filter, value, onClear, onOpen, children }: Props) {
  const [anchor, setAnchor] = useState<Element>();
  if (value)
    return (
      <button type="button" class={css.set} title={text.find.removeFilter} onClick={onClear}>
        {rich((slot) => text.find.chosen[filter](slot(<b>{value}</b>)))}
        <Icon of={X} />
      </button>
    );
  return (
    <>
      <button
        type="button"
        class={css.chip}
        aria-haspopup={onOpen ? "dialog" : "menu"}
        onClick={(event) => (onOpen ? onOpen() : setAnchor(event.currentTarget))}
      >
        <Icon of={icon} />
        {text.find[filter]}
      </button>
      {anchor && (
        <Menu anchor={anchor} label={text.find[filter]} titled onClose={() => setAnchor(undefined)}>
          {children}
        </Menu>
      )}
    </>
  );
}
