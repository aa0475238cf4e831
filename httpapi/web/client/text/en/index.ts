import { account } from "./account";
import { arrival } from "./arrival";
import { autoMod } from "./automod";
import { backup } from "./backup";
import { bot } from "./bot";
import { call } from "./call";
import { channel } from "./channel";
import { chat } from "./chat";
import { command } from "./command";
import { common } from "./common";
import { community } from "./community";
import { connectionTest } from "./connection-test";
import { console } from "./console";
import { device } from "./device";
import { doctor } from "./doctor";
import { email } from "./email";
import { emoji } from "./emoji";
import { event } from "./event";
import { factor } from "./factor";
import { find } from "./find";
import { form } from "./form";
import { forum } from "./forum";
import { instance } from "./instance";
import { invite } from "./invite";
import { joining } from "./joining";
import { language } from "./language";
import { loading } from "./loading";
import { login } from "./login";
import { member } from "./member";
import { message } from "./message";
import { moderation } from "./moderation";
import { notice } from "./notice";
import { override } from "./override";
import { owner } from "./owner";
import { people } from "./people";
import { poll } from "./poll";
import { preview } from "./preview";
import { privacy } from "./privacy";
import { publication } from "./publication";
import { raid } from "./raid";
import { reasons } from "./reasons";
import { reply } from "./reply";
import { report } from "./report";
import { retention } from "./retention";
import { role } from "./role";
import { saved } from "./saved";
import { sound } from "./sound";
import { sso } from "./sso";
import { trash } from "./trash";
import { trouble } from "./trouble";
import { webhook } from "./webhook";

export const texts = {
  account,
  arrival,
  autoMod,
  backup,
  bot,
  call,
  channel,
  chat,
  command,
  common,
  community,
  connectionTest,
  console,
  device,
  doctor,
  email,
  emoji,
  event,
  factor,
  find,
  form,
  forum,
  instance,
  invite,
  joining,
  language,
  loading,
  login,
  member,
  message,
  moderation,
  notice,
  override,
  owner,
  people,
  poll,
  preview,
  privacy,
  publication,
  raid,
  reasons,
  reply,
  report,
  retention,
  role,
  saved,
  sound,
  sso,
  trash,
  trouble,
  webhook,
};
