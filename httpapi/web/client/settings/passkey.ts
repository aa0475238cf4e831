import { canceled } from "../parts/prompt";
import { toast } from "../parts/toast";
import type { PasskeyChallenge } from "../sdk/types";
import { text } from "../text";
import { rest } from "../wire/rest";
import { credentials, type PasskeyCredential } from "../wire/secure";

// Converts between WebAuthn and its JSON forms, which the oldest supported browsers can't do by themselves.

/** Browsers offer passkeys only on secure pages that have a domain name. */
export const supportsPasskeys = () => !!credentials && !/^[\d.]+$|:/.test(location.hostname);

const decode = (text: string) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (character) => character.charCodeAt(0));

const encode = (bytes: ArrayBuffer) =>
  btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

const withDecodedId = <T extends { id: string }>(entity: T) => ({ ...entity, id: decode(entity.id) });

/** Lets the user's device create a passkey. */
export async function createPasskey(challenge: PasskeyChallenge) {
  const options = challenge.options as PublicKeyCredentialCreationOptionsJSON;
  const publicKey = {
    ...options,
    challenge: decode(options.challenge),
    user: withDecodedId(options.user),
    excludeCredentials: options.excludeCredentials?.map(withDecodedId),
  } as PublicKeyCredentialCreationOptions;
  const credential = await askDevice(options.rp.id, () => credentials?.create({ publicKey }));
  const response = credential.response as AuthenticatorAttestationResponse;
  return answerOf(credential, {
    attestationObject: encode(response.attestationObject),
    transports: response.getTransports(),
  });
}

/** Lets the user's device answer a challenge with a passkey. */
export async function signWithPasskey(challenge: PasskeyChallenge) {
  const options = challenge.options as PublicKeyCredentialRequestOptionsJSON;
  const publicKey = {
    ...options,
    challenge: decode(options.challenge),
    allowCredentials: options.allowCredentials?.map(withDecodedId),
  } as PublicKeyCredentialRequestOptions;
  const credential = await askDevice(options.rpId, () => credentials?.get({ publicKey }));
  const { authenticatorData, signature, userHandle } = credential.response as AuthenticatorAssertionResponse;
  return answerOf(credential, {
    authenticatorData: encode(authenticatorData),
    signature: encode(signature),
    userHandle: userHandle && encode(userHandle),
  });
}

/** Gets a passkey's answer for a login: as its second step with a ticket, and otherwise as the only one. */
export const answerLoginChallenge = async (ticket?: string) =>
  signWithPasskey(await rest<PasskeyChallenge>("POST", "/api/auth/passkey/challenge", { ticket }));

const answerOf = ({ id, type, response }: PasskeyCredential, fields: object) => ({
  id,
  rawId: id,
  type,
  response: { clientDataJSON: encode(response.clientDataJSON), ...fields },
});

export const explainPasskeyDomain = (domain: string) =>
  domain === "localhost" ? text.factor.onlyAtLocalhost : text.factor.wrongAddress(domain);

/** Explains why the browser gives no answer, and then fails with `canceled`. */
async function askDevice(domain: string | undefined, ask: () => Promise<Credential | null> | undefined) {
  const giveUp = (message: string) => {
    toast(message, "error");
    return canceled();
  };
  if (domain !== location.hostname) throw giveUp(explainPasskeyDomain(domain ?? ""));
  try {
    return (await ask()) as PasskeyCredential;
  } catch (error) {
    throw giveUp((error as Error).name === "InvalidStateError" ? text.factor.passkeyExists : text.factor.passkeyFailed);
  }
}
