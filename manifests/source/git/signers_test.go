package git

import (
	"bytes"
	"os"
	"testing"
	"time"

	"github.com/ProtonMail/go-crypto/openpgp"
	"github.com/ProtonMail/go-crypto/openpgp/packet"
)

func TestExpiringSigners(t *testing.T) {
	var v Verify
	for _, name := range []string{"subkeys.asc", "never.asc"} {
		key, err := os.ReadFile("../../check/expiry/testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		v.OpenPGPKeys = append(v.OpenPGPKeys, key)
	}
	_, extended := sshKey(t)
	_, endless := sshKey(t)
	for _, line := range []string{`valid-before="20280301" ` + extended, `valid-before="20310301" ` + extended, `valid-before="20280301" ` + endless, endless} {
		v.SSHAllowedSigners = append(v.SSHAllowedSigners, []byte("dev@example.com "+line))
	}
	got := v.Expiring()
	if len(got) != 2 || got[0].Method != MethodOpenPGP || got[1].Method != MethodSSH {
		t.Fatalf("got %+v", got)
	}
	for _, s := range got {
		if s.Expires.Format(time.DateOnly) != "2031-03-01" {
			t.Errorf("got %+v", s)
		}
	}
}

// A signature ends with the subkey that made it, even if the primary key lasts longer.
func TestSignatureExpires(t *testing.T) {
	made := time.Now().Add(-time.Hour).Truncate(time.Second)
	e, _ := entity(t, made, 100*time.Hour)
	for _, want := range []time.Duration{100 * time.Hour, 10 * time.Hour} {
		var signature bytes.Buffer
		if err := openpgp.ArmoredDetachSign(&signature, e, bytes.NewReader([]byte("commit")), nil); err != nil {
			t.Fatal(err)
		}
		got, err := (&verifier{openPGP: openPGPKeys{e}}).verify("commit", "commit", []byte("commit"), signature.Bytes(), made)
		if err != nil || !got.Expires.Equal(made.Add(want)) {
			t.Errorf("expires %v, want %v: %v", got.Expires, made.Add(want), err)
		}
		config := &packet.Config{Time: func() time.Time { return made }, KeyLifetimeSecs: 10 * 3600, Algorithm: packet.PubKeyAlgoEdDSA}
		if err := e.AddSigningSubkey(config); err != nil {
			t.Fatal(err)
		}
	}
}
