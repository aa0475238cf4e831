import { ShieldAlert } from "lucide";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { go } from "../state/route";
import { text } from "../text";
import * as css from "./bar.module.css";

/** Tells a moderator or admin that their privileges need a second factor. */
export const FactorBar = () => (
  <div class={`${css.bar} ${css.permanent}`}>
    <Icon of={ShieldAlert} />
    <p role="status">{text.factor.required}</p>
    <Button size="small" onClick={() => go("/settings/security")}>
      {text.factor.setUp}
    </Button>
  </div>
);
