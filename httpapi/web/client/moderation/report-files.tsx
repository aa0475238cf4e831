import { ShieldBan } from "lucide";
import { Attachments } from "../attachment/attachments";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { Icon } from "../parts/icon";
import { toast } from "../parts/toast";
import type { Attachment } from "../sdk/types";
import { userOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import { reportModerated } from "./moderated";
import { RemoveProfileImages } from "./profile-image";
import * as css from "./quarantine.module.css";
import type { EntryProps } from "./report-actions";

/** The files of a copy. Images and videos aren't requested until the reviewer asks for them. */
export function ReportFiles({ files, report, communityId }: EntryProps & { files: Attachment[] }) {
  const accused = report.kind === "user" ? userOf(report.userId ?? "") : undefined;
  return (
    <>
      {files.map((file) =>
        report.quarantinedFileIds?.includes(file.id) ? (
          <p key={file.id} class={css.placeholder}>
            <Icon of={ShieldBan} />
            {text.quarantine.placeholder}
          </p>
        ) : (
          <div key={file.id}>
            <Attachments files={[{ ...file, cover: coverOf(file) }]} />
            {!communityId && (
              <div class={css.actions}>
                <Button size="small" onClick={() => confirmQuarantine(report.id, file)}>
                  {text.quarantine.add}
                </Button>
                {accused && <RemoveProfileImages user={accused} only={file.id} />}
              </div>
            )}
          </div>
        ),
      )}
    </>
  );
}

function coverOf({ fileType }: Attachment) {
  if (fileType === "IMAGE") return text.quarantine.showImage;
  return fileType === "VIDEO" ? text.quarantine.showVideo : undefined;
}

const confirmQuarantine = (reportId: string, { id, filename }: Attachment) =>
  openConfirm({
    title: text.quarantine.addTitle(filename),
    note: text.quarantine.addNote,
    button: text.quarantine.add,
    action: async () => {
      await command("quarantine.add", { reportId, fileId: id });
      reportModerated({});
      toast(text.quarantine.added);
    },
  });
