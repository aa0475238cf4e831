import { Play } from "lucide";
import { Button, IconButton } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toast, toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { UpdateNotificationSettings } from "../sdk/types";
import { Heading } from "../settings/heading";
import { allLevels, chosenLevel, type Level } from "../state/level";
import { instance } from "../state/me";
import { text } from "../text";
import { wallClock } from "../text/format";
import { command } from "../wire/connection";
import { desktopNotifications } from "../wire/secure";
import { askPermission, notificationsAllowed, pushState } from "./device";
import { isTouchDevice } from "./install";
import { changePreference, defaultQuietHours, preference } from "./preference";
import { PushSwitch } from "./push-switch";
import * as css from "./settings.module.css";
import { playSound } from "./sound";

const change = (next: UpdateNotificationSettings) => void changePreference(next).catch(toastFailure);

/** Without a level, the user follows each community's default. */
function changeLevel(level: Level | "") {
  change({ defaultChannelLevel: level || "mentions", overridesCommunities: level === "mentions" });
}

/** The settings page for notifications. Every change applies at once. */
export function NotificationSettings() {
  const settings = preference.value;
  if (!settings) return <LoadError of={preference} />;
  return (
    <>
      <Heading>{text.notice.whatFor}</Heading>
      <Rows>
        <Row title={text.notice.channels} hint={text.notice.channelsHint}>
          <Select<Level | "">
            label={text.notice.channels}
            value={chosenLevel(settings) ?? ""}
            options={[
              { value: "", name: text.notice.communityDefault },
              ...allLevels.map((value) => ({ value, name: text.notice.levels[value] })),
            ]}
            onChange={changeLevel}
          />
        </Row>
        <SwitchRow
          label={text.notice.directMessages}
          checked={settings.dmNotifications}
          onChange={(dmNotifications) => change({ dmNotifications })}
        />
        <SwitchRow
          label={text.notice.friendRequests}
          hint={text.notice.friendRequestsHint}
          checked={settings.friendRequestNotifications}
          onChange={(friendRequestNotifications) => change({ friendRequestNotifications })}
        />
      </Rows>
      <Heading>{text.notice.how}</Heading>
      <Rows>
        <PushSwitch />
        {pushState.value === "on" && (
          <Row title={text.notice.test}>
            <Button
              size="small"
              onClick={() => command("push.test", {}).then(() => toast(text.notice.tested), toastFailure)}
            >
              {text.notice.test}
            </Button>
          </Row>
        )}
        {instance.value?.passwordResetEnabled && <SummarySwitch />}
        <SwitchRow
          label={isTouchDevice ? text.notice.background : text.notice.desktop}
          hint={isSecureContext ? text.notice.desktopHint : text.notice.deviceHint.insecure}
          checked={settings.desktopEnabled && notificationsAllowed.value}
          disabled={pushState.value === "blocked" || !desktopNotifications}
          onChange={async (on) => change({ desktopEnabled: on && (await askPermission()) })}
        />
        <SwitchRow
          label={text.notice.sound}
          checked={settings.playSound}
          onChange={(playSound) => change({ playSound })}
        />
        {settings.playSound && <SoundChoice type={settings.soundType as "default"} />}
      </Rows>
      <Heading>{text.notice.quietHours}</Heading>
      <Rows>
        <SwitchRow
          label={text.notice.quietDaily}
          hint={text.notice.quietNote}
          checked={settings.doNotDisturb}
          onChange={(doNotDisturb) =>
            change({
              doNotDisturb,
              dndStartTime: settings.dndStartTime ?? defaultQuietHours.dndStartTime,
              dndEndTime: settings.dndEndTime ?? defaultQuietHours.dndEndTime,
            })
          }
        />
        {settings.doNotDisturb && (
          <Row
            title={text.notice.hours({ from: wallClock(settings.dndStartTime), to: wallClock(settings.dndEndTime) })}
          >
            <TimeInput
              label={text.notice.from}
              value={settings.dndStartTime}
              onChange={(dndStartTime) => change({ dndStartTime })}
            />
            <TimeInput
              label={text.notice.to}
              value={settings.dndEndTime}
              onChange={(dndEndTime) => change({ dndEndTime })}
            />
          </Row>
        )}
      </Rows>
    </>
  );
}

function SummarySwitch() {
  const email = useRead("settings", "email.get", {});
  const { isConfirmed = true, summary = false } = email.value ?? {};
  return (
    <SwitchRow
      label={text.notice.summary}
      hint={isConfirmed ? text.notice.summaryHint : text.notice.summaryNeedsAddress}
      checked={summary && isConfirmed}
      disabled={!email.value?.isConfirmed}
      onChange={(isOn) =>
        command("email.setSummary", { summary: isOn })
          .catch(toastFailure)
          .then(() => email.reload())
      }
    />
  );
}

function SoundChoice({ type }: { type: "default" | "mention" | "dm" }) {
  return (
    <Row title={text.notice.melody}>
      <Select
        label={text.notice.sound}
        value={type}
        options={(["default", "mention", "dm"] as const).map((value) => ({
          value,
          name: text.notice.sounds[value],
        }))}
        onChange={(soundType) => {
          playSound(soundType);
          change({ soundType });
        }}
      />
      <IconButton icon={Play} label={text.notice.listen} onClick={() => playSound(type)} />
    </Row>
  );
}

interface TimeProps {
  label: string;
  value: string | null;
  onChange: (value: string) => void;
}

const TimeInput = ({ label, value, onChange }: TimeProps) => (
  <input
    class={css.time}
    type="time"
    aria-label={label}
    value={value ?? ""}
    onInput={(event) => event.currentTarget.value && onChange(event.currentTarget.value)}
  />
);
