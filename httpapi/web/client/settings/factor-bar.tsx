import { ShieldAlert } from "lucide";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { go } from "../state/route";
import { factors } from "../text/factors";
import * as css from "./bar.module.css";

/** Tells a moderator or admin that their privileges need a second factor. */
export const FactorBar = () => (
  <div class={`${css.bar} ${css.permanent}`}>
    <Icon of={ShieldAlert} />
    <p role="status">{factors.required}</p>
    <Button size="small" onClick={() => go("/settings/security")}>
      {factors.setUp}
    </Button>
  </div>
);
