import { Dialog } from "../parts/dialog";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { Heading } from "../settings/heading";
import { changePreference, preference } from "../state/call-preference";
import { text } from "../text";
import { ConnectionTest } from "./connection-test";
import { Devices } from "./devices";
import { InputSettings } from "./input-settings";
import { SoundboardVolume } from "./soundboard-volume";

/** The user's settings for calls in this browser. They apply to the current call and the next ones. */
export const VoiceSettings = () => (
  <>
    <Devices />
    <InputSettings />
    <Sounds />
    <ConnectionTest />
  </>
);

/** The same settings, without leaving the page of the call. */
export const VoiceSettingsDialog = ({ onClose }: { onClose: () => void }) => (
  <Dialog title={text.device.title} wide onClose={onClose}>
    <div>
      {/* Otherwise the dialog would scroll down to its first slider. */}
      <div class="hidden" autofocus tabIndex={-1} />
      <VoiceSettings />
    </div>
  </Dialog>
);

const Sounds = () => (
  <>
    <Heading>{text.device.sounds}</Heading>
    <Rows>
      <SwitchRow
        label={text.device.cues}
        hint={text.device.cuesHint}
        checked={preference.value.cues}
        onChange={(cues) => changePreference({ cues })}
      />
      <SoundboardVolume />
    </Rows>
  </>
);
