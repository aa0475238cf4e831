import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Choice } from "../parts/choice";
import { Range } from "../parts/range";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { call } from "../state/call";
import { mediaDevices } from "../state/secure";
import { callText } from "../text/calling";
import * as css from "./devices.module.css";
import { measure, ownMicrophone } from "./gate";
import { changePreference, preference } from "./preference";

export function Devices() {
  const devices = useDevices();
  const { mode, key, threshold, noiseSuppression } = preference.value;
  return (
    <div class={css.settings}>
      <Rows>
        <Device kind="audioinput" title={callText.microphone} devices={devices} />
        {"setSinkId" in HTMLMediaElement.prototype && (
          <Device kind="audiooutput" title={callText.speaker} devices={devices} />
        )}
        <Device kind="videoinput" title={callText.camera} devices={devices} />
      </Rows>
      <Rows>
        <Row title={callText.sendWhen}>
          <Choice
            label={callText.sendWhen}
            value={mode}
            options={[
              { value: "voice", name: callText.whenSpeaking },
              { value: "key", name: callText.whileKey },
            ]}
            onChange={(next) => changePreference({ mode: next })}
          />
        </Row>
        {mode === "key" ? (
          <Row title={callText.key} hint={callText.keyText}>
            <KeyButton value={key} />
          </Row>
        ) : (
          <Row title={callText.threshold} hint={threshold ? callText.thresholdText : callText.everything}>
            <span class={css.level}>
              <Range
                label={callText.threshold}
                min={0}
                max={80}
                step={5}
                value={threshold}
                onInput={(next) => changePreference({ threshold: next })}
              />
              <Level />
            </span>
          </Row>
        )}
        <SwitchRow
          label={callText.noise}
          hint={callText.noiseText}
          checked={noiseSuppression}
          onChange={(next) => changePreference({ noiseSuppression: next })}
        />
      </Rows>
    </div>
  );
}

/**
 * The audio and video devices of this computer. Browsers show their names only after the user has allowed one of them.
 */
function useDevices(): MediaDeviceInfo[] {
  const [devices, setDevices] = useState<MediaDeviceInfo[]>([]);
  useEffect(() => {
    const media = mediaDevices;
    if (!media) return;
    const update = () => media.enumerateDevices().then(setDevices, () => undefined);
    void update();
    media.addEventListener("devicechange", update);
    return () => media.removeEventListener("devicechange", update);
  }, []);
  return devices;
}

/** The choice of a device of one kind. */
function Device({ kind, title, devices }: { kind: MediaDeviceKind; title: string; devices: MediaDeviceInfo[] }) {
  const ofKind = devices.filter((device) => device.kind === kind && device.deviceId && device.deviceId !== "default");
  const options = ofKind.map(({ deviceId, label }) => ({ value: deviceId, name: label || title }));
  const choose = async (id: string) => {
    if (call.value) await (await import("./room")).useDevice(kind, id || undefined);
    else changePreference({ [kind]: id || undefined });
  };
  return (
    <Row title={title}>
      <Select
        label={title}
        options={[{ value: "", name: callText.standardDevice }, ...options]}
        value={preference.value[kind] ?? ""}
        onChange={(id) => choose(id).catch(toastFailure)}
      />
    </Row>
  );
}

/** A button for choosing a key: after a click, it takes the next key that the user presses. */
function KeyButton({ value }: { value: string }) {
  const [waiting, setWaiting] = useState(false);
  const handleKey = (event: KeyboardEvent) => {
    if (!waiting) return;
    event.preventDefault();
    setWaiting(false);
    if (event.code !== "Escape") changePreference({ key: event.code });
  };
  return (
    <Button onClick={() => setWaiting(true)} onKeyDown={handleKey} onBlur={() => setWaiting(false)}>
      {waiting ? callText.pressKey : keyName(value)}
    </Button>
  );
}

/** Turns key codes into names: "KeyV" into "V", "ControlLeft" into "Control Left". */
const keyName = (code: string) => code.replace(/^(Key|Digit)/, "").replace(/(?<=[a-z])(?=[A-Z])/g, " ");

/** Shows how loud the microphone is now, during a call. */
function Level() {
  const [level, setLevel] = useState(0);
  const microphone = ownMicrophone.value;
  useEffect(() => microphone && measure(microphone, setLevel), [microphone]);
  return microphone ? <meter min={0} max={80} value={level} aria-label={callText.level} /> : null;
}
