import type { ComponentChildren } from "preact";
import { HelpLink } from "../parts/help-link";
import { useRead } from "../parts/use-load";
import { text } from "../text";
import { bytes } from "../text/format";
import * as css from "./overview.module.css";

/** What a server owner must know about the disks and the file storage. */
export function StorageWarnings() {
  const health = useRead("statistics", "storage.health", {}).value;
  if (!health) return null;
  const words = text.instance;
  return (
    <>
      {health.lowDisks.map(({ node, path, freeBytes, reserveBytes }) => (
        <Warning key={node + path} title={words.lowDisk} help="disk-space">
          {words.lowDiskHint(bytes(freeBytes), `${node}:${path}`, bytes(reserveBytes))}
        </Warning>
      ))}
      {health.ownership === "FOREIGN" && (
        <Warning title={words.foreignStorage} help="ownership">
          {words.foreignStorageHint} <code>rookery storage claim</code>
        </Warning>
      )}
      {health.ownership === "PENDING" && (
        <Warning title={words.pendingStorage} help="ownership">
          {words.pendingStorageHint}
        </Warning>
      )}
      {health.keptOrphans > 0 && (
        <Warning title={words.keptOrphans(health.keptOrphans)} help="orphaned-files">
          {words.keptOrphansHint} <code>rookery storage delete-orphans</code>
        </Warning>
      )}
    </>
  );
}

const Warning = ({ title, help, children }: { title: string; help: string; children: ComponentChildren }) => (
  <section class={css.warning}>
    <h2>{title}</h2>
    <p>{children}</p>
    <HelpLink to={`storage#${help}`} />
  </section>
);
