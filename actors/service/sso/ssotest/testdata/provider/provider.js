// An OpenID Connect provider on 127.0.0.1, for tests and for trying single sign-on:
//
//     node provider.js [PORT]
//
// Its login page accepts any username without a password, and lets you choose the claims.
import { createPrivateKey, generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

const server = createServer().listen(Number(process.argv[2] ?? 0), "127.0.0.1");
await once(server, "listening");
const { port } = server.address();
const issuer = `http://127.0.0.1:${port}`;
const secret = "test secret+/=";
const redirect_uris = ["http://127.0.0.1/sso/test"];
const claimsOf = new Map();
// Node.js deadlocks if it collects garbage while it exports a generated key as JWK. A copy made from PEM is safe.
const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048, privateKeyEncoding: { type: "pkcs8", format: "pem" } });

// The library's own pages load fonts from the internet, so they are all replaced or turned off.
const provider = new Provider(issuer, {
  clients: [
    { client_id: "rookery", client_secret: secret, redirect_uris },
    { client_id: "public", token_endpoint_auth_method: "none", redirect_uris },
  ],
  claims: { email: ["email", "email_verified"], profile: ["preferred_username", "name", "groups", "hasgroups", "realm_access", "hd"] },
  cookies: { keys: [randomUUID()], names: { session: `session${port}` }, long: { sameSite: "lax" } },
  features: { devInteractions: { enabled: false }, rpInitiatedLogout: { enabled: false } },
  jwks: { keys: [createPrivateKey(privateKey).export({ format: "jwk" })] },
  pkce: { required: () => true },
  ttl: { AccessToken: 600, AuthorizationCode: 600, Grant: 3600, IdToken: 600, Interaction: 3600, Session: 3600 },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ preferred_username: sub, ...claimsOf.get(sub), sub }) }),
  async loadExistingGrant({ oidc }) {
    const grant = new provider.Grant({ clientId: oidc.client.clientId, accountId: oidc.session.accountId });
    grant.addOIDCScope(oidc.params.scope);
    await grant.save();
    return grant;
  },
  renderError(context, error) {
    context.body = error;
  },
});

// Servers under test listen on any port.
provider.Client.prototype.redirectUriAllowed = (uri) => /^https?:\/\/(127\.0\.0\.1|localhost):\d+\/sso\/[\w-]+$/.test(uri);

const loginPage = `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
<title>Test provider</title><h1>Test provider</h1>
<form method="post">
  <p><label for="subject">Subject</label> <input id="subject" name="subject" required autofocus>
  <p><label for="claims">Claims</label> <input id="claims" name="claims" placeholder='{"groups": ["staff"]}'>
  <p><input type="checkbox" id="stay" name="stay"> <label for="stay">Stay logged in</label>
  <p><button>Allow</button> <button name="deny" value="yes" formnovalidate>Deny</button>
</form>`;

const staysLoggedIn = new Set();
provider.use(async (context, next) => {
  await next();
  const session = context.oidc?.session;
  const isDone = context.response.get("Location")?.includes("code=");
  if (isDone && !staysLoggedIn.has(session.accountId)) context.cookies.set(`session${port}`, null);
});

async function logIn(request, response) {
  if (request.method !== "POST") return response.setHeader("Content-Type", "text/html").end(loginPage);
  const { subject, claims, stay, deny } = Object.fromEntries(new URLSearchParams(await text(request)));
  if (claims) claimsOf.set(subject, JSON.parse(claims));
  if (stay) staysLoggedIn.add(subject);
  await provider.interactionFinished(request, response, deny ? { error: "access_denied" } : { login: { accountId: subject } });
}

const serveProtocol = provider.callback();
server.on("request", (request, response) => {
  if (!request.url.startsWith("/interaction/")) return serveProtocol(request, response);
  logIn(request, response).catch((error) => response.writeHead(400, { "Content-Type": "text/plain" }).end(String(error)));
});
console.log(`Issuer URL:    ${issuer}\nClient ID:     rookery\nClient secret: ${secret}`);
