// Package demo tests refloat demo, the first command of the README. It is the one story of make test: a rebuild,
// a night, an outage and a drill in one sandbox, with the programs that a new user gets.
package demo
