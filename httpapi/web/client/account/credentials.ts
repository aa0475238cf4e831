import { useLoad } from "../parts/use-load";
import type { Tokens } from "../sdk/types";
import { startOver, wasLoggedInKey } from "../state/me";
import { deleteStoredData } from "../state/stored-data";
import { setAccessToken } from "../wire/access";
import { connect, disconnect, read } from "../wire/connection";
import { remember } from "../wire/memory";
import { rest } from "../wire/rest";

/** An account that single sign-on has created has no password, and its user reauthenticates instead. */
export const useHasPassword = () =>
  useLoad("settings", "", async () => (await read("account.factors", {})).hasPassword);

/** Changes the password. The server ends all logins, and returns the tokens of a new one. */
export async function changePassword(currentPassword: string, newPassword: string) {
  disconnect(); // the connection belongs to the old login
  try {
    const body = { currentPassword, newPassword };
    setAccessToken((await rest<Tokens>("PATCH", "/api/account/password", body)).accessToken);
  } finally {
    connect();
  }
}

/** Deletes the account, and with `erase` all its messages. */
export async function deleteAccount(currentPassword: string, erase: boolean) {
  disconnect(); // otherwise the client would show that the login has ended unexpectedly
  try {
    if (erase) await rest("POST", "/api/account/erase", { currentPassword });
    else await rest("DELETE", "/api/account", { currentPassword });
  } catch (reason) {
    connect();
    throw reason;
  }
  remember(wasLoggedInKey, undefined);
  await deleteStoredData();
  startOver("/");
}
