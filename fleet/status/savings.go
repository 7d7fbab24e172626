package status

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules"
)

// Savings is what schedules have saved by deleting clusters. A night counts when its cluster returns.
type Savings struct {
	Hours float64 `json:"hours"`
	// Money is by currency, at the current prices of the plans.
	Money map[string]float64 `json:"money,omitempty"`
	// Unpriced is the number of clusters that have saved hours, but whose plans have no price.
	Unpriced int       `json:"unpriced,omitempty"`
	Since    time.Time `json:"since"`
}

// SavingsOf returns the total for some clusters; nil if they have saved nothing yet.
func SavingsOf(clusters ...*Cluster) *Savings {
	total := &Savings{Money: map[string]float64{}}
	for _, c := range clusters {
		hours, since := c.saved()
		if hours == 0 {
			continue
		}
		total.Hours += hours
		total.Since = deadline.Earlier(total.Since, since.UTC())
		if price, currency := schedules.Price(c.plan); currency != "" {
			total.Money[currency] += price * hours
		} else {
			total.Unpriced++
		}
	}
	if total.Hours == 0 {
		return nil
	}
	return total
}

// saved returns the hours that the record of the cluster has, and since when they are counted.
func (c *Cluster) saved() (hours float64, since time.Time) {
	for _, entry := range c.scheduled.Schedules {
		if entry.PlanUID == c.plan.UID && entry.Saved.Duration > 0 {
			hours += entry.Saved.Hours()
			since = deadline.Earlier(since, entry.Since.Time)
		}
	}
	return hours, since
}

// Amounts returns the money, such as "69.00 EUR and 12.50 USD"; empty if no plan has a price.
func (s *Savings) Amounts() string {
	var amounts []string
	for _, currency := range slices.Sorted(maps.Keys(s.Money)) {
		amounts = append(amounts, fmt.Sprintf("%.2f %s", s.Money[currency], currency))
	}
	return strings.Join(amounts, " and ")
}

// String returns the hours and the money: "57.5 hours, 69.00 EUR (1 plan without hourlyPrice)".
func (s *Savings) String() string {
	line := fmt.Sprintf("%.1f hours", s.Hours)
	if len(s.Money) > 0 {
		line += ", " + s.Amounts()
	}
	if s.Unpriced > 0 {
		line += " (" + text.Count(s.Unpriced, "plan") + " without hourlyPrice)"
	}
	return line
}
