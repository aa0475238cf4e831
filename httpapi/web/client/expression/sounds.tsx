import { Pencil, Play, Square, Trash2 } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { FileDrop } from "../parts/file-drop";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { maxSounds } from "../sdk/limits";
import type { Sound } from "../sdk/types";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { nameHere } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { audioOf, soundsIn } from "../state/sound";
import { isDeleted, userOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import { readAudio } from "./sound-file";
import { EditSound, NewSound } from "./sound-form";
import { useSoundPreview } from "./sound-preview";
import * as css from "./sounds.module.css";

/** The page on which the sounds of the soundboard are uploaded, edited and deleted. */
export function SoundSettings({ communityId }: { communityId: string }) {
  const list = soundsIn(communityId);
  const [edited, setEdited] = useState<Sound>();
  const count = list.value?.length;
  const mayAdd = mayInCommunity("CREATE_SOUNDBOARD_SOUND", communityId);
  return (
    <>
      <p class={page.lead}>{text.sound.lead}</p>
      {mayAdd && <Uploads communityId={communityId} />}
      <section class={page.section}>
        <LoadError of={list} />
        {count === 0 && <p class={page.none}>{text.sound.none}</p>}
        {!!count && <h2>{text.sound.count({ used: count, count: maxSounds })}</h2>}
        <Rows>
          {list.value?.map((sound) => (
            <SoundRow key={sound.id} sound={sound} onEdit={mayAdd ? () => setEdited(sound) : undefined} />
          ))}
        </Rows>
      </section>
      {edited && <EditSound sound={edited} onClose={() => setEdited(undefined)} />}
    </>
  );
}

/** Opens the chosen files one after the other, and lists those that it can't read. */
function Uploads({ communityId }: { communityId: string }) {
  const [[file, ...waiting], setFiles] = useState<File[]>([]);
  const [decoded, setDecoded] = useState<{ file: File; audio: AudioBuffer }>();
  const [problems, setProblems] = useState<string[]>([]);
  const next = () => setFiles((all) => all.filter((other) => other !== file));
  useEffect(() => {
    if (!file) return setDecoded(undefined);
    void readAudio(file).then((audio) => {
      if (typeof audio !== "string") return setDecoded({ file, audio });
      setProblems((all) => [...all, text.sound.problems[audio](file.name)]);
      next();
    });
  }, [file]);
  const add = (files: File[]) => {
    setProblems([]);
    setFiles((all) => [...all, ...files]);
  };
  return (
    <section class={page.section}>
      {/* Without `accept`, because iOS disables many audio files for "audio/*". */}
      <FileDrop choose={text.sound.choose} orDrop={text.sound.orDrop} hint={text.sound.hint} multiple onFiles={add} />
      {problems.map((problem) => (
        <p key={problem} class={css.problem} role="alert">
          {problem}
        </p>
      ))}
      {file &&
        (decoded?.file === file ? (
          <NewSound
            communityId={communityId}
            filename={file.name}
            audio={decoded.audio}
            hasNext={waiting.length > 0}
            onNext={next}
            onCancel={() => setFiles([])}
          />
        ) : (
          <p role="status">{text.sound.reading(file.name)}</p>
        ))}
    </section>
  );
}

function SoundRow({ sound, onEdit }: { sound: Sound; onEdit?: () => void }) {
  const { communityId, id: soundId, name, emoji, createdBy } = sound;
  const { isPlaying, toggle } = useSoundPreview(() => audioOf(sound));
  const creator = createdBy && !isDeleted(createdBy) && nameHere(userOf(createdBy));
  const confirmDelete = () =>
    openConfirm({
      title: text.sound.deleteTitle(name),
      note: withUndoNote(text.sound.deleteNote),
      button: text.sound.deleteButton,
      action: () => command("sound.delete", { communityId, soundId }).then(() => offerUndo(communityId, soundId)),
    });
  return (
    <Row
      start={
        <IconButton
          icon={isPlaying ? Square : Play}
          label={text.sound.previewOf(name)}
          pressed={isPlaying}
          onClick={toggle}
        />
      }
      title={emoji ? `${emoji} ${name}` : name}
      hint={creator && text.sound.addedBy(creator)}
    >
      {onEdit && <IconButton icon={Pencil} label={text.sound.edit(name)} onClick={onEdit} />}
      {mayInCommunity("DELETE_SOUNDBOARD_SOUND", communityId) && (
        <IconButton icon={Trash2} label={text.sound.delete(name)} onClick={confirmDelete} />
      )}
    </Row>
  );
}
