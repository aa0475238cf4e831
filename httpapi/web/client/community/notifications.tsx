import { BellOff } from "lucide";
import { unmuteLabel } from "../channel/mark-items";
import { Button } from "../parts/button";
import { Dialog } from "../parts/dialog";
import { Icon } from "../parts/icon";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { Category, Channel, UpdatePreferences } from "../sdk/types";
import { categoriesIn } from "../state/category";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communityOf } from "../state/community";
import { communityPreferences, preferencesIn } from "../state/community-preference";
import type { Level } from "../state/level";
import { allLevels, defaultLevelIn } from "../state/level";
import { muteOf, unmute } from "../state/mute";
import { text } from "../text";
import { command } from "../wire/connection";

/** The dialog in which a member chooses what notifies them in a community. Every change applies at once. */
export function CommunityNotifications({ communityId, onClose }: { communityId: string; onClose: () => void }) {
  const own = preferencesIn(communityId);
  const settings = useRead("settings", "notification.settings", {}).value;
  const change = (next: Omit<UpdatePreferences, "id">) =>
    command("preference.update", { id: communityId, ...next }).catch((reason) => {
      communityPreferences.change((all) => [...all]); // puts the control back
      toastFailure(reason);
    });
  const places: (Category | Channel)[] = [
    ...(categoriesIn(communityId).value ?? []),
    ...(channelsIn(communityId).value ?? []),
  ];
  const mutedPlaces = places.filter(({ id }) => muteOf(id));
  return (
    <Dialog title={text.notice.inCommunity(communityOf(communityId)?.name ?? "")} onClose={onClose}>
      <div class={page.form}>
        <SelectField<Level | "">
          label={text.notice.whatFor}
          hint={text.notice.communityHint}
          value={own?.level ?? ""}
          options={[
            { value: "", name: text.notice.defaultLevels[defaultLevelIn(communityId, settings)] },
            ...allLevels.map((value) => ({ value, name: text.notice.levels[value] })),
          ]}
          onChange={(level) => change({ level: level || null })}
        />
        <Rows>
          {(["suppressEveryone", "suppressRoles", "hideMuted"] as const).map((key) => (
            <SwitchRow
              key={key}
              label={text.notice[key]}
              checked={!!own?.[key]}
              onChange={(isOn) => change({ [key]: isOn })}
            />
          ))}
        </Rows>
        {mutedPlaces.length > 0 && (
          <Rows>
            {mutedPlaces.map((one) => (
              <Row
                key={one.id}
                start={<Icon of={BellOff} />}
                title={"type" in one ? `#${distinctName(one)}` : one.name}
              >
                <Button size="small" onClick={() => unmute({ kind: "channel", ...one }).catch(toastFailure)}>
                  {unmuteLabel(one.id)}
                </Button>
              </Row>
            ))}
          </Rows>
        )}
      </div>
    </Dialog>
  );
}
