import type { ComponentChildren } from "preact";
import { HelpLink } from "../parts/help-link";
import { text } from "../text";
import { bytes } from "../text/format";
import * as css from "./overview.module.css";
import { diskWarning, useStorageHealth } from "./storage-bar";

/** Explains each warning about the disks and the file storage, with its remedy. */
export function StorageWarnings() {
  const health = useStorageHealth();
  if (!health) return null;
  const words = text.instance;
  return (
    <>
      {health.lowDisks.map((disk) => (
        <Warning key={disk.node + disk.path} title={diskWarning(disk)} help="storage#disk-space">
          {words.lowDiskHint({
            free: bytes(disk.freeBytes),
            disk: `${disk.node}:${disk.path}`,
            reserve: bytes(disk.reserveBytes),
          })}
        </Warning>
      ))}
      {health.ownership === "FOREIGN" && (
        <Warning title={words.foreignStorage} help="storage#ownership">
          {words.foreignStorageHint} <code>rookery storage claim</code>
        </Warning>
      )}
      {health.ownership === "PENDING" && (
        <Warning title={words.pendingStorage} help="storage#ownership">
          {words.pendingStorageHint}
        </Warning>
      )}
      {health.keptOrphans > 0 && (
        <Warning title={words.keptOrphans(health.keptOrphans)} help="storage#orphaned-files">
          {words.keptOrphansHint} <code>rookery storage delete-orphans</code>
        </Warning>
      )}
    </>
  );
}

interface WarningProps {
  title: string;
  help: string;
  action?: ComponentChildren;
  children: ComponentChildren;
}

export const Warning = ({ title, help, action, children }: WarningProps) => (
  <section class={css.warning}>
    <h2>{title}</h2>
    <p>{children}</p>
    <HelpLink to={help} />
    {action}
  </section>
);
