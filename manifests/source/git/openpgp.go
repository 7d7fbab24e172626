package git

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/ProtonMail/go-crypto/openpgp"
	"github.com/ProtonMail/go-crypto/openpgp/armor"
	pgperrors "github.com/ProtonMail/go-crypto/openpgp/errors"
	"github.com/ProtonMail/go-crypto/openpgp/packet"
)

type openPGPKeys openpgp.EntityList

// parseOpenPGPKeys reads armored public keys. One text may contain several armored blocks.
func parseOpenPGPKeys(texts [][]byte) (openPGPKeys, error) {
	const begin = "-----BEGIN PGP PUBLIC KEY BLOCK-----"
	var all openPGPKeys
	for i, text := range texts {
		if len(text) > maxKeyBytes {
			return nil, fmt.Errorf("OpenPGP key %d is larger than %d bytes", i+1, maxKeyBytes)
		}
		if !bytes.Contains(text, []byte(begin)) {
			return nil, fmt.Errorf("OpenPGP key %d is not an armored public key: export it with `gpg --export --armor`", i+1)
		}
		for part := range strings.SplitSeq(string(text), begin) {
			if strings.TrimSpace(part) == "" {
				continue
			}
			var list openpgp.EntityList
			err := recovered(func() (err error) {
				list, err = openpgp.ReadArmoredKeyRing(strings.NewReader(begin + part))
				return err
			})
			if err != nil {
				return nil, fmt.Errorf("OpenPGP key %d cannot be read: %w", i+1, err)
			}
			if all = append(all, list...); len(all) > maxKeys {
				return nil, fmt.Errorf("more than %d OpenPGP keys", maxKeys)
			}
		}
	}
	return all, nil
}

// verify checks an OpenPGP signature. Only the error for a key that is not allowed is a *SignatureError.
func (k openPGPKeys) verify(payload, signature []byte) (Signature, error) {
	block, err := armor.Decode(bytes.NewReader(signature))
	if err != nil || block.Type != openpgp.SignatureType {
		return Signature{}, errors.New("its OpenPGP armor cannot be read")
	}
	body, err := io.ReadAll(io.LimitReader(block.Body, maxSignatureBytes))
	if err != nil {
		return Signature{}, errors.New("its OpenPGP armor cannot be read")
	}
	issuer, err := issuerOf(body)
	if err != nil {
		return Signature{}, err
	}
	made, entity, err := openpgp.VerifyDetachedSignature(openpgp.EntityList(k), bytes.NewReader(payload), bytes.NewReader(body), nil)
	switch {
	case errors.Is(err, pgperrors.ErrUnknownIssuer):
		return Signature{}, &SignatureError{Problem: NotAllowed, Key: "OpenPGP key " + issuer}
	case errors.Is(err, pgperrors.ErrKeyExpired):
		return Signature{}, fmt.Errorf("OpenPGP key %s has expired: extend it, and add the new public key", issuer)
	case errors.Is(err, pgperrors.ErrKeyRevoked):
		return Signature{}, fmt.Errorf("OpenPGP key %s was revoked", issuer)
	case err != nil:
		return Signature{}, fmt.Errorf("it does not match the content (OpenPGP key %s: %w)", issuer, err)
	}
	result := Signature{Method: MethodOpenPGP, Key: fingerprintOf(entity), Expires: validUntil(entity, made)}
	if identity := entity.PrimaryIdentity(); identity != nil {
		result.Signer = identity.Name
	}
	return result, nil
}

// issuerOf returns the key that a signature names. It rejects more than one signature, because the
// others would not be checked.
func issuerOf(body []byte) (string, error) {
	packets := packet.NewReader(bytes.NewReader(body))
	first, err := packets.Next()
	signature, ok := first.(*packet.Signature)
	if err != nil || !ok {
		return "", errors.New("its OpenPGP packets cannot be read")
	}
	if _, err := packets.Next(); !errors.Is(err, io.EOF) {
		return "", errors.New("it contains more than one OpenPGP signature")
	}
	switch {
	case len(signature.IssuerFingerprint) > 0:
		return fmt.Sprintf("%X", signature.IssuerFingerprint), nil
	case signature.IssuerKeyId != nil:
		return fmt.Sprintf("%016X", *signature.IssuerKeyId), nil
	}
	return "", errors.New("it does not name its OpenPGP key")
}
