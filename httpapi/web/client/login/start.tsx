import { phase } from "../state/me";
import { route } from "../state/route";
import { AppLogin } from "./app-login";
import { ArrivalOfVisitor } from "./arrival";
import { ClaimByNewcomer, ClaimByUser } from "./claim";
import { ConfirmEmail } from "./confirm-email";
import { Accept, Join } from "./join";
import { Login } from "./login";
import { Reset } from "./reset";
import { Setup } from "./setup";
import { Callback } from "./sso-callback";

/** The pages for people who are not logged in, and those to which links from outside lead. */
export function Start() {
  const at = route.value;
  const isLoggedIn = phase.value === "in";
  if (phase.value === "setup") return <Setup />;
  if (at.at === "sso") return <Callback />;
  if (at.at === "join") return isLoggedIn ? <Accept /> : <Join code={at.code} />;
  if (at.at === "discord" && at.id) return <ArrivalOfVisitor communityId={at.id} />;
  if (at.at === "reset") return <Reset />;
  if (at.at === "confirm-email") return <ConfirmEmail />;
  if (at.at === "claim") return isLoggedIn ? <ClaimByUser /> : <ClaimByNewcomer />;
  return isLoggedIn ? <AppLogin key={location.href} /> : <Login />;
}
