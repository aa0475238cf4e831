// Stores files that are not sent yet in the browser's database, so that they survive a reload.
const storeName = "files";

let database: Promise<IDBDatabase> | undefined;

function open(): Promise<IDBDatabase> {
  database ??= new Promise((resolve, reject) => {
    const request = indexedDB.open("rookery", 1);
    request.onupgradeneeded = () => request.result.createObjectStore(storeName);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  return database;
}

/** Runs a request in a transaction of its own, and waits until the transaction is complete. */
async function runRequest<T>(
  mode: IDBTransactionMode,
  makeRequest: (files: IDBObjectStore) => IDBRequest<T>,
): Promise<T> {
  const transaction = (await open()).transaction(storeName, mode);
  const request = makeRequest(transaction.objectStore(storeName));
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  });
}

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
