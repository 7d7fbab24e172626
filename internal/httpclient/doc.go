// Package httpclient sends requests to addresses that users configure, such as calendars, hooks
// and receivers of notifications. It signs requests and limits their size and time. Errors never contain addresses,
// responses or credentials. A public address cannot redirect a request into the private network of
// the management cluster.
package httpclient
