package forwarder

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	mathrand "math/rand/v2"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"k8s.io/client-go/util/cert"

	"github.com/refloat-dev/refloat/internal/atomicfile"
)

const (
	stateFile      = "forwarder.json"
	credentialsDir = "credentials"
	// The default port is in this range, below those of the sandbox and of outgoing connections.
	firstPort, ports = 17000, 3000
	// validity is long, because kubeconfigs have a copy of the certificate.
	validity = 20 * 365 * 24 * time.Hour
)

// State is the port and the key of a user's forwarder. Its directory also has the current credentials.
type State struct {
	Port        int    `json:"port"`
	Certificate []byte `json:"certificate"`
	Key         []byte `json:"key"`
	dir         string
}

// Open reads the state in a directory. The error is fs.ErrNotExist if there is none.
func Open(dir string) (*State, error) {
	raw, err := os.ReadFile(filepath.Join(dir, stateFile))
	if err != nil {
		return nil, err
	}
	s := &State{dir: dir}
	if json.Unmarshal(raw, s) != nil { // the cause may quote the key
		return nil, fmt.Errorf("%s is damaged. Delete it, and run refloat kubeconfig again", filepath.Join(dir, stateFile))
	}
	return s, nil
}

// Create returns the state in a directory, and creates it if needed. A port other than 0 replaces the present one.
func Create(ctx context.Context, dir string, port int) (*State, error) {
	s, err := Open(dir)
	if errors.Is(err, fs.ErrNotExist) {
		s = &State{dir: dir, Port: port}
		if err = s.generate(ctx); err == nil {
			err = write(filepath.Join(dir, stateFile), s, os.Link)
		}
		if errors.Is(err, fs.ErrExist) { // another process was faster
			s, err = Open(dir)
		}
	}
	if err != nil || port == 0 || port == s.Port {
		return s, err
	}
	if err := s.Stop(ctx); err != nil {
		return nil, err
	}
	s.Port = port
	return s, write(filepath.Join(dir, stateFile), s, os.Rename)
}

func (s *State) generate(ctx context.Context) (err error) {
	for tries := 0; s.Port == 0; tries++ {
		s.Port = firstPort + mathrand.IntN(ports)
		if l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.address()); err == nil {
			_ = l.Close() // it only shows that the port is free
		} else if s.Port = 0; tries == 100 {
			return fmt.Errorf("find a free port: %w", err)
		}
	}
	// The key of the CA is thrown away, so a kubeconfig that trusts the certificate trusts nothing else.
	options := cert.SelfSignedCertKeyOptions{Host: "127.0.0.1", MaxAge: validity}
	s.Certificate, s.Key, err = cert.GenerateSelfSignedCertKeyWithOptions(options)
	return err
}

// write puts a whole file in place, readable only by the user.
func write(file string, content any, place func(from, to string) error) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	raw, err := json.Marshal(content)
	if err != nil {
		return err
	}
	return atomicfile.Write(file, raw, place)
}

func (s *State) address() string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(s.Port)) }

// Server returns the address of the context with an ID, which is any text.
func (s *State) Server(id string) string {
	return fmt.Sprintf("https://%s/contexts/%.8x", s.address(), sha256.Sum256([]byte(id)))
}

// Token returns the bearer token of the context with an ID. Other users of the machine can reach the
// port, but cannot compute this.
func (s *State) Token(id string) string {
	mac := hmac.New(sha256.New, s.Key)
	mac.Write([]byte(id))
	return hex.EncodeToString(mac.Sum(nil))
}

func (s *State) controls(token string) bool {
	return hmac.Equal([]byte(token), []byte(s.Token(controlPath)))
}

// Entry is what the forwarder and the credential plugin know about a context.
type Entry struct {
	Upstream
	// Until is when the plugin has to renew the entry. Version is the state of the plan that it is for.
	Until   time.Time `json:"until"`
	Version string    `json:"version,omitempty"`
	// FailedFor is the ID of the process for which the plugin got no credentials.
	FailedFor int `json:"failedFor,omitempty"`
}

func (s *State) file(token string) string {
	return filepath.Join(s.dir, credentialsDir, fmt.Sprintf("%x.json", sha256.Sum256([]byte(token))))
}

// Load returns the entry for a token. It is empty if there is none that can be read.
func (s *State) Load(token string) (e Entry) {
	raw, err := os.ReadFile(s.file(token))
	if err != nil || json.Unmarshal(raw, &e) != nil {
		return Entry{}
	}
	return e
}

// Save replaces the entry for a token.
func (s *State) Save(token string, e Entry) error { return write(s.file(token), e, os.Rename) }

// Stop ends the forwarder, if it runs, and deletes all credentials.
func (s *State) Stop(ctx context.Context) error {
	_ = s.control(ctx, http.MethodDelete) // it does not run, or it ends before it answers
	return os.RemoveAll(filepath.Join(s.dir, credentialsDir))
}
