package git

import (
	"cmp"
	"time"

	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/manifests/source/versions"
)

// Options configure a fetch.
type Options struct {
	// URL is the address of the repository: https, http, ssh, file, user@host:path or a local path.
	URL string
	// Mirrors contain the same repository. They are tried in order if URL cannot be read.
	// Snapshot.From names the remote that was used, and the warnings contain the reason.
	Mirrors []Mirror
	// These select the commit. Set at most one of Branch, Tag and SemVer. SemVer is a range such as
	// "1.x" or ">=1.2.0 <2.0.0" and selects the tag with the highest version in it. Commit (40
	// hexadecimal digits) overrides the others. Only a Commit is read without asking a remote.
	// If all are empty, the default branch is read.
	Branch, Tag, SemVer, Commit string
	// Tags applies to SemVer.
	Tags versions.Spelling
	// Name is a full reference name, such as refs/pull/7/head. It replaces Branch, Tag and SemVer.
	Name string
	Auth Auth
	// CacheDir stores the packs of fetched commits; "" disables the cache. Every user of the
	// directory can read all of its content, with any credentials. Callers with several tenants
	// must use a separate directory for each.
	CacheDir string
	// Memory shares work with other fetches; it may be nil. An answer of a remote is used again if it was asked
	// for after Since. If Since is zero, the remote is always asked.
	Memory *Memory
	Since  time.Time
	// Inputs records the commit and its submodules, or replays them; it may be nil. A replay needs Commit.
	Inputs *inputs.Set
	// Verify sets the signature check; nil for none.
	Verify *Verify
	// Submodules includes submodules in the tree. If false, there is a warning for each submodule.
	Submodules bool
	Limits     Limits
	// Now is the clock; nil means time.Now.
	Now func() time.Time
}

// Mirror is another address of the same repository. It uses only its own credentials, not those of
// the repository.
type Mirror struct {
	URL  string
	Auth Auth
}

// Auth contains the credentials and the trusted keys for a remote. If Username, Password and
// BearerToken are empty, the user and password in the URL are used.
type Auth struct {
	Username, Password string
	BearerToken        string
	// SSHIdentity is a PEM private key. If it is encrypted, Password decrypts it.
	SSHIdentity []byte
	// SSHKnownHosts is the text of a known_hosts file. It is required for ssh. Hosts that are not
	// in it are rejected.
	SSHKnownHosts []byte
	// CABundle contains PEM certificates that are trusted for https in addition to those of the
	// system.
	CABundle []byte
	// Proxy is the URL of an http, https or socks5 proxy for https and http remotes. It may contain
	// a user and password, which are sent only to the proxy. "" means the proxy of the environment,
	// if any.
	Proxy string
}

// VerifyMode selects which objects must be signed.
type VerifyMode string

const (
	// VerifyCommit requires a signature on the commit.
	VerifyCommit VerifyMode = "Commit"
	// VerifyTag requires a signature on the requested annotated tag.
	VerifyTag VerifyMode = "Tag"
	// VerifyTagAndCommit requires both.
	VerifyTagAndCommit VerifyMode = "TagAndCommit"
)

// Verify sets which signatures are required and which keys are allowed.
type Verify struct {
	Mode VerifyMode
	// OpenPGPKeys are armored public keys.
	OpenPGPKeys [][]byte
	// SSHAllowedSigners are texts in the format of ssh-keygen's allowed signers file. They may also
	// contain plain public keys, one per line.
	SSHAllowedSigners [][]byte
}

// Limits limit the cost of a repository. Zero values mean the defaults.
type Limits struct {
	// PackBytes limits what is read from a remote. Default 256 MiB. The data stays in memory,
	// compressed.
	PackBytes int64
	// Objects limits the objects in a pack. Default 1,000,000.
	Objects int
	// ExpandedBytes limits the decompressed size of all objects. Default 2 GiB.
	ExpandedBytes int64
	// Files limits the files in the tree. A shared directory counts each time that it appears.
	// Default 200,000.
	Files int
	// FileBytes limits the size of a file that can be opened. Default 64 MiB.
	FileBytes int64
	// Duration limits the time for the fetch. Default 5 minutes. The remotes share it, so that one
	// that does not respond leaves time for the next. All submodules together have the same time
	// again.
	Duration time.Duration
	// CacheBytes limits the size of CacheDir. Default 1 GiB. The least recently used packs are
	// removed first.
	CacheBytes int64
	// Submodules limits the submodules of a repository. Default 64. They may be nested 8 levels
	// deep.
	Submodules int
}

func (l Limits) withDefaults() Limits {
	l.PackBytes = cmp.Or(l.PackBytes, 256<<20)
	l.ExpandedBytes = cmp.Or(l.ExpandedBytes, 2<<30)
	l.FileBytes = cmp.Or(l.FileBytes, 64<<20)
	l.CacheBytes = cmp.Or(l.CacheBytes, 1<<30)
	l.Objects = cmp.Or(l.Objects, 1_000_000)
	l.Files = cmp.Or(l.Files, 200_000)
	l.Duration = cmp.Or(l.Duration, 5*time.Minute)
	l.Submodules = cmp.Or(l.Submodules, 64)
	return l
}
