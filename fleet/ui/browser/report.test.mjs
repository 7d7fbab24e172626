// TestFirstPagePrints in recovery/report/html writes reports to the directory REPORTS, and runs this script.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { chromium } from "playwright-core";

const { CHROMIUM, REPORTS, SCREENSHOTS, DRILL_REPORT } = process.env;
const browser = await chromium.launch({ executablePath: CHROMIUM, args: ["--disable-gpu", "--disable-quic"] });
after(() => browser.close());

async function open(t, file, options) {
  const page = await browser.newPage(options);
  t.after(() => page.close());
  await page.setContent(readFileSync(file, "utf8"));
  return page;
}

async function sheets(page, format) {
  const pdf = await page.pdf({ format });
  return pdf.toString("latin1").match(/\/Type\s*\/Page\b/g).length;
}

const files = readdirSync(REPORTS).map((name) => join(REPORTS, name));
assert.notEqual(files.length, 0);
if (DRILL_REPORT) files.push(DRILL_REPORT);

for (const file of files) {
  test(`the summary of ${file} has the first sheet to itself`, async (t) => {
    const page = await open(t, file);
    // With only the heading of the details, there are two sheets if the summary fits and the details start a new one.
    await page.evaluate(() => document.querySelectorAll(".details > :not(h1)").forEach((element) => element.remove()));
    for (const format of ["A4", "Letter"]) assert.equal(await sheets(page, format), 2, format);
    await page.evaluate(() => document.querySelector(".details").remove());
    for (const format of ["A4", "Letter"]) assert.equal(await sheets(page, format), 1, format);
  });
}

if (SCREENSHOTS) {
  test("the image of the guides", async (t) => {
    const page = await open(t, DRILL_REPORT, { viewport: { width: 912, height: 400 }, deviceScaleFactor: 1.5 });
    await page.evaluate(() => document.querySelector(".details").remove());
    await page.screenshot({ path: join(SCREENSHOTS, "report.png"), fullPage: true });
  });
}
