import { Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { AudienceOffer } from "../safety/audience";
import type { Import } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { communityOf } from "../state/community";
import { deleteImport } from "../state/import";
import { exportUploadOf, stopUpload } from "../state/import-upload";
import { text } from "../text";
import { bytes, moment, number } from "../text/format";
import * as css from "./entry.module.css";
import { PermissionOutcome } from "./permission-review";
import { platformNames, titleOf } from "./platform";
import { Ready, Running, Stopped } from "./progress";
import { Result } from "./result";
import { UploadProgress } from "./upload-progress";

/** An import with its state, and what the owner can do next. */
export function ImportEntry({ entry, isNewest }: { entry: Import; isNewest: boolean }) {
  const [deleting, setDeleting] = useState(false);
  const { id, source, name, fileName, fileSize, createdAt, state } = entry;
  const title = titleOf(entry);
  const upload = state === "UPLOADING" ? exportUploadOf(id) : undefined;
  const { missing, removable, removed } = entry.result ?? {};
  const shownState = missing ? "incomplete" : (upload?.state ?? state);
  const remove = async () => {
    stopUpload(id);
    await deleteImport(id);
  };
  return (
    <li class={css.entry}>
      <header>
        <div>
          <h3>
            <bdi>{title}</bdi>
          </h3>
          <small>
            {platformNames[source]} · {name && fileName && [<bdi key="name">{name}</bdi>, " · "]}
            {entry.discord?.guildId &&
              `${text.imports.moving[entry.discord.history ? "withHistory" : "withoutHistory"]} · `}
            {fileSize > 0 && `${bytes(fileSize)} · `}
            {moment(createdAt)}
          </small>
        </div>
        <span class={["FAILED", "failed", "incomplete"].includes(shownState) ? css.bad : css.state} role="status">
          {text.imports.states[shownState]}
        </span>
        {(state !== "IMPORTING" || entry.discord) && (
          <IconButton icon={Trash2} label={text.imports.delete(title)} onClick={() => setDeleting(true)} />
        )}
      </header>
      {state === "UPLOADING" && <UploadProgress entry={entry} upload={upload} />}
      {(state === "CHECKING" || state === "IMPORTING") && <Running entry={entry} />}
      {state === "READY" && entry.discord?.removeDeleted && <p class={css.error}>{text.imports.moving.willRemove}</p>}
      {state === "READY" && <Ready entry={entry} />}
      {state === "FAILED" && <Stopped entry={entry} />}
      {!!missing && <p class={css.error}>{text.imports.moving.missing(number(missing))}</p>}
      {!!removable && <p>{text.imports.moving.removable(number(removable))}</p>}
      {!!removed && <p>{text.imports.moving.removed(number(removed))}</p>}
      {entry.result?.permissions && <PermissionOutcome review={entry.result.permissions} />}
      {state === "DONE" && entry.result && <Result result={entry.result} source={source} isOpen={isNewest} />}
      {entry.result?.communityIds
        ?.map(communityOf)
        .map((community) => community && <AudienceOffer key={community.id} community={community} />)}
      {deleting && (
        <Confirm
          title={text.imports.deleteTitle}
          button={text.common.delete}
          action={remove}
          onClose={() => setDeleting(false)}
        >
          {entry.discord ? text.imports.moving.deleteNote : text.imports.deleteNote}
        </Confirm>
      )}
    </li>
  );
}
