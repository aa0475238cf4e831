import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextArea } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { maxFileDescription } from "../sdk/limits";
import { isSpoiler, withSpoiler } from "../state/spoiler";
import { describeFile, previewUrl, type Upload } from "../state/upload";
import { text } from "../text";
import * as css from "./files.module.css";

/** Lets the user give a file alt text and mark it as a spoiler. */
export function FileDetails({ file, onClose }: { file: Upload; onClose: () => void }) {
  const [isMarked, setIsMarked] = useState(isSpoiler(file.name));
  const picture = file.type.startsWith("image/") && previewUrl(file.id);
  const save = async ({ description = "" }: Values) => {
    describeFile(file.id, withSpoiler(file.name, isMarked), description.trim());
    onClose();
  };
  return (
    <Dialog title={text.message.editFile(withSpoiler(file.name, false))} onClose={onClose} sticky>
      <Form submit={save}>
        {() => (
          <>
            {picture && <img class={css.large} src={picture} alt="" />}
            {/^(image|video)\//.test(file.type) && (
              <TextArea
                name="description"
                label={text.message.altText}
                hint={text.message.altTextHint}
                rows={3}
                maxLength={maxFileDescription}
                defaultValue={file.description}
              />
            )}
            <Rows>
              <SwitchRow label={text.message.markSpoiler} checked={isMarked} onChange={setIsMarked} />
            </Rows>
            <SubmitActions label={text.common.save} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
