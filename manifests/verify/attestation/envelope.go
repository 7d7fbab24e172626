// Package attestation signs the report of a run, so that others can check it with a public key and without a cluster.
//
// An attestation is a DSSE envelope whose payload is the report as JSON. Keys are Ed25519 or ECDSA over P-256.
package attestation

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/secure-systems-lab/go-securesystemslib/dsse"
)

const (
	payloadType = "application/vnd.refloat.report+json"
	// maxSignatures limits the work that a crafted envelope can cause.
	maxSignatures = 16
)

// ErrSignature means that no signature of the envelope is valid for the key and the content.
var ErrSignature = errors.New("the signature is not valid")

// Sign returns the signature of a report as JSON. It is not yet an envelope, so that the report needs to be stored only once.
func Sign(ctx context.Context, report []byte, key *SigningKey) ([]byte, error) {
	signature, err := key.Sign(ctx, dsse.PAE(payloadType, report))
	if err != nil {
		return nil, fmt.Errorf("sign the report with %s: %w", key, err)
	}
	return json.Marshal(dsse.Signature{KeyID: key.ID(), Sig: base64.StdEncoding.EncodeToString(signature)})
}

// Envelope returns the attestation for a report and the result of Sign.
func Envelope(report, signature []byte) ([]byte, error) {
	var parsed dsse.Signature
	if err := json.Unmarshal(signature, &parsed); err != nil {
		return nil, fmt.Errorf("read the signature of the report: %w", err)
	}
	return json.Marshal(dsse.Envelope{
		PayloadType: payloadType,
		Payload:     base64.StdEncoding.EncodeToString(report),
		Signatures:  []dsse.Signature{parsed},
	})
}

// Open verifies an envelope and returns its report. The error is ErrSignature if the
// envelope is well-formed but not signed by the key.
func Open(ctx context.Context, envelope []byte, key *VerifyingKey) ([]byte, error) {
	e, err := parse(envelope)
	if err != nil {
		return nil, err
	}
	verifier, err := dsse.NewEnvelopeVerifier(key)
	if err != nil {
		return nil, fmt.Errorf("verify the attestation: %w", err)
	}
	_, report, err := verifier.VerifyAndDecode(ctx, e)
	if err == nil {
		return report, nil
	}
	if claimed := e.Signatures[0].KeyID; claimed != key.ID() {
		return nil, fmt.Errorf("%w: the attestation names another key, %.80q, and yours is %s. Ask its owner which public key is right",
			ErrSignature, claimed, key.ID())
	}
	return nil, fmt.Errorf("%w: the attestation names your key, so its content was changed or forged. Do not trust it", ErrSignature)
}

func parse(envelope []byte) (*dsse.Envelope, error) {
	e := &dsse.Envelope{}
	if err := json.Unmarshal(envelope, e); err != nil {
		return nil, fmt.Errorf("read the attestation: it is not a DSSE envelope: %w", err)
	}
	switch {
	case e.Payload == "" || len(e.Signatures) == 0:
		return nil, errors.New("read the attestation: it is not a DSSE envelope with a payload and a signature")
	case len(e.Signatures) > maxSignatures:
		return nil, fmt.Errorf("read the attestation: it has more than %d signatures", maxSignatures)
	case e.PayloadType != payloadType:
		return nil, fmt.Errorf("read the attestation: the payload type is %.80q, want %q", e.PayloadType, payloadType)
	}
	if _, err := e.DecodeB64Payload(); err != nil {
		return nil, fmt.Errorf("read the attestation: %w", err)
	}
	return e, nil
}

// ClaimedKey returns the ID of the key that an envelope names, or "unknown". It verifies nothing.
func ClaimedKey(envelope []byte) string {
	e, err := parse(envelope)
	if err != nil || e.Signatures[0].KeyID == "" {
		return "unknown"
	}
	return e.Signatures[0].KeyID
}
