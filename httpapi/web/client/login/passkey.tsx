import type { Tokens } from "../sdk/types";
import { answerLoginChallenge } from "../settings/passkey";
import { PasskeyButton } from "../settings/passkey-button";
import { text } from "../text";
import { rest } from "../wire/rest";
import { logInBy } from "./finish";

const logIn = () =>
  logInBy(async () => rest<Tokens>("POST", "/api/auth/passkey", { passkey: await answerLoginChallenge() }));

export const PasskeyLogin = () => <PasskeyButton label={text.factor.logInWithPasskey} action={logIn} />;
