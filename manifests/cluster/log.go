package cluster

import (
	"context"
	"io"
	"strconv"
)

// LogOptions select the end of a container's log.
type LogOptions struct {
	Container string
	// Previous selects the log before the last restart.
	Previous bool
	// Lines and Bytes are limits. If the lines have more bytes, their end is missing.
	Lines, Bytes int
}

// Log reads the log of a container. It can contain secrets.
func (c *Client) Log(ctx context.Context, namespace, pod string, o LogOptions) ([]byte, error) {
	stream, err := c.writer.Get().AbsPath("/api/v1").Namespace(namespace).Resource("pods").Name(pod).SubResource("log").
		Param("container", o.Container).Param("previous", strconv.FormatBool(o.Previous)).Param("tailLines", strconv.Itoa(o.Lines)).
		MaxRetries(0).Stream(ctx)
	if err != nil {
		return nil, err
	}
	defer stream.Close()
	return io.ReadAll(io.LimitReader(stream, int64(o.Bytes)))
}
