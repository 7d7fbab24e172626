package index

import "path"

// AdmittedKinds returns the kinds or resources whose new objects a policy checks or changes. They can include "*".
func (it *Item) AdmittedKinds() (names []string) {
	for _, at := range it.Facts().Admits {
		for _, name := range at.Strings(it.Raw) {
			names = append(names, path.Base(name)) // as in apps/v1/Deployment
		}
	}
	return names
}
