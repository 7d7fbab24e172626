// Package repo has the commands that check a repository before a cluster is made from it: demo, try, lint, plan,
// render and schedule simulate.
package repo
