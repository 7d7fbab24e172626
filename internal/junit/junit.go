// Package junit writes test results as JUnit XML, which CI systems display.
package junit

import (
	"encoding/xml"
	"fmt"
	"io"
)

// Suites is a whole document.
type Suites struct {
	XMLName xml.Name `xml:"testsuites"`
	Name    string   `xml:"name,attr"`
	Counts
	Time   Seconds `xml:"time,attr"`
	Suites []Suite `xml:"testsuite"`
}

// Counts are the numbers of tests. Write sets them.
type Counts struct {
	Tests    int `xml:"tests,attr"`
	Failures int `xml:"failures,attr"`
	Skipped  int `xml:"skipped,attr"`
	// Errors is always 0. Some readers require the attribute.
	Errors int `xml:"errors,attr"`
}

// Suite is a group of tests.
type Suite struct {
	Name string `xml:"name,attr"`
	Counts
	Time       Seconds    `xml:"time,attr"`
	Timestamp  string     `xml:"timestamp,attr,omitempty"`
	Properties []Property `xml:"properties>property,omitempty"`
	Cases      []Case     `xml:"testcase"`
}

// Property describes a suite.
type Property struct {
	Name  string `xml:"name,attr"`
	Value string `xml:"value,attr"`
}

// Case is a test. It has passed unless Failure or Skipped is set.
type Case struct {
	Class   string   `xml:"classname,attr"`
	Name    string   `xml:"name,attr"`
	Time    Seconds  `xml:"time,attr"`
	Failure *Outcome `xml:"failure"`
	Skipped *Outcome `xml:"skipped"`
}

// Outcome says why a test failed or was skipped: Message in one line, and Text in full.
type Outcome struct {
	Type    string `xml:"type,attr,omitempty"`
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// Seconds is a duration.
type Seconds float64

// MarshalText writes three decimals, and never an exponent or a negative number.
func (s Seconds) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "%.3f", max(s, 0)), nil }

// Write writes the suites that have tests. encoding/xml replaces invalid characters.
func Write(w io.Writer, name string, took Seconds, suites ...Suite) error {
	all := Suites{Name: name, Time: took}
	for _, s := range suites {
		for _, c := range s.Cases {
			s.count(c)
			all.count(c)
		}
		if len(s.Cases) > 0 {
			all.Suites = append(all.Suites, s)
		}
	}
	data, err := xml.MarshalIndent(all, "", " ")
	if err == nil {
		_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, data)
	}
	if err != nil {
		return fmt.Errorf("write JUnit XML: %w", err)
	}
	return nil
}

func (n *Counts) count(c Case) {
	n.Tests++
	switch {
	case c.Failure != nil:
		n.Failures++
	case c.Skipped != nil:
		n.Skipped++
	}
}
