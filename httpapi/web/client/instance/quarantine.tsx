import { ShieldBan } from "lucide";
import { useReloadWhenModerated } from "../moderation/moderated";
import * as own from "../moderation/quarantine.module.css";
import * as css from "../moderation/reports.module.css";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { HelpLink } from "../parts/help-link";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { usePages } from "../parts/use-pages";
import type { Quarantine, QuarantinedCopy } from "../sdk/types";
import { confirmed } from "../settings/reauthenticate";
import { PageHead } from "../settings/table";
import { me } from "../state/me";
import { isServerOwner } from "../state/permission";
import { text } from "../text";
import { bytes, moment } from "../text/format";
import { command, read } from "../wire/connection";

/** Lists the quarantined files. It never requests one. */
export function QuarantinePage() {
  const { source, rows, more } = usePages("quarantine", "", async (continuationToken) => {
    const found = await read("quarantine.list", { continuationToken });
    return { rows: found.files, next: found.continuationToken };
  });
  useReloadWhenModerated("", source);
  return (
    <>
      <PageHead title={text.quarantine.title} note={text.quarantine.note}>
        <HelpLink to="quarantine" />
      </PageHead>
      <div class={css.list}>
        <LoadError of={source} />
        {rows?.length === 0 && <p class={page.none}>{text.quarantine.none}</p>}
        {rows?.map((file) => (
          <Entry key={file.id} file={file} onChange={() => source.invalidate()} />
        ))}
        {more && <Button onClick={more}>{text.common.more}</Button>}
      </div>
    </>
  );
}

function Entry({ file, onChange }: { file: Quarantine; onChange: () => void }) {
  const { id, copies, copyCount, createdAt, deletedAt, checksums } = file;
  const name = copies[0]?.filename ?? text.quarantine.deletedFile;
  const isOwner = isServerOwner(me.value);
  const release = () =>
    openConfirm({
      title: text.quarantine.releaseTitle,
      note: deletedAt ? text.quarantine.releaseDeletedNote : text.quarantine.releaseNote,
      button: text.quarantine.release,
      action: () => confirmed(() => command("quarantine.release", { id })).then(onChange),
    });
  const remove = () =>
    openConfirm({
      title: text.quarantine.deleteTitle,
      note: text.quarantine.deleteNote,
      button: text.quarantine.delete,
      action: () => confirmed(() => command("quarantine.delete", { id })).then(onChange),
    });
  return (
    <article class={css.entry} aria-label={name}>
      <header>
        <Icon of={ShieldBan} />
        <b dir="auto">{name}</b>
        <time dateTime={createdAt}>{moment(createdAt)}</time>
      </header>
      <small>{text.quarantine.checksum(checksums.join(", "))}</small>
      {deletedAt && <p>{text.quarantine.deletedAt(moment(deletedAt))}</p>}
      {copies.map((copy) => (
        <Copy key={copy.fileId} {...copy} />
      ))}
      {copyCount > copies.length && <small>{text.quarantine.moreCopies(copyCount - copies.length)}</small>}
      {isOwner && (
        <div class={css.actions}>
          <Button size="small" onClick={release}>
            {text.quarantine.release}
          </Button>
          {!deletedAt && (
            <Button size="small" onClick={remove}>
              {text.quarantine.delete}
            </Button>
          )}
        </div>
      )}
    </article>
  );
}

const Copy = (copy: QuarantinedCopy) => (
  <dl class={`${css.copy} ${css.facts}`}>
    <Fact name={text.quarantine.uploader} value={copy.uploaderName || text.quarantine.unknown} />
    <Fact name={text.quarantine.uploadedAt} value={moment(copy.uploadedAt)} />
    <Fact name={text.quarantine.file} value={[copy.filename, copy.mimeType, bytes(copy.size)].join(", ")} wide />
    <Fact name={text.quarantine.userId} value={copy.uploaderId} wide />
    <Fact name={text.quarantine.addresses} value={copy.addresses?.join(", ")} wide />
    <Fact name={text.quarantine.path} value={copy.storagePath && `${copy.storageType}: ${copy.storagePath}`} wide />
  </dl>
);

const Fact = ({ name, value, wide }: { name: string; value?: string | null; wide?: boolean }) =>
  value ? (
    <div class={wide ? own.wide : undefined}>
      <dt>{name}</dt>
      <dd>
        <bdi>{value}</bdi>
      </dd>
    </div>
  ) : null;
