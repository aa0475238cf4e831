import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Choice } from "../parts/choice";
import { Range } from "../parts/range";
import { Row, Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toast } from "../parts/toast";
import { Heading } from "../settings/heading";
import { call } from "../state/call";
import { changePreference, preference, setSuppression, suppression, suppressions } from "../state/call-preference";
import { explainDevice } from "../state/capture";
import { isMac } from "../state/key";
import { text } from "../text";
import { mediaDevices } from "../wire/secure";
import { reading } from "./gate";
import { isTesting, openInput } from "./input";
import * as css from "./input-settings.module.css";
import { isCapturing, suppressorFailed } from "./pipeline";
import { mouseCodeOf } from "./push-to-talk";
import { playOnSpeaker } from "./speaker";
import { TalkButton } from "./talk-button";
import { VolumeSlider } from "./volume-slider";

/** The settings for what the microphone transmits, and their test. */
export function InputSettings() {
  const { mode } = preference.value;
  return (
    <>
      <Heading>{text.device.voice}</Heading>
      <Rows>
        <MicrophoneTest />
        <Level />
        <InputVolume />
        <Row title={text.device.mode}>
          <Choice
            label={text.device.mode}
            value={mode}
            options={[
              { value: "voice", name: text.device.voiceActivity },
              { value: "key", name: text.device.pushToTalk },
            ]}
            onChange={(next) => changePreference({ mode: next })}
          />
        </Row>
        {mode === "key" ? <PushToTalk /> : <Sensitivity />}
        <Suppression />
        <InputSwitch of="echoCancellation" />
        <InputSwitch of="autoGainControl" />
        <InputSwitch of="muteReminder" />
      </Rows>
    </>
  );
}

function MicrophoneTest() {
  const [isOn, setOn] = useState(false);
  useEffect(() => (isOn ? hearYourself(() => setOn(false)) : undefined), [isOn]);
  return (
    <Row title={text.device.test} hint={call.value ? text.device.testHintInCall : text.device.testHint}>
      <Button disabled={!mediaDevices} onClick={() => setOn(!isOn)}>
        {isOn ? text.device.stopTest : text.device.startTest}
      </Button>
      {isOn && <TalkButton forTest />}
    </Row>
  );
}

/** Plays the user's processed voice on their speaker, until the returned function is called. */
function hearYourself(onFailure: () => void) {
  isTesting.value = true;
  const input = openInput((reason) => {
    void input.setRunning(false); // or an update that is waiting would ask for the microphone again
    toast(explainDevice(reason, text.device.noMicrophone), "error");
    onFailure();
  });
  const track = input.newTrack();
  const player = Object.assign(new Audio(), { srcObject: new MediaStream([track]) });
  const started = input.setRunning(true);
  const isPlaying = () => track.readyState === "live";
  const unsubscribe = preference.subscribe(async () => {
    await started;
    if (isPlaying()) playOnSpeaker(player).catch(() => isPlaying() && toast(text.device.noSpeaker, "error"));
  });
  return () => {
    unsubscribe();
    track.stop();
    player.pause();
    input.close();
    isTesting.value = false;
  };
}

function Level() {
  const { mode, automaticThreshold } = preference.value;
  const { level, isOpen } = reading.value;
  const { threshold } = automaticThreshold ? reading.value : preference.value;
  const state = isOpen ? text.device.gateOpen : text.device.gateClosed;
  return (
    <Row title={text.device.level} hint={isCapturing.value ? state : text.device.levelOff}>
      <span
        class={css.meter}
        role="meter"
        aria-label={text.device.level}
        aria-valuemin={0}
        aria-valuemax={100}
        aria-valuenow={level}
      >
        <span class={isOpen ? css.passing : css.level} style={{ width: `${level}%` }} />
        {mode === "voice" && threshold > 0 && <span class={css.mark} style={{ insetInlineStart: `${threshold}%` }} />}
      </span>
    </Row>
  );
}

const InputSwitch = ({ of: name }: { of: keyof typeof text.device.switches }) => (
  <SwitchRow
    {...text.device.switches[name]}
    checked={preference.value[name]}
    onChange={(isOn) => changePreference({ [name]: isOn })}
  />
);

const InputVolume = () => (
  <Row title={text.device.inputVolume} hint={text.device.inputVolumeHint}>
    <VolumeSlider
      label={text.device.inputVolume}
      min={0.1}
      max={2}
      value={preference.value.inputVolume}
      onInput={(inputVolume) => changePreference({ inputVolume })}
    />
  </Row>
);

const Sensitivity = () => (
  <>
    <InputSwitch of="automaticThreshold" />
    {!preference.value.automaticThreshold && <Threshold />}
  </>
);

function Threshold() {
  const { threshold } = preference.value;
  return (
    <Row title={text.device.threshold} hint={threshold ? text.device.thresholdHint : text.device.noThresholdHint}>
      <Range
        label={text.device.threshold}
        min={0}
        max={80}
        value={threshold}
        onInput={(next) => changePreference({ threshold: next })}
      />
    </Row>
  );
}

const PushToTalk = () => (
  <>
    {!matchMedia("(any-hover: none) and (pointer: coarse)").matches && (
      <Row title={text.device.key} hint={text.device.keyHint}>
        <KeyPicker />
      </Row>
    )}
    <Row title={text.device.releaseDelay} hint={text.device.releaseDelayHint}>
      <Range
        label={text.device.releaseDelay}
        min={0}
        max={2000}
        step={50}
        value={preference.value.releaseDelayMs}
        format={text.call.milliseconds}
        onInput={(releaseDelayMs) => changePreference({ releaseDelayMs })}
      />
    </Row>
  </>
);

/** After a click, this button takes the next key or mouse button that the user presses. */
function KeyPicker() {
  const [isWaiting, setWaiting] = useState(false);
  useLayoutEffect(() => (isWaiting ? pickKey(() => setWaiting(false)) : undefined), [isWaiting]);
  const name = isWaiting ? text.device.pressKey : keyName(preference.value.key);
  return (
    <Button aria-label={text.device.keyNamed(name)} onClick={() => setWaiting(true)}>
      {name}
    </Button>
  );
}

/** Escape, Tab and ordinary clicks cancel. Returns a function that stops waiting. */
function pickKey(onDone: () => void) {
  const waiting = new AbortController();
  const options = { capture: true, signal: waiting.signal };
  const pick = (event: Event, key: string | undefined) => {
    onDone();
    // macOS reports Caps Lock as held for as long as its light is on.
    if (!key || key === "Tab" || (isMac && key === "CapsLock")) return;
    event.preventDefault();
    event.stopPropagation();
    if (key !== "Escape") changePreference({ key });
  };
  addEventListener("keydown", (event) => pick(event, event.code), options);
  addEventListener("mousedown", (event) => mouseCodeOf(event) && event.preventDefault(), options);
  addEventListener("mouseup", (event) => pick(event, mouseCodeOf(event)), options); // now the browser would go back
  return () => waiting.abort();
}

/** Turns key codes into names: "KeyV" into "V", "ControlLeft" into "Control Left". */
const keyName = (code: string) =>
  code.startsWith("Mouse")
    ? text.device.mouseButton(Number(code.at(-1)))
    : code.replace(/^(Key|Digit)/, "").replace(/(?<=[a-z])(?=[A-Z])/g, " ");

function Suppression() {
  const chosen = suppression.value;
  const hasFailed = chosen === "enhanced" && suppressorFailed.value;
  return (
    <Row
      title={text.device.suppression}
      hint={hasFailed ? text.device.suppressorFailed : text.device.suppressionHints[chosen]}
    >
      <Choice
        label={text.device.suppression}
        value={chosen}
        options={suppressions.map((value) => ({ value, name: text.device.suppressions[value] }))}
        onChange={setSuppression}
      />
    </Row>
  );
}
