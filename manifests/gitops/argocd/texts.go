package argocd

import "context"

// Texts fills in templates of another tool, which has other delimiters and passes its values
// through a function. All other functions and the limits are those of Argo CD. The limits apply to
// all texts together.
type Texts struct{ t *templater }

// NewTexts returns Texts with the delimiters left and right. Templates read the values through the
// function name.
func NewTexts(ctx context.Context, left, right, name string) *Texts {
	d := dialect{MissingKey: missingKeyError, Left: left, Right: right, Function: name}
	return &Texts{newTemplater(ctx, true, d, limits{}.withDefaults())}
}

// Fill fills the values into one text.
func (x *Texts) Fill(text string, values map[string]any) (string, error) {
	return x.t.text(text, values)
}
