// Prints a test for promtool with the queries of a dashboard. Each must be valid, and the savings must add up.
const { panels } = require(process.argv[2]);

const variables = { $namespace: ".*", $__range: "24h", $__interval: "5m", $__rate_interval: "5m" };
const expand = (target) => target.expr.replace(/\$\w+/g, (name) => variables[name]);
const query = (title) => expand(panels.find((panel) => panel.title.startsWith(title)).targets[0]);

// A day of a counter that gets the night at 08:00. The controller moves to another pod at noon, where it starts at 0.
const day = (name, labels, night) => [
  { series: `${name}{${labels}, pod="old"}`, values: `0x479 ${night}x239 stale` },
  { series: `${name}{${labels}, pod="new"}`, values: "_x720 0x720" },
];
const schedules = [["a", 12, "EUR", 14.5], ["b", 10.5, "EUR", 21], ["c", 8, "USD", 4]];

console.log(JSON.stringify({
  tests: [{
    name: "without metrics, no query fails or makes up a value",
    interval: "1m",
    promql_expr_test: panels.flatMap((panel) => panel.targets).map((target) => ({ expr: expand(target), exp_samples: [] })),
  }, {
    name: "savings",
    interval: "1m",
    input_series: schedules.flatMap(([namespace, hours, currency, money]) => [
      ...day("refloat_schedule_saved_seconds_total", `namespace="${namespace}"`, hours * 3600),
      ...day("refloat_schedule_saved_money_total", `namespace="${namespace}", currency="${currency}"`, money),
    ]),
    // Rounded, because increase() extrapolates to the ends of a series.
    promql_expr_test: [
      { expr: `round(${query("Hours saved")}, 0.5)`, eval_time: "24h", exp_samples: [{ labels: "{}", value: 30.5 }] },
      {
        expr: `round(${query("Money saved")}, 0.5)`, eval_time: "24h",
        exp_samples: [{ labels: '{currency="EUR"}', value: 35.5 }, { labels: '{currency="USD"}', value: 4 }],
      },
    ],
  }],
}));
