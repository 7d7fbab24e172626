package receivers

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/notifications"
)

// Limits of the events that one message shows. Teams accepts 28 kB.
const (
	maxListed      = 10
	maxListedBytes = 20 << 10
)

type object = map[string]any

// listed returns the events that a message shows, and a line that counts the others.
func listed(events []notifications.Event) (shown []notifications.Event, more string) {
	size := 0
	for _, e := range events[:min(len(events), maxListed)] {
		encoded, _ := json.Marshal(e) // only its length counts
		if size += len(encoded); size > maxListedBytes && len(shown) > 0 {
			break
		}
		shown = append(shown, e)
	}
	counts := map[string]int{}
	for _, e := range events[len(shown):] {
		if e.State == notifications.Closed {
			counts["closed"]++
		} else {
			counts[string(e.Type)]++
		}
	}
	if len(counts) == 0 {
		return shown, ""
	}
	var parts []string
	for kind, count := range sortedmap.All(counts) {
		parts = append(parts, fmt.Sprintf("%d %s", count, kind))
	}
	return shown, fmt.Sprintf("And %d more: %s.", len(events)-len(shown), strings.Join(parts, ", "))
}

// subject summarizes a message in one line.
func subject(events []notifications.Event) string {
	if len(events) == 1 {
		return events[0].Title
	}
	return fmt.Sprintf("%s (and %d more)", events[0].Title, len(events)-1)
}

func linkText(e notifications.Event) string {
	if e.Type == v1beta1.EventTeardownNear {
		return "Snooze in Refloat"
	}
	return "Open in Refloat"
}

var slackEscapes = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")

// slack returns a message for an incoming webhook. Slack does not parse rich text, so a quoted error
// cannot mention a channel or hide a link.
func slack(events []notifications.Event) object {
	block := func(parts ...object) object {
		return object{"type": "rich_text", "elements": []object{{"type": "rich_text_section", "elements": parts}}}
	}
	shown, more := listed(events)
	var blocks []object
	for _, e := range shown {
		parts := []object{
			{"type": "text", "text": e.Title, "style": object{"bold": true}},
			{"type": "text", "text": "\n" + e.Message + "\n"},
		}
		if e.Command != "" {
			parts = append(parts, object{"type": "text", "text": e.Command, "style": object{"code": true}})
		}
		if e.URL != "" {
			parts = append(parts, object{"type": "text", "text": "\n"}, object{"type": "link", "url": e.URL, "text": linkText(e)})
		}
		blocks = append(blocks, block(parts...))
	}
	if more != "" {
		blocks = append(blocks, block(object{"type": "text", "text": more}))
	}
	return object{"text": slackEscapes.Replace(subject(events)), "blocks": blocks, "unfurl_links": false}
}

var teamsColors = map[string]string{notifications.Critical: "attention", notifications.Warning: "warning", notifications.Info: "default"}

// teams returns an Adaptive Card for the webhook of a workflow. It uses TextRun, because Teams
// renders a TextBlock as Markdown.
func teams(events []notifications.Event) object {
	line := func(spacing string, run object) object {
		run["type"] = "TextRun"
		return object{"type": "RichTextBlock", "spacing": spacing, "inlines": []object{run}}
	}
	shown, more := listed(events)
	var body []object
	for _, e := range shown {
		color := teamsColors[e.Severity]
		if e.State == notifications.Closed {
			color = "default"
		}
		body = append(body, line("large", object{"text": e.Title, "weight": "bolder", "color": color}), line("small", object{"text": e.Message}))
		if e.Command != "" {
			body = append(body, line("small", object{"text": e.Command, "fontType": "monospace"}))
		}
		if e.URL != "" {
			body = append(body, line("small", object{"text": linkText(e), "selectAction": object{"type": "Action.OpenUrl", "url": e.URL}}))
		}
	}
	if more != "" {
		body = append(body, line("large", object{"text": more}))
	}
	card := object{"$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "type": "AdaptiveCard", "version": "1.4", "body": body}
	return object{"type": "message", "attachments": []object{{"contentType": "application/vnd.microsoft.card.adaptive", "content": card}}}
}
