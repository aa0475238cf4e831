import { signal } from "@preact/signals";
import { TriangleAlert, X } from "lucide";
import { useEffect } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { useRead } from "../parts/use-load";
import type { LowDisk, StorageHealth } from "../sdk/types";
import * as css from "../settings/bar.module.css";
import { go } from "../state/route";
import { text } from "../text";
import { useAddressCheck } from "./address-check";

const checkInterval = 60_000;

/** The warnings that the owner has closed. They return with the next page load. */
const dismissed = signal<readonly string[]>([]);

/** The latest answer to the bar or to the page of backups, so that a successful backup ends the warning at once. */
export const backupHealth = signal<StorageHealth["backups"]>();

export const backupWarning = (health?: StorageHealth["backups"]) =>
  (health === "FAILED" || health === "OVERDUE" || health === "NONE") && text.backup.warnings[health];

/** Loads what a server owner must know about the disks and the file storage, and keeps it current. */
export function useStorageHealth() {
  const health = useRead("statistics", "storage.health", {});
  useEffect(() => {
    const timer = setInterval(() => document.hidden || health.retry(), checkInterval);
    return () => clearInterval(timer);
  }, [health]);
  return health.value;
}

/** Uploads stop before the reserve is reached, so a disk is full with a little more. */
export const diskWarning = ({ freeBytes, reserveBytes }: LowDisk) =>
  freeBytes < 1.05 * reserveBytes ? text.instance.fullDisk : text.instance.lowDisk;

const warningsOf = ({ lowDisks, ownership, keptOrphans }: StorageHealth) => [
  ...lowDisks.map(diskWarning),
  ownership === "FOREIGN" && text.instance.foreignStorage,
  keptOrphans > 0 && text.instance.keptOrphans(keptOrphans),
];

/** Leads a server owner to the warnings in the overview, which they may not open for months. */
export function StorageBar() {
  const health = useStorageHealth();
  useEffect(() => {
    backupHealth.value = health?.backups;
  }, [health]);
  const ofCalls = useAddressCheck()?.warning && text.connectionTest.addressWarning;
  const ofBackups = health?.ownership === "COPY" ? text.backup.copy : backupWarning(backupHealth.value);
  const warning =
    health && [...warningsOf(health), ofCalls, ofBackups].find((found) => found && !dismissed.value.includes(found));
  if (!warning) return null;
  const dismiss = () => {
    dismissed.value = [...dismissed.value, warning];
  };
  return (
    <div class={css.bar}>
      <Icon of={TriangleAlert} />
      <p role="status">{warning}</p>
      <Button size="small" onClick={() => go(warning === ofBackups ? "/instance/backups" : "/instance/overview")}>
        {text.instance.viewDetails}
      </Button>
      <IconButton icon={X} label={text.common.close} onClick={dismiss} />
    </div>
  );
}
