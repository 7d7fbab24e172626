package report

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/report/pack"
)

const (
	// ConfigMapKey is the key in binaryData with the compressed JSON.
	ConfigMapKey = "report.json.gz"
	// signatureKey is the key in binaryData with the signature of that JSON, if the report is signed.
	signatureKey = "signature.json"
	// MaxBytes limits the size of a report's JSON that is read.
	MaxBytes = 64 << 20
	// The limits when a report is too large. keptMessage is in bytes.
	keptDetails = 200
	keptMessage = 200
	keptFields  = 5
)

// JSON returns indented JSON.
func (r *Report) JSON() ([]byte, error) {
	out, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("encode the report of run %s: %w", r.Run, err)
	}
	return append(out, '\n'), nil
}

// BinaryData returns the content of the report's ConfigMap. With a key, it has a signature, too.
func (r *Report) BinaryData(ctx context.Context, key *attestation.SigningKey) (map[string][]byte, error) {
	packed, err := r.Compress()
	if err != nil {
		return nil, err
	}
	data := map[string][]byte{ConfigMapKey: packed}
	if key == nil {
		return data, nil
	}
	// Compress may have shortened the report, and the signature must cover the bytes that readers get.
	var stored json.RawMessage
	if err := pack.Unpack(packed, &stored); err != nil {
		return nil, fmt.Errorf("sign the report of run %s: %w", r.Run, err)
	}
	data[signatureKey], err = attestation.Sign(ctx, stored, key)
	return data, err
}

// Compress returns the report for a ConfigMap. If it is too large, details are removed step by
// step, as described in Truncated.
func (r *Report) Compress() ([]byte, error) { return r.compressWithin(pack.Most) }

func (r *Report) compressWithin(limit int) ([]byte, error) {
	cut := *r
	for _, shorten := range []func(*Report){
		func(*Report) {}, shortenDetails, dropUneventful, func(c *Report) { c.Waves = []Wave{} },
	} {
		shorten(&cut)
		raw, err := pack.Pack(&cut)
		if err != nil {
			return nil, fmt.Errorf("store the report of run %s: %w", r.Run, err)
		}
		if len(raw) <= limit {
			return raw, nil
		}
	}
	return nil, fmt.Errorf("the report of run %s is larger than %d bytes", r.Run, limit)
}

// shortenDetails keeps the first findings of each kind and the beginning of messages.
func shortenDetails(r *Report) {
	r.Truncated = fmt.Sprintf("the report was too large, so it keeps only %d findings of each kind and %d bytes of each message; "+
		"the counts are complete", keptDetails, keptMessage)
	if r.Verification != nil {
		v := *r.Verification
		for _, list := range v.Details.lists() {
			if len(*list) > keptDetails {
				*list = (*list)[:keptDetails:keptDetails]
			}
		}
		r.Verification = &v
	}
	if len(r.Drilled) > keptDetails { // the guards come last, and the summary counts them
		guards := slices.DeleteFunc(slices.Clone(r.Drilled[keptDetails:]), func(c drill.Change) bool { return c.Rule != ruleGuard })
		r.Drilled = slices.Concat(r.Drilled[:keptDetails], guards)
	}
	if r.Loss != nil {
		p := *r.Loss
		p.Lost = slices.Clone(p.Lost)
		for i := range p.Lost {
			p.Lost[i].Fields = p.Lost[i].Fields[:min(len(p.Lost[i].Fields), keptFields)]
		}
		for _, list := range []*[]loss.Item{&p.Lost, &p.Volumes} {
			if left := len(*list) - keptDetails; left > 0 {
				*list, p.LeftOut = (*list)[:keptDetails:keptDetails], p.LeftOut+left
			}
		}
		r.Loss = &p
	}
	waves := make([]Wave, len(r.Waves))
	for i, wave := range r.Waves {
		waves[i] = Wave{Number: wave.Number, Objects: append([]Object(nil), wave.Objects...)}
		for j := range waves[i].Objects {
			if m := &waves[i].Objects[j].Message; len(*m) > keptMessage {
				*m = (*m)[:keptMessage]
			}
		}
	}
	r.Waves = waves
}

func dropUneventful(r *Report) {
	r.Truncated += "; objects that became healthy at the first attempt are left out"
	for i := range r.Waves {
		r.Waves[i].Objects = slices.DeleteFunc(r.Waves[i].Objects, func(o Object) bool { return o.Status == StatusHealthy && o.Attempts <= 1 })
	}
}

// FromConfigMap decodes the report in the ConfigMap of a run.
func FromConfigMap(cm *corev1.ConfigMap) (*Report, error) {
	packed, ok := cm.BinaryData[ConfigMapKey]
	if !ok {
		return nil, fmt.Errorf("ConfigMap %s/%s has no report: key %s is missing", cm.Namespace, cm.Name, ConfigMapKey)
	}
	var raw json.RawMessage
	if err := pack.Unpack(packed, &raw); err != nil {
		return nil, fmt.Errorf("ConfigMap %s/%s: read the report: %w", cm.Namespace, cm.Name, err)
	}
	r, err := FromJSON(raw)
	if signature, signed := cm.BinaryData[signatureKey]; signed && err == nil {
		r.Attestation, err = attestation.Envelope(raw, signature)
	}
	if err != nil {
		return nil, fmt.Errorf("ConfigMap %s/%s: %w", cm.Namespace, cm.Name, err)
	}
	return r, nil
}

// FromJSON decodes a report from JSON.
func FromJSON(raw []byte) (*Report, error) {
	r := &Report{}
	if err := json.Unmarshal(raw, r); err != nil {
		return nil, fmt.Errorf("read the report: %w", err)
	}
	if r.Run == "" {
		return nil, errors.New("read the report: not a report of Refloat: the field run is missing")
	}
	return r, nil
}
