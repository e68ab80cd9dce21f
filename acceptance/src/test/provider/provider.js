/**
 * Runs oidc-provider on a free loopback port, and prints its issuer. Exits when its standard input closes.
 * Usage: node provider.js CLIENT_SECRET ORIGIN...
 *
 * Tests control it with POST /test/COMMAND. The library's own pages load fonts from the Internet, so none is used.
 */
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json, text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const CLIENT = 'parley';
const LIFETIME_S = 3600;
const [secret, ...origins] = process.argv.slice(2);

const newKey = () => generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey;
const key = newKey();

/** @type {Map<string, object>} the claims of each enabled person, by `sub` */
const people = new Map();
/** @type {Map<string, string>} the flaw of each person's next ID tokens */
const flaws = new Map();
/** @type {Map<string, number>} how often each person's refresh tokens were presented */
const checks = new Map();
/** @type {Map<string, {destroy: () => Promise<void>}>} each person's newest session */
const sessions = new Map();
let isDown = false;

/** @param {string} title @param {string} content HTML */
const page = (title, content) => `<!doctype html><html lang="en"><title>${title}</title><h1>${title}</h1>${content}`;

// Java's client does not repeat a POST that it sends just as the server closes an idle connection.
const server = createServer({ keepAliveTimeout: 0 }).listen(0, '127.0.0.1');
await once(server, 'listening');
const provider = new Provider(`http://127.0.0.1:${server.address().port}`, {
  clients: [
    {
      client_id: CLIENT,
      client_secret: secret,
      grant_types: ['authorization_code', 'refresh_token'],
      redirect_uris: origins.map(origin => `${origin}/oidc/callback`),
      backchannel_logout_uri: `${origins[0]}/oidc/logout`,
      backchannel_logout_session_required: true,
    },
  ],
  jwks: { keys: [key.export({ format: 'jwk' })] },
  cookies: { keys: [randomUUID()] },
  claims: { profile: ['name', 'preferred_username', 'groups'], email: ['email', 'email_verified'] },
  findAccount: (_, sub) => (people.has(sub) ? { accountId: sub, claims: () => ({ sub, ...people.get(sub) }) } : undefined),
  pkce: { required: () => true },
  rotateRefreshToken: true, // reusing an old token revokes the whole grant
  // Its only request is the back-channel logout. The library's own dispatcher refuses loopback, where the hosts are.
  fetch: (url, options) => fetch(url, { ...options, dispatcher: undefined, signal: AbortSignal.timeout(60_000) }),
  ttl: Object.fromEntries(
    ['AccessToken', 'Grant', 'IdToken', 'Interaction', 'RefreshToken', 'Session'].map(kind => [kind, LIFETIME_S]),
  ),
  renderError(ctx, error) {
    ctx.body = error;
  },
  features: {
    devInteractions: { enabled: false },
    backchannelLogout: { enabled: true },
    rpInitiatedLogout: {
      logoutSource(ctx, form) {
        ctx.body = page('Log out', `${form}<button form="op.logoutForm" name="logout" value="yes">Log out</button>`);
      },
      postLogoutSuccessSource(ctx) {
        ctx.body = page('Logged out', '');
      },
    },
  },
});

/** Signs an ID token again, with one flaw. @param {string} token @param {string} flaw */
function withFlaw(token, flaw) {
  const [header, claims] = token.split('.', 2).map(part => JSON.parse(Buffer.from(part, 'base64url')));
  const change = {
    NONE: {},
    NONCE: { claims: { nonce: 'another' } },
    NO_NONCE: { claims: { nonce: undefined } },
    AUDIENCE: { claims: { aud: 'another' } },
    ISSUER: { claims: { iss: `${provider.issuer}/another` } },
    EXPIRED: { claims: { iat: claims.iat - 2 * LIFETIME_S, exp: claims.iat - LIFETIME_S } },
    SIGNATURE: { signer: bytes => sign('sha256', bytes, newKey()) },
    UNSIGNED: { header: { alg: 'none' }, signer: () => Buffer.alloc(0) },
  }[flaw];
  const { signer = bytes => sign('sha256', bytes, key) } = change;
  const encode = part => Buffer.from(JSON.stringify(part)).toString('base64url');
  const content = `${encode({ ...header, ...change.header })}.${encode({ ...claims, ...change.claims })}`;
  return `${content}.${signer(Buffer.from(content)).toString('base64url')}`;
}

const client = await provider.Client.find(CLIENT);
const commands = {
  enable: ({ sub, ...claims }) => people.set(sub, claims),
  disable({ sub }) {
    people.delete(sub);
    return sessions.get(sub)?.destroy(); // the library fails on a session without an account
  },
  flaw: ({ sub, flaw }) => flaws.set(sub, flaw),
  checks: ({ sub }) => checks.get(sub) ?? 0,
  secret({ value }) {
    client.clientSecret = value;
  },
  down({ value }) {
    isDown = value;
  },
};

/** Asks who signs in, and grants all that the client requests. @param {import('koa').Context} ctx */
async function interact(ctx) {
  const { params } = await provider.interactionDetails(ctx.req, ctx.res);
  if (ctx.method === 'GET') {
    ctx.body = page('Log in', '<form method="post"><label>Login <input name="login"></label></form>');
    return;
  }
  const accountId = new URLSearchParams(await text(ctx.req)).get('login');
  const grant = new provider.Grant({ accountId, clientId: CLIENT });
  grant.addOIDCScope(params.scope);
  const result = people.has(accountId)
    ? { login: { accountId }, consent: { grantId: await grant.save() } }
    : { error: 'access_denied' };
  ctx.status = 303;
  ctx.redirect(await provider.interactionResult(ctx.req, ctx.res, result));
}

/** @param {string | null | undefined} refreshToken */
async function countCheck(refreshToken) {
  const sub = refreshToken && (await provider.RefreshToken.find(refreshToken))?.accountId;
  if (sub) {
    checks.set(sub, commands.checks({ sub }) + 1);
  }
}

provider.use(async (ctx, next) => {
  const [, folder, command] = ctx.path.split('/');
  ctx.set('Content-Security-Policy', "default-src 'none'");
  if (folder === 'test') {
    ctx.body = String(await commands[command](await json(ctx.req)));
  } else if (isDown) {
    await countCheck(new URLSearchParams(await text(ctx.req)).get('refresh_token'));
    ctx.req.socket.destroy();
  } else if (folder === 'interaction') {
    await interact(ctx);
  } else {
    await next();
    await countCheck(ctx.oidc?.body?.refresh_token);
    const flaw = ctx.body?.id_token && flaws.get(ctx.oidc.entities.Account.accountId);
    if (flaw) {
      ctx.body.id_token = withFlaw(ctx.body.id_token, flaw);
    }
  }
});
for (const event of ['server_error', 'backchannel.error']) {
  provider.on(event, (_, error) => console.error(error));
}
provider.on('session.saved', session => sessions.set(session.accountId, session));
server.on('request', provider.callback());
process.stdin.resume().on('end', () => process.exit());
console.log(provider.issuer);
