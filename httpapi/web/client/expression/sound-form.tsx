import { Play, SmilePlus, Square } from "lucide";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { pickEmoji } from "../emoji/picker";
import { Button } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import * as page from "../parts/page.module.css";
import { Range } from "../parts/range";
import { Row, Rows } from "../parts/rows";
import type { Failure } from "../sdk/failure";
import { maxSoundName, maxSoundSeconds } from "../sdk/limits";
import type { Sound } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { text } from "../text";
import { explain } from "../text/failure";
import { decimal } from "../text/format";
import { command } from "../wire/connection";
import { createWithFile } from "./community-file";
import { encodeSound } from "./sound-file";
import { soundNameOf } from "./sound-name";
import { useSoundPreview } from "./sound-preview";
import * as css from "./sounds.module.css";

type Label = Pick<Sound, "name" | "emoji">;

interface NewProps {
  communityId: string;
  filename: string;
  audio: AudioBuffer;
  /** Whether further files wait for their turn. */
  hasNext: boolean;
  onNext: () => void;
  onCancel: () => void;
}

const step = 0.1; // seconds
const formatSeconds = (seconds: number) =>
  text.sound.seconds(decimal(seconds, { minimumFractionDigits: 1, maximumFractionDigits: 1 }));

/** The dialog in which the user names, trims and previews a file before it is uploaded. */
export function NewSound({ communityId, filename, audio, hasNext, onNext, onCancel }: NewProps) {
  const [start, setStart] = useState(0);
  const [wantedLength, setWantedLength] = useState(maxSoundSeconds);
  const total = Math.ceil(audio.duration / step) * step;
  const length = Math.min(wantedLength, total - start);
  const preview = useSoundPreview(() => audio, start, length);
  const save = async (label: Label) => {
    await createWithFile(await encodeSound(audio, start, length), "SOUNDBOARD_SOUND", communityId, (fileId) =>
      command("sound.create", { communityId, fileId, ...label }),
    );
    onNext();
  };
  return (
    <Dialog title={text.sound.add} sticky onClose={onCancel}>
      <SoundForm
        initial={{ name: soundNameOf(filename), emoji: null }}
        button={text.sound.add}
        save={save}
        onCancel={onCancel}
      >
        {total > maxSoundSeconds && <p class={page.lead}>{text.sound.tooLong}</p>}
        <Rows>
          <Row title={text.sound.start}>
            <Range
              label={text.sound.start}
              min={0}
              max={total - step}
              step={step}
              value={start}
              format={formatSeconds}
              onInput={setStart}
            />
          </Row>
          <Row title={text.sound.length}>
            <Range
              label={text.sound.length}
              min={step}
              max={Math.min(total, maxSoundSeconds)}
              step={step}
              value={length}
              format={formatSeconds}
              onInput={setWantedLength}
            />
          </Row>
        </Rows>
        <p class={css.buttons}>
          <Button icon={preview.isPlaying ? Square : Play} onClick={preview.toggle}>
            {preview.isPlaying ? text.sound.stop : text.sound.preview}
          </Button>
          {hasNext && <Button onClick={onNext}>{text.sound.skip}</Button>}
        </p>
      </SoundForm>
    </Dialog>
  );
}

export function EditSound({ sound, onClose }: { sound: Sound; onClose: () => void }) {
  const edit = useEdit(sound);
  const save = (label: Label) =>
    edit("sound.update", { communityId: sound.communityId, soundId: sound.id }, label).then(onClose);
  return (
    <Dialog title={text.sound.edit(sound.name)} onClose={onClose}>
      <SoundForm initial={sound} button={text.sound.save} save={save} onCancel={onClose} />
    </Dialog>
  );
}

interface FormProps {
  initial: Label;
  button: string;
  save: (label: Label) => Promise<void>;
  onCancel: () => void;
  children?: ComponentChildren;
}

const explainName = (reason: Failure): Values =>
  reason.errorCode === "SOUND_NAME_TAKEN" ? { name: explain(reason) } : {};

function SoundForm({ initial, button, save, onCancel, children }: FormProps) {
  const [emoji, setEmoji] = useState(initial.emoji);
  const toggleEmoji = async (anchor: Element) => setEmoji(emoji ? null : ((await pickEmoji(anchor)) ?? null));
  return (
    <Form submit={({ name = "" }) => save({ name, emoji })} explainFields={explainName}>
      {({ errors, busy }) => (
        <>
          <TextField
            name="name"
            label={text.sound.name}
            defaultValue={initial.name}
            error={errors.name}
            required
            maxLength={maxSoundName}
            autocomplete="off"
          />
          <p class={css.buttons}>
            {emoji && <span class={css.emoji}>{emoji}</span>}
            <Button icon={emoji ? undefined : SmilePlus} onClick={(event) => toggleEmoji(event.currentTarget)}>
              {emoji ? text.sound.removeEmoji : text.sound.addEmoji}
            </Button>
          </p>
          {children}
          <SubmitActions label={button} disabled={busy} onCancel={onCancel} />
        </>
      )}
    </Form>
  );
}
