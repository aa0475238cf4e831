import { answerLoginChallenge } from "../settings/passkey";
import { PasskeyButton } from "../settings/passkey-button";
import { factors } from "../text/factors";
import { rest } from "../wire/rest";
import type { Tokens } from "../wire/types";
import { logInBy } from "./finish";

const logIn = () =>
  logInBy(async () => rest<Tokens>("POST", "/api/auth/passkey", { passkey: await answerLoginChallenge() }));

export const PasskeyLogin = () => <PasskeyButton label={factors.logInWithPasskey} action={logIn} />;
