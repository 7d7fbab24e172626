// An OpenID provider for TestSingleSignOn in deploy/chart. It signs in any name, without a password.
import { generateKeyPairSync } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

const { ISSUER, PAGE_URL, CLIENT_SECRET } = process.env;
const provider = new Provider(ISSUER, {
  clients: [{ client_id: "kubernetes", client_secret: CLIENT_SECRET, redirect_uris: [`${PAGE_URL}/oauth2/callback`] }],
  jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
  pkce: { required: () => true },
  features: { devInteractions: { enabled: false } },
  claims: { email: ["email", "email_verified"], profile: ["name"] },
  conformIdTokenClaims: false, // the API server reads only the ID token
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, email: `${sub}@example.com`, email_verified: true }) }),
});

async function signIn(request, response) {
  if (request.method === "GET") {
    response.setHeader("Content-Type", "text/html");
    return response.end('<form method="post"><label>Name <input name="name"></label><button>Continue</button></form>');
  }
  const accountId = new URLSearchParams(await text(request)).get("name");
  const { params } = await provider.interactionDetails(request, response);
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

const protocol = provider.callback();
const { hostname, port } = new URL(ISSUER);
createServer({ cert: readFileSync("tls.crt"), key: readFileSync("tls.key") }, (request, response) => {
  (request.url.startsWith("/interaction/") ? signIn : protocol)(request, response);
}).listen(port, hostname);
