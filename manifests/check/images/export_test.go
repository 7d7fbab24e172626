package images

import "time"

// SetTimeout replaces the limit of the requests for one image.
func (r *Registries) SetTimeout(limit time.Duration) { r.timeout = limit }
