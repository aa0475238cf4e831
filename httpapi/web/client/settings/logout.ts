import { openConfirm } from "../parts/confirm";
import { logout } from "../state/me";
import { outbox } from "../state/outbox";
import { text } from "../text";

/** Logs out, but asks first if that deletes unsent messages. */
export function requestLogout() {
  const count = outbox.peek().length;
  if (count === 0) return void logout();
  const note = text.trouble.logoutDeletes(count);
  openConfirm({ title: text.trouble.confirmLogout, note, button: text.chat.logout, action: logout });
}
