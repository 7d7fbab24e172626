// TestBrowser in ../browser_test.go starts the pages and runs this script.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, test } from "node:test";
import { chromium } from "playwright-core";

const { CHROMIUM, SCREENSHOTS, LOCAL_URL, APPROVER_URL, DEVELOPER_URL, SHARED_URL, CONTROLLER_URL, VIEWER_TOKEN } = process.env;
const require = createRequire(import.meta.url);
const axe = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
const browser = await chromium.launch({ executablePath: CHROMIUM, args: ["--disable-gpu", "--disable-quic"] });
after(() => browser.close());

// open returns a page in a new profile. Errors of scripts and violations of the CSP fail the test.
async function open(t, url, options = {}) {
  const context = await browser.newContext({
    baseURL: new URL(url).origin, timezoneId: "Europe/Rome", viewport: { width: 1280, height: 560 },
    reducedMotion: "reduce", ignoreHTTPSErrors: true, ...options,
  });
  context.setDefaultTimeout(90_000);
  const page = await context.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("console", (message) => /Content Security Policy/.test(message.text()) && errors.push(message.text()));
  t.after(async () => {
    await context.close();
    assert.deepEqual(errors, []);
  });
  await page.goto(url);
  return page;
}

// check checks accessibility in both color schemes, and takes a screenshot if it gets a name.
async function check(page, name, colorScheme = "light") {
  await page.evaluate(axe);
  for (const [scheme, options] of [["dark", { runOnly: ["color-contrast"] }], ["light", {}]]) {
    await page.emulateMedia({ colorScheme: scheme });
    const { violations } = await page.evaluate((options) => axe.run({ ...options, preload: false }), options);
    assert.deepEqual(violations.flatMap((v) => v.nodes.map((node) => `${scheme} ${v.id}: ${node.html} ${node.failureSummary}`)), []);
    if (SCREENSHOTS && name && scheme === colorScheme) await page.screenshot({ path: join(SCREENSHOTS, `ui-${name}.png`), fullPage: true });
  }
}

// fits fails if anything is beside the screen or cut off, also in a box that scrolls or in an open dialog.
async function fits(page) {
  const outside = await page.evaluate(() => [...document.querySelectorAll("body *")].filter((element) => {
    if (!element.checkVisibility() || element.closest(".visually-hidden, .skip")) return false;
    const { left, right } = element.getBoundingClientRect();
    const cut = getComputedStyle(element).overflowX !== "visible" && !element.matches("input") && element.scrollWidth > element.clientWidth;
    return left < 0 || right > document.documentElement.clientWidth || cut;
  }).map((element) => element.outerHTML.slice(0, 100)));
  assert.deepEqual(outside, [], page.url());
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), page.viewportSize().width, page.url());
}

const row = (page, plan) => page.getByRole("row").filter({ has: page.getByRole("link", { name: plan, exact: true }) });
const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const focused = (page) => page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.name ?? "");
const control = async (step) => assert.ok((await fetch(`${CONTROLLER_URL}/${step}`)).ok);

test("clusters, calendar and plan, in the time zone of the browser", async (t) => {
  const page = await open(t, LOCAL_URL);
  await row(page, "dev-eu").getByText("Up until today 20:00").waitFor();
  assert.doesNotMatch(page.url(), /key/);
  assert.deepEqual((await page.context().cookies(CONTROLLER_URL)).map((c) => c.name), ["refloat-zone"], "another port gets the key");
  assert.match(await row(page, "dev-us").innerText(), /Down until today 15:00/);
  assert.match(await row(page, "load-test").innerText(), /until today 23:30[^]*17m14s, too slow[^]*Held: soak test/);
  assert.match(await page.locator("#outages").innerText(), /Outage of prod-eu\s+Down since today 14:17[^]*Review and approve the run/);
  assert.match(await page.locator(".saved").innerText(), /57.5 hours\s+69.00 EUR/);
  await check(page, "clusters");

  await page.getByRole("link", { name: "Calendar" }).click();
  await page.getByText("Skipped: calendar: Company holiday").first().waitFor();
  await check(page, "calendar");

  await page.getByRole("link", { name: "Clusters" }).click();
  await page.getByRole("link", { name: "3 Need attention" }).click();
  await page.waitForURL(/attention/);
  assert.deepEqual(await page.getByRole("rowheader").allInnerTexts(), ["prod-eu Active", "prod-us Standby", "staging"]);
  await page.getByRole("link", { name: "prod-us" }).click();
  await page.getByText("Secret sops-age not found", { exact: true }).waitFor();
  await page.getByText("The last run was 1m56s slower than the one before, mostly in phase Waves").waitFor();
  await check(page);

  await page.getByRole("link", { name: "prod-us-drill-10" }).click();
  await page.getByRole("link", { name: "Open the report" }).click();
  await page.waitForURL(/report$/);
  assert.match(await page.title(), /prod-us/);

  await page.goto(new URL("plans/fleet/dev-eu", LOCAL_URL).href);
  await check(page, "plan");
});

test("a run is live, keeps the focus, and says when it is not current", async (t) => {
  const page = await open(t, LOCAL_URL);
  await page.getByRole("link", { name: "Rebuild: wave 3 of 6" }).click();
  const wave = (text) => page.getByRole("list", { name: "Waves" }).getByText(text).waitFor();
  await wave("Wave 3, running");
  await page.getByText("Times are in CET").waitFor();
  await check(page, "run", "dark");

  await page.getByRole("link", { name: "preview", exact: true }).focus();
  await control("next-wave");
  await wave("Wave 3, done");
  await wave("Wave 4, running");
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "preview");

  await page.context().setOffline(true);
  await page.getByRole("alert").getByText("This page is out of date").waitFor();
  await page.context().setOffline(false);
  await control("finish");
  await page.getByRole("status").getByText("Succeeded").waitFor();
  assert.equal(await page.locator("#outdated").textContent(), "");
});

test("snooze with only the keyboard", async (t) => {
  const page = await open(t, LOCAL_URL);
  await page.getByText("Times are in CET").waitFor();
  for (let i = 0; (await focused(page)) !== "Snooze dev-eu"; i++) {
    assert.ok(i < 30, "Tab does not reach the button");
    await page.keyboard.press("Tab");
  }
  await page.keyboard.press("Enter");
  await check(page);
  await page.keyboard.press("Escape");
  assert.equal(await focused(page), "Snooze dev-eu");
  await page.keyboard.press("Enter");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Tab");
  await page.keyboard.type("late demo\n");
  await page.getByText("Held until today 22:00: late demo").waitFor();
  assert.match(await page.locator("#message").innerText(), /22:00 CET/);
});

test("a developer snoozes with one tap", async (t) => {
  const page = await open(t, DEVELOPER_URL, { viewport: { width: 390, height: 760 }, hasTouch: true });
  await page.getByText("Times are in CET").waitFor();
  await page.goto(new URL("plans/fleet/qa", DEVELOPER_URL).href);
  await fits(page);
  await button(page, "Snooze until today 22:00").tap();
  await page.getByText("Held until today 22:00: snoozed by dana").waitFor();
});

test("a failed run shows its objects and what to do, also on a phone and with only the keyboard", async (t) => {
  const page = await open(t, LOCAL_URL, { permissions: ["clipboard-read", "clipboard-write"] });
  await page.getByText("Times are in CET").waitFor();
  await page.goto(new URL("plans/retail/shop", LOCAL_URL).href);
  await page.clock.install();
  await page.getByRole("link", { name: "See why the last rebuild did not succeed" }).click();
  await page.getByText("apps/Deployment shop/cart").waitFor();
  assert.match(await page.locator("details").first().innerText(), /^Wave 3\s+1 failed[^]*Failed apps\/Deployment shop\/cart/);
  assert.equal(await page.locator("details[open]").count(), 1);
  await check(page, "failed", "dark");

  const press = async (target) => {
    await target.focus();
    await page.keyboard.press("Enter");
  };
  await press(page.locator("#wave_1 summary"));
  await page.locator("#advice").evaluate((heading) => (heading.textContent = "old"));
  await page.clock.runFor(30_000);
  await page.getByRole("heading", { name: "What you can do" }).waitFor();
  assert.equal(await page.locator("details[open]").count(), 2, "an update closes the tree");
  await press(button(page.locator(".command", { hasText: "--last-verified" }), "Copy"));
  await button(page, "Copied").waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "refloat rebuild shop -n retail --last-verified");

  await page.setViewportSize({ width: 360, height: 700 });
  await fits(page);
  const heights = await page.locator(".command span").evaluateAll((words) => words.map((word) => word.offsetHeight));
  assert.equal(new Set(heights).size, 1, "a line breaks in a word of a command");
  await press(button(page, "Use a recovery point"));
  await page.getByText("Cluster shop will be deleted. This cannot be undone.").waitFor();
  await fits(page);
  await check(page);
  await page.keyboard.press("Escape");
  await press(button(page, "Retry"));
  await page.keyboard.type("fixed the image\n");
  await page.waitForURL(/shop-retry-/);
});

test("every view fits on a phone, where a user with only the role of an approver approves and rejects", async (t) => {
  const page = await open(t, APPROVER_URL, { viewport: { width: 390, height: 760 }, hasTouch: true });
  await page.getByText("Times are in CET").waitFor();
  await fits(page);
  await check(page);
  for (const path of ["calendar", "plans/fleet/dev-eu", "plans/fleet/prod-us", "plans/fleet/prod-eu", "runs/fleet/preview-wake"]) {
    await page.goto(new URL(path, APPROVER_URL).href);
    await fits(page);
  }
  // The timeline and the tables of a report scroll in their own boxes.
  await page.goto(new URL("runs/fleet/prod-us-drill-10/report", APPROVER_URL).href);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  for (const [plan, verb, past] of [["staging", "Approve", "approved"], ["prod-eu", "Reject", "rejected"]]) {
    await page.goto(new URL(".?show=attention", APPROVER_URL).href);
    if (SCREENSHOTS && plan === "staging") await page.screenshot({ path: join(SCREENSHOTS, "ui-phone.png"), fullPage: true });
    await page.getByRole("link", { name: `Review ${plan}` }).tap();
    await page.getByText(`Cluster ${plan} will be deleted`).waitFor();
    await fits(page);
    await button(page, verb).tap();
    await fits(page);
    if (verb === "Approve") await page.getByLabel(`Type ${plan}`).fill(plan);
    await page.getByRole("dialog").getByLabel("Reason").fill("it is alive");
    await button(page, `${verb} the run`).tap();
    await page.getByText(`You ${past} this run.`).waitFor();
  }
});

test("a run asks for approval, and a double click starts one drill", async (t) => {
  const page = await open(t, LOCAL_URL);
  await page.getByRole("link", { name: "Review staging" }).click();
  await page.getByText("Cluster staging will be deleted").waitFor();
  await check(page, "approval");

  await page.goto(new URL("plans/fleet/qa", LOCAL_URL).href);
  await button(page, "Drill").click();
  await button(page, "Start drill").dblclick();
  await page.getByRole("heading", { name: "Drill of qa" }).waitFor();
});

test("wake on a phone, without JavaScript", async (t) => {
  const page = await open(t, LOCAL_URL, { javaScriptEnabled: false, viewport: { width: 360, height: 700 } });
  await fits(page);
  await button(page, "Wake dev-us").click();
  await button(page.getByRole("dialog"), "Wake").click();
  await page.getByRole("heading", { name: "Rebuild of dev-us" }).waitFor();
});

test("a viewer signs in to the page of the controller, and cannot act", async (t) => {
  const page = await open(t, SHARED_URL);
  await check(page);
  await page.getByLabel("Token").fill(VIEWER_TOKEN);
  await button(page, "Sign in").click();
  await page.getByLabel("A namespace that you may read").fill("fleet");
  await button(page, "Show").click();
  await button(page, "Wake training").click();
  await button(page.getByRole("dialog"), "Wake").click();
  await page.getByRole("heading", { name: "Not allowed" }).waitFor();
  await check(page);
  await button(page, "Sign out").click();
  await page.getByRole("heading", { name: "Sign in" }).waitFor();
});

test("the embedded library is the one in package-lock.json", () => {
  const embedded = readFileSync(new URL("../static/idiomorph.min.js", import.meta.url));
  assert.ok(embedded.equals(readFileSync(new URL("node_modules/idiomorph/dist/idiomorph.min.js", import.meta.url))));
});
