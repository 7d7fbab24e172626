// TestSingleSignOn in deploy/chart starts the page behind its proxy, and runs this script.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { chromium } from "playwright-core";

const { CHROMIUM, PAGE_URL, ISSUER } = process.env;
const args = ["--disable-gpu", "--disable-quic", "--ignore-certificate-errors"];
const browser = await chromium.launch({ executablePath: CHROMIUM, args });
after(() => browser.close());

// link is that of a notice before the night.
const link = (plan) => `${PAGE_URL}/plans/fleet/${plan}`;
const snooze = (page) => page.getByRole("button", { name: /^Snooze until/ }).click();
const endSession = (context) => context.clearCookies({ name: /^__Host-refloat-sso/ });

async function profile(t) {
  const context = await browser.newContext({ timezoneId: "UTC" });
  context.setDefaultTimeout(90_000);
  t.after(() => context.close());
  return context;
}

async function open(context, url) {
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

async function signIn(page, name) {
  await page.getByLabel("Name").fill(name);
  await page.getByRole("button", { name: "Continue" }).click();
  await page.waitForURL(`${PAGE_URL}/**`);
  assert.match(await page.locator("body").innerText(), new RegExp(`Signed in as\\s+${name}@example.com`));
  return page;
}

test("a developer snoozes from a link, and a viewer sees it happen but cannot do it", async (t) => {
  const viewer = await signIn(await open(await profile(t), link("dev")), "vera");
  await snooze(viewer);
  assert.match(await viewer.locator("#error").innerText(), /vera@example.com cannot .* the role refloat-developer/i);
  await viewer.getByRole("link", { name: "Back" }).click();

  const developer = await signIn(await open(await profile(t), link("dev")), "dana");
  assert.equal(developer.url(), link("dev"));
  await snooze(developer);
  await developer.locator("#message").waitFor();
  await viewer.getByText("snoozed by dana@example.com").first().waitFor();
});

test("a user without a role sees no plan", async (t) => {
  const page = await signIn(await open(await profile(t), link("dev")), "nina");
  assert.match(await page.locator("#error").innerText(), /nina@example.com cannot .* refloat-viewer/i);
});

test("a form of another origin is refused, although the browser sends the cookie", async (t) => {
  const page = await signIn(await open(await profile(t), link("qa")), "dana");
  const form = await page.locator("form.offer").evaluate((form) => {
    form.setAttribute("action", form.action);
    return form.outerHTML;
  });
  const other = `https://${new URL(PAGE_URL).hostname}/`; // the same site, on another port
  await page.route(other, (route) => route.fulfill({ contentType: "text/html", body: form }));
  await page.goto(other);
  const [response] = await Promise.all([page.waitForResponse(`${link("qa")}/snooze`), snooze(page)]);
  assert.equal(response.status(), 403);
  assert.match(await response.text(), /cross-origin/);
});

test("two links that wait for the sign-in both work", async (t) => {
  const context = await profile(t);
  const first = await open(context, link("dev"));
  await open(context, link("qa"));
  assert.equal((await signIn(first, "dana")).url(), link("dev"));
});

test("a page whose session has ended says so, and does not disturb the next sign-in", async (t) => {
  const context = await profile(t);
  const old = await signIn(await open(context, link("dev")), "dana");
  const refused = old.waitForResponse((response) => response.url() === link("dev") && !response.ok());
  await endSession(context);
  assert.equal((await refused).status(), 401, "an update has started a sign-in");
  await old.getByText("This page is out of date. Reload it.").waitFor();
});

test("a button that is pressed after the end of the session leads back to its page", async (t) => {
  const context = await profile(t);
  const page = await signIn(await open(context, link("qa")), "dana");
  await endSession(context);
  await snooze(page);
  await page.getByText("Nothing was changed").waitFor();
  await page.getByRole("link", { name: "Back" }).click();
  assert.equal(page.url(), link("qa"));
  await snooze(page);
  await page.locator("#message").waitFor();
});

test("the provider is not told to ask for consent at every sign-in", async (t) => {
  const page = await (await profile(t)).newPage();
  const [request] = await Promise.all([page.waitForRequest(`${ISSUER}/auth?*`), page.goto(PAGE_URL)]);
  assert.notEqual(new URL(request.url()).searchParams.get("approval_prompt"), "force");
});
