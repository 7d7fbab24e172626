# The image. Run make image, which sets the variable.
defaultLdflags: ["{{ .Env.RELEASE_LDFLAGS }}"]
