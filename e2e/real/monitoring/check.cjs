// Checks the requests in a testdata directory with the packages of the vendors. Each check must
// also reject a damaged request, so that it cannot pass by checking nothing.
const fs = require("node:fs");
const ts = require("typescript");
const cards = require("adaptivecards/dist/adaptivecards.js");

const read = (name) => fs.readFileSync(`${process.argv[2]}/${name}.json`, "utf8");

// typed compiles the requests as values of a type.
function typed(type) {
  return (json) => {
    fs.writeFileSync("requests.ts", `export const requests: (${type})[] = ${json};`);
    const options = { strict: true, noEmit: true, skipLibCheck: true, types: [], module: ts.ModuleKind.NodeNext };
    const errors = ts.getPreEmitDiagnostics(ts.createProgram(["requests.ts"], options));
    return errors.map((e) => ts.flattenDiagnosticMessageText(e.messageText, "\n"));
  };
}

// parsed reads the cards as a client for their version does.
function parsed(json) {
  return JSON.parse(json).flatMap((message) => {
    const content = message.attachments[0].content;
    const card = new cards.AdaptiveCard();
    const context = new cards.SerializationContext(cards.Version.parse(content.version, new cards.SerializationContext()));
    card.parse(content, context);
    const events = Array.from({ length: context.eventCount }, (_, i) => context.getEventAt(i));
    return [...events, ...card.validateProperties().validationEvents].map((e) => e.message);
  });
}

const slack = `Omit<import("@slack/webhook").IncomingWebhookSendArguments, "blocks"> & { blocks: import("@slack/types").KnownBlock[] }`;
const checks = [
  ["slack", typed(slack), '"bold"', '"fat"'],
  ["pagerduty", typed(`import("@pagerduty/pdjs/build/src/events").EventPayloadV2`), '"critical"', '"fatal"'],
  ["teams", parsed, '"bolder"', '"fatter"'],
];
for (const [name, check, good, bad] of checks) {
  const errors = check(read(name));
  if (check(read(name).replace(good, bad)).length === 0) {
    errors.push(`the check accepts ${bad}`);
  }
  console.log(errors.length === 0 ? `ok    ${name}` : `FAIL  ${name}\n${errors.join("\n")}`);
  process.exitCode ||= errors.length === 0 ? 0 : 1;
}
