import type { Texts } from "..";
import { audit } from "./audit";
import { autoMod } from "./automod";
import { bots } from "./bots";
import { call } from "./call";
import { callModeration } from "./call-moderation";
import { calling } from "./calling";
import { chat } from "./chat";
import { commands } from "./commands";
import { common } from "./common";
import { connection } from "./connection";
import { contacts } from "./contacts";
import { devices } from "./devices";
import { emailText } from "./email";
import { emojiTexts } from "./emoji";
import { factors } from "./factors";
import { finding } from "./finding";
import { form } from "./form";
import { forum } from "./forum";
import { joining } from "./joining";
import { layout } from "./layout";
import { loading } from "./loading";
import { manage } from "./manage";
import { managing } from "./managing";
import { message } from "./message";
import { moderating } from "./moderating";
import { notice } from "./notice";
import { notifying } from "./notifying";
import { overrides } from "./overrides";
import { people } from "./people";
import { polls } from "./polls";
import { previews } from "./previews";
import { raids } from "./raids";
import { reasons } from "./reasons";
import { replying } from "./replying";
import { reportTexts } from "./reports";
import { roleTexts } from "./roles";
import { searching } from "./searching";
import { texts as settings } from "./settings";
import { soundTexts } from "./sounds";
import { ssoText } from "./sso";
import { start } from "./start";
import { trouble } from "./trouble";
import { webhookText } from "./webhooks";

export const texts: Texts = {
  audit,
  autoMod,
  bots,
  call,
  callModeration,
  calling,
  chat,
  commands,
  common,
  connection,
  contacts,
  devices,
  emailText,
  emojiTexts,
  factors,
  finding,
  form,
  forum,
  joining,
  layout,
  loading,
  manage,
  managing,
  message,
  moderating,
  notice,
  notifying,
  overrides,
  people,
  polls,
  previews,
  raids,
  reasons,
  replying,
  reportTexts,
  roleTexts,
  searching,
  settings,
  soundTexts,
  ssoText,
  start,
  trouble,
  webhookText,
};
