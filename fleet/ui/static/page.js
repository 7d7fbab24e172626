// Keeps the view current. Every page and every action also works without this script.
"use strict";

const view = () => document.getElementById("view");
const outdated = document.getElementById("outdated");
const updates = document.getElementById("updates");

// busy reports whether an update would discard input or a selection.
function busy() {
  const edited = [...view().querySelectorAll(".search input")].some((input) => input.value !== input.defaultValue);
  return edited || document.querySelector(":popover-open") !== null || !getSelection().isCollapsed;
}

// update changes only the elements that differ, so that the focus and screen readers keep their place.
async function update() {
  let problem = "";
  try {
    // A proxy starts a sign-in when the session has ended, which would displace those of other tabs. For JSON, oauth2-proxy does not.
    const headers = { Accept: "text/html, application/json" };
    const response = await fetch(location.href, { headers, redirect: "manual", signal: AbortSignal.timeout(35000) });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (!response.ok) {
      problem = page.getElementById("error")?.textContent ?? "Reload it.";
    } else if (!busy()) {
      const beforeAttributeUpdated = (name) => name !== "open"; // the viewer opens and closes the tree
      Idiomorph.morph(view(), page.getElementById("view"), { callbacks: { beforeAttributeUpdated } });
    }
  } catch {
    problem = "The server does not answer.";
  }
  const text = problem && `This page is out of date. ${problem}`;
  if (outdated.textContent !== text) outdated.textContent = text;
}

function schedule() {
  const seconds = Number(view().dataset.refresh);
  if (updates) updates.hidden = seconds === 0;
  if (seconds === 0) return;
  setTimeout(async () => {
    if (!document.hidden && updates.control.checked && !busy()) await update();
    schedule();
  }, seconds * 1000);
}

// The server renders times in the zone of the browser, once it knows it.
const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
document.cookie = `refloat-zone=${zone}; path=/; max-age=31536000; samesite=lax`;
if (updates && document.documentElement.dataset.zone !== zone) update();
schedule();

document.addEventListener("click", async ({ target }) => {
  if (!target.matches(".command button")) return;
  const code = target.previousElementSibling;
  try {
    await navigator.clipboard.writeText(code.textContent);
    target.textContent = "Copied";
  } catch {
    getSelection().selectAllChildren(code);
    target.textContent = "Selected";
  }
  setTimeout(() => (target.textContent = "Copy"), 2000);
});

// A double click must not start two runs.
let sent = "";
document.addEventListener("submit", (event) => {
  if (event.target.method !== "post") return;
  if (sent) event.preventDefault();
  sent = event.target.action;
});
addEventListener("pageshow", () => (sent = ""));

// The CSP keeps a form from following a proxy to its sign-in, so the button would do nothing. A link may follow it.
document.addEventListener("securitypolicyviolation", ({ effectiveDirective }) => {
  if (sent && effectiveDirective === "form-action") location.assign(sent);
});
