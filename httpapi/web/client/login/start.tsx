import { Later } from "../parts/later";
import { phase } from "../state/me";
import { route } from "../state/route";
import { ClaimByNewcomer } from "./claim";
import { Join } from "./join";
import { Login } from "./login";
import Reset from "./reset";
import { Setup } from "./setup";
import Callback from "./sso-callback";

/** The pages for people who are not logged in. */
export function Start() {
  const at = route.value;
  if (phase.value === "setup") return <Setup />;
  if (at.at === "sso") return <Callback />;
  if (at.at === "join") return <Join code={at.code} />;
  if (at.at === "reset") return <Reset />;
  if (at.at === "confirm-email") return <Later key="email" load={() => import("./confirm-email")} />;
  if (at.at === "claim") return <ClaimByNewcomer />;
  return <Login />;
}
