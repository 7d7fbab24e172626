// Package cron calculates when a cron expression runs in a time zone.
//
// Only its tests use robfig/cron, to compare the results. The parser of that library accepts 1,,2 and
// *-x, and refuses 7 for Sunday. Its search skips runs and whole days when clocks go forward, runs
// twice when they go back, returns the zero time after five years, and never returns for some zones
// that skipped a day. This package searches local dates, and uses the time zone only to convert a
// local time to an instant.
//
// Each nominal local time runs exactly once: when the local time first reaches or passes it. One
// that is skipped when clocks go forward runs at that moment. One that exists twice runs the first
// time. Nominal times that fall onto the same instant are one tick with the latest of them. So the
// instants and the nominal times of ticks strictly increase, and a nominal time is a key under
// which a run can be recorded once.
package cron
