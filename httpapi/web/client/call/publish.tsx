import { useState } from "preact/hooks";
import { fileUrl } from "../parts/avatar";
import { Button } from "../parts/button";
import { TextArea } from "../parts/field";
import { SelectField } from "../parts/select";
import { toast, toastFailure } from "../parts/toast";
import { maxCaption } from "../sdk/limits";
import { call } from "../state/call";
import { onKeys } from "../state/key";
import { text } from "../text";
import { command } from "../wire/connection";
import * as css from "./publish.module.css";
import { destinationOf, useTargets } from "./target";
import type { Part } from "./trim";

/**
 * The form that creates a clip from a part of the recording, and posts it, stores it in the library or downloads it.
 */
export function Publish({ part, onDone }: { part: Part; onDone: () => void }) {
  const targets = useTargets(call.value?.community);
  const [chosen, setChosen] = useState("");
  const [caption, setCaption] = useState("");
  const [busy, setBusy] = useState(false);
  const target = chosen || targets[0]?.value || "";

  const createClip = (destination: ReturnType<typeof destinationOf> | { destination: "library" }, caption?: string) =>
    command("replay.capture", { startSeconds: part.start, endSeconds: part.end, caption, ...destination });
  const runAndClose = async (action: () => Promise<string>) => {
    setBusy(true);
    try {
      toast(await action());
      onDone();
    } catch (reason) {
      toastFailure(reason);
    }
    setBusy(false);
  };
  const post = () =>
    runAndClose(async () => {
      await createClip(destinationOf(target), caption.trim());
      return text.call.posted;
    });
  const keep = () =>
    runAndClose(async () => {
      await createClip({ destination: "library" });
      return text.call.kept;
    });
  const download = () =>
    runAndClose(async () => {
      const { fileId } = await createClip({ destination: "library" });
      downloadClip(fileId);
      return text.call.kept;
    });
  return (
    <form
      class={css.publish}
      onSubmit={(event) => {
        event.preventDefault();
        void post();
      }}
      onKeyDown={onKeys({ "Ctrl+Enter": () => busy || post() })}
    >
      <SelectField label={text.call.postTo} options={targets} value={target} onChange={setChosen} />
      <TextArea
        label={text.call.saySomething}
        name="words"
        placeholder={text.call.optional}
        value={caption}
        maxLength={maxCaption}
        onInput={(event) => setCaption((event.currentTarget as HTMLTextAreaElement).value)}
      />
      <p>{text.call.onlyScreen}</p>
      <footer>
        <Button kind="primary" type="submit" wide disabled={busy || !target}>
          {text.call.postClip}
        </Button>
        <Button kind="quiet" disabled={busy} onClick={keep}>
          {text.call.keep}
        </Button>
        <Button kind="quiet" disabled={busy} onClick={download}>
          {text.call.download}
        </Button>
      </footer>
    </form>
  );
}

/** Lets the browser download a clip. */
export function downloadClip(file: string) {
  const link = document.createElement("a");
  link.href = fileUrl(file);
  link.download = "clip.mp4";
  link.click();
}
