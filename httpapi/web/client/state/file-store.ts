// The browser's database has the files that are not sent yet, and the offline copy (offline/store.ts). They share one
// store, so that older clients, which know only the files, erase both at logout.
const storeName = "files";

let database: Promise<IDBDatabase> | undefined;

function open(): Promise<IDBDatabase> {
  database ??= new Promise((resolve, reject) => {
    const request = indexedDB.open("rookery", 1);
    request.onupgradeneeded = () => request.result.createObjectStore(storeName);
    request.onsuccess = () => {
      request.result.onclose = () => {
        database = undefined; // Safari closes the database of an app in the background
      };
      resolve(request.result);
    };
    request.onerror = () => reject(request.error);
  });
  return database;
}

export const resultOf = <T>(request: IDBRequest<T>) =>
  new Promise<T>((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

// WebKit freezes a page in the back/forward cache with its transactions, which then block those of all other pages.
const unfinished = new Set<IDBTransaction>();
let untilShown: Promise<unknown> | undefined;
addEventListener("pagehide", ({ persisted }) => {
  if (!persisted) return;
  untilShown = new Promise((resolve) => addEventListener("pageshow", resolve, { once: true }));
  for (const transaction of unfinished)
    try {
      transaction.abort();
    } catch {
      // It is already committing.
    }
});

/** Runs a transaction, and waits until it is complete. `run` must wait for nothing but its requests. */
export async function inTransaction<T>(
  mode: IDBTransactionMode,
  run: (store: IDBObjectStore) => Promise<T>,
): Promise<T> {
  await untilShown;
  const transaction = (await open()).transaction(storeName, mode);
  unfinished.add(transaction);
  const completion = new Promise((resolve, reject) => {
    transaction.oncomplete = resolve;
    transaction.onabort = () => reject(transaction.error);
  }).finally(() => unfinished.delete(transaction));
  const [result] = await Promise.all([run(transaction.objectStore(storeName)), completion]);
  return result;
}

const runRequest = <T>(mode: IDBTransactionMode, makeRequest: (files: IDBObjectStore) => IDBRequest<T>) =>
  inTransaction(mode, (files) => resultOf(makeRequest(files)));

let unfinishedWrites = 0;

export async function storeFile(id: string, file: File) {
  unfinishedWrites++;
  await runRequest("readwrite", (files) => files.put(file, id)).finally(() => unfinishedWrites--);
}

// Storing a large file takes a moment. Until then the browser asks the user before it leaves the page.
addEventListener("beforeunload", (event) => {
  if (unfinishedWrites > 0) event.preventDefault();
});

export const storedFile = (id: string) => runRequest<File | undefined>("readonly", (files) => files.get(id));
export const deleteStoredFile = (id: string) => runRequest("readwrite", (files) => files.delete(id));
export const deleteStoredFiles = () => runRequest("readwrite", (files) => files.clear());

export const offlinePrefix = "offline:";
export const offlineKeys = () => IDBKeyRange.bound(offlinePrefix, `${offlinePrefix}\uffff`);
export const deleteOfflineCopy = () =>
  runRequest("readwrite", (store) => store.delete(offlineKeys())).catch(() => undefined); // there is no database
