import type { Texts } from "..";
import { call } from "./call";
import { chat } from "./chat";
import { common } from "./common";
import { finding } from "./finding";
import { form } from "./form";
import { loading } from "./loading";
import { manage } from "./manage";
import { message } from "./message";
import { notice } from "./notice";
import { people } from "./people";
import { trouble } from "./trouble";

export const texts: Texts = {
  call,
  chat,
  common,
  finding,
  form,
  loading,
  manage,
  message,
  notice,
  people,
  trouble,
};
