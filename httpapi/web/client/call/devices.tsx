import { useEffect, useRef, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { toast, toastFailure } from "../parts/toast";
import { call, cameraOn, ownCaller } from "../state/call";
import { changePreference, preference } from "../state/call-preference";
import { capture, explainDevice } from "../state/capture";
import { text } from "../text";
import { mediaDevices } from "../wire/secure";
import * as css from "./devices.module.css";
import { importRoom } from "./join";
import { isCapturing } from "./pipeline";
import { canChooseSpeaker } from "./speaker";
import { playTestSound } from "./tone";
import { LiveVideo } from "./video";
import { VolumeSlider } from "./volume-slider";

/** The choice of microphone, speaker and camera, with a test of the speaker and a preview of the camera. */
export function Devices() {
  const [isPreviewing, setPreviewing] = useState(false);
  const [devices, refresh] = useDevices();
  const testSpeaker = () => playTestSound().catch(() => toast(text.device.noSpeaker, "error"));
  const accessHint = (kind: MediaDeviceKind) =>
    devices.some((device) => device.kind === kind && !device.label) && text.device.unnamedHint;
  return (
    <Rows>
      <Row title={text.device.microphone} hint={mediaDevices ? accessHint("audioinput") : text.device.needsHttps}>
        <Device kind="audioinput" label={text.device.microphone} devices={devices} />
      </Row>
      <Row title={text.device.speaker} hint={!canChooseSpeaker && text.device.speakerHint}>
        <Button onClick={testSpeaker}>{text.device.testSpeaker}</Button>
        {canChooseSpeaker && <Device kind="audiooutput" label={text.device.speaker} devices={devices} />}
      </Row>
      <Row title={text.device.outputVolume} hint={text.device.outputVolumeHint}>
        <VolumeSlider
          label={text.device.outputVolume}
          max={1}
          value={preference.value.outputVolume}
          onInput={(outputVolume) => changePreference({ outputVolume })}
        />
      </Row>
      <Row title={text.device.camera} hint={accessHint("videoinput")}>
        <Button disabled={!mediaDevices} onClick={() => setPreviewing(!isPreviewing)}>
          {isPreviewing ? text.device.stopPreview : text.device.startPreview}
        </Button>
        <Device kind="videoinput" label={text.device.camera} devices={devices} />
      </Row>
      {isPreviewing &&
        (call.value && cameraOn.value ? (
          <CallCamera />
        ) : (
          <Preview onStart={refresh} onEnd={() => setPreviewing(false)} />
        ))}
    </Rows>
  );
}

/** The audio and video devices, and a function that reads them again: browsers name them only once one is in use. */
function useDevices() {
  const [devices, setDevices] = useState<MediaDeviceInfo[]>([]);
  const refresh = () => void mediaDevices?.enumerateDevices().then(setDevices, toastFailure);
  useEffect(() => {
    refresh();
    mediaDevices?.addEventListener("devicechange", refresh);
    return () => mediaDevices?.removeEventListener("devicechange", refresh);
  }, [isCapturing.value]);
  return [devices, refresh] as const;
}

/** The choice of a device of one kind. */
function Device({ kind, label, devices }: { kind: MediaDeviceKind; label: string; devices: MediaDeviceInfo[] }) {
  const chosen = preference.value[kind] ?? "";
  const ofKind = devices.filter((device) => device.kind === kind && device.deviceId && device.deviceId !== "default");
  const options = [
    { value: "", name: text.device.systemDefault },
    ...ofKind.map((device) => ({ value: device.deviceId, name: device.label || label })),
  ];
  if (!options.some(({ value }) => value === chosen))
    options.push({ value: chosen, name: ofKind.length > 0 ? text.device.unavailable : text.device.lastUsed });
  const choose = async (id: string) => {
    if (call.value && kind !== "audioinput") await (await importRoom()).useDevice(kind, id || undefined);
    else changePreference({ [kind]: id || undefined });
  };
  return (
    <span class={css.device}>
      <Select label={label} options={options} value={chosen} onChange={(id) => choose(id).catch(toastFailure)} />
    </span>
  );
}

/** The video that the call gets. Phones can't open the camera a second time. */
function CallCamera() {
  const camera = ownCaller()?.camera;
  return <figure class={css.preview}>{camera && <LiveVideo of={camera} />}</figure>;
}

/** Shows the chosen camera, which is on only as long as this component exists. */
function Preview({ onStart, onEnd }: { onStart: () => void; onEnd: () => void }) {
  const video = useRef<HTMLVideoElement>(null);
  const id = preference.value.videoinput;
  useEffect(() => {
    let isCurrent = true;
    let camera: MediaStreamTrack | undefined;
    const start = async () => {
      camera = (await capture("video", id, { width: 1280, height: 720 })).track;
      if (!isCurrent || !video.current) return camera.stop();
      camera.onended = onEnd;
      video.current.srcObject = new MediaStream([camera]);
      onStart();
    };
    start().catch((reason) => {
      if (!isCurrent) return;
      toast(explainDevice(reason, text.call.noCamera), "error");
      onEnd();
    });
    return () => {
      isCurrent = false;
      camera?.stop();
    };
  }, [id]);
  return (
    <figure class={css.preview}>
      <video ref={video} aria-label={text.device.preview} autoplay muted playsInline />
      <figcaption>{text.device.previewHint}</figcaption>
    </figure>
  );
}
