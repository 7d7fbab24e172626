package v1beta1

import (
	"encoding/json"
	"time"

	"github.com/prometheus/common/model"
)

// Duration is a length of time that users write, such as 90m, 1.5h, 7d or 1d12h. A day has 24 hours.
//
// The format makes it a duration in the rules of a field. The API server alone would read 1.5d as 5d, and let large
// numbers overflow. So the pattern admits only what it reads in the same way as UnmarshalJSON.
//
// +kubebuilder:validation:Type=string
// +kubebuilder:validation:Format=duration
// +kubebuilder:validation:Pattern=`^(0|(\d{1,3}w)?(\d{1,4}d)?(\d{1,4}h)?(\d{1,4}m)?(\d{1,4}s)?|-?(\d{1,6}(\.\d+)?h)?(\d{1,7}(\.\d+)?m)?(\d{1,9}(\.\d+)?s)?(\d{1,9}(\.\d+)?[muµn]s)?)$`
type Duration struct {
	time.Duration `json:"-"`
}

// MarshalJSON writes the duration as Go does, without days.
func (d Duration) MarshalJSON() ([]byte, error) { return json.Marshal(d.String()) }

// UnmarshalJSON reads a duration of Go, or one with days and weeks as in flags. Anything else is an error.
func (d *Duration) UnmarshalJSON(data []byte) (err error) {
	var text string
	if err := json.Unmarshal(data, &text); err != nil {
		return err
	}
	if d.Duration, err = time.ParseDuration(text); err == nil {
		return nil
	}
	return (*model.Duration)(&d.Duration).Set(text)
}
