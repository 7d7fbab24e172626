package git

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/go-git/go-git/v5/plumbing/transport"
	"github.com/skeema/knownhosts"
	"golang.org/x/crypto/ssh"

	"github.com/refloat-dev/refloat/internal/httpclient"
)

// openSSH runs git-upload-pack on the server. The ssh client of go-git is not
// used, because it reads the user's ssh configuration and agent, and because its handshake cannot be
// canceled.
func (r *remote) openSSH(ctx context.Context, limits Limits) (_ *connection, err error) {
	if r.auth.Proxy != "" {
		return nil, denied("a proxy is set, but the URL uses ssh: proxies are supported only for https and http")
	}
	port := cmp.Or(r.endpoint.Port, 22)
	address := net.JoinHostPort(r.endpoint.Host, strconv.Itoa(port))
	config, err := r.sshConfig(address)
	if err != nil {
		return nil, err
	}
	conn, err := (&httpclient.Dialer{}).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	// The handshake and every later read stop when ctx ends.
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	hangUp := func() {
		stop()
		_ = conn.Close()
	}
	defer func() {
		if err != nil {
			hangUp()
		}
	}()
	transportConn, channels, requests, err := ssh.NewClientConn(conn, address, config)
	if err != nil {
		return nil, hostKeyAdvice(err, address)
	}
	session, err := ssh.NewClient(transportConn, channels, requests).NewSession()
	if err != nil {
		return nil, err
	}
	in, err := session.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := session.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := session.Start(transport.UploadPackServiceName + " " + shellQuote(r.endpoint.Path)); err != nil {
		return nil, err
	}
	s := sshStreams{in: in, out: &boundedReader{ctx: ctx, r: out, left: limits.PackBytes, limit: limits.PackBytes}}
	references, err := s.references()
	return &connection{references: references, uploadPack: s.uploadPack, close: hangUp}, err
}

func (r *remote) sshConfig(address string) (*ssh.ClientConfig, error) {
	if len(r.auth.SSHKnownHosts) == 0 {
		return nil, unknownHost("known_hosts is missing: compare the fingerprint, and add the output of `ssh-keyscan %s`", r.endpoint.Host)
	}
	keys, err := knownHosts(r.auth.SSHKnownHosts)
	if err != nil {
		return nil, err
	}
	config := &ssh.ClientConfig{
		User:              r.endpoint.User,
		HostKeyCallback:   keys.HostKeyCallback(),
		HostKeyAlgorithms: keys.HostKeyAlgorithms(address),
		Timeout:           httpclient.ConnectTimeout,
	}
	switch {
	case len(r.auth.SSHIdentity) > 0:
		signer, err := parseIdentity(r.auth)
		if err != nil {
			return nil, err
		}
		config.Auth = []ssh.AuthMethod{ssh.PublicKeys(signer)}
	case r.auth.Password != "":
		config.Auth = []ssh.AuthMethod{ssh.Password(r.auth.Password)}
	default:
		return nil, denied("the ssh identity is missing: set the private key")
	}
	return config, nil
}

func parseIdentity(auth Auth) (ssh.Signer, error) {
	signer, err := ssh.ParsePrivateKey(auth.SSHIdentity)
	if _, ok := errors.AsType[*ssh.PassphraseMissingError](err); ok {
		if auth.Password == "" {
			return nil, denied("the ssh identity is encrypted: set its password")
		}
		signer, err = ssh.ParsePrivateKeyWithPassphrase(auth.SSHIdentity, []byte(auth.Password))
	}
	if err != nil {
		return nil, denied("the ssh identity is not a private key in PEM form, or its password is wrong")
	}
	return signer, nil
}

// knownHosts writes the text to a temporary file, because the parser accepts only file names.
func knownHosts(text []byte) (*knownhosts.HostKeyDB, error) {
	dir, err := os.MkdirTemp("", "refloat-known-hosts-")
	if err != nil {
		return nil, fmt.Errorf("read known_hosts: %w", err)
	}
	defer func() { _ = os.RemoveAll(dir) }()
	file := filepath.Join(dir, "known_hosts")
	if err := os.WriteFile(file, text, 0o600); err != nil {
		return nil, fmt.Errorf("read known_hosts: %w", err)
	}
	db, err := knownhosts.NewDB(file)
	if err != nil {
		return nil, unknownHost("known_hosts is malformed: %s", strings.ReplaceAll(err.Error(), file, "known_hosts"))
	}
	return db, nil
}

// Foreign text: x/crypto/ssh has no type for a failed authentication of a client.
func hostKeyAdvice(err error, address string) error {
	switch {
	case knownhosts.IsHostKeyChanged(err):
		return unknownHost("the host key of %s does not match known_hosts: this can be an attack; "+
			"if the host has a new key, update known_hosts", address)
	case knownhosts.IsHostUnknown(err):
		return unknownHost("the host key of %s is not in known_hosts: compare the fingerprint, and add it", address)
	case strings.Contains(err.Error(), "unable to authenticate"):
		return denied("%v", err)
	}
	return err
}

// sshStreams are the standard input and output of git-upload-pack.
type sshStreams struct {
	in  io.WriteCloser
	out io.Reader
}

// references reads what the server sends first.
func (s sshStreams) references() (*packp.AdvRefs, error) {
	adv := packp.NewAdvRefs()
	switch err := adv.Decode(s.out); {
	case errors.Is(err, packp.ErrEmptyAdvRefs), err == nil && adv.IsEmpty():
		return nil, transport.ErrEmptyRemoteRepository
	case errors.Is(err, packp.ErrEmptyInput):
		return nil, transport.ErrRepositoryNotFound
	case err != nil:
		return nil, err
	}
	transport.FilterUnsupportedCapabilities(adv.Capabilities)
	return adv, nil
}

// uploadPack needs no context, because the streams end with that of openSSH.
func (s sshStreams) uploadPack(_ context.Context, req *packp.UploadPackRequest) (*packp.UploadPackResponse, error) {
	if err := req.Validate(); err != nil {
		return nil, err
	}
	if err := req.UploadRequest.Encode(s.in); err != nil {
		return nil, err
	}
	if err := pktline.NewEncoder(s.in).EncodeString("done\n"); err != nil {
		return nil, err
	}
	if err := s.in.Close(); err != nil {
		return nil, err
	}
	res := packp.NewUploadPackResponse(req)
	return res, res.Decode(io.NopCloser(s.out))
}

// shellQuote quotes a path as one word for the shell on the server.
func shellQuote(path string) string {
	return "'" + strings.NewReplacer("'", `'\''`, "!", `'\!'`).Replace(path) + "'"
}
