package check

import "context"

// credentialsExist checks the Secrets of the repository and of the mirrors. A run learns the same when it renders, and needs
// none of them for a recovery point.
func credentialsExist(ctx context.Context, s *Subject) []Finding {
	credentials, sourceErr := s.Source(ctx, s.scope(), s.scope().Spec.Source)
	_, mirrorsErr := s.Mirrors(ctx, s.scope())
	if sourceErr == nil {
		s.credentials = &credentials
	}
	s.blind = sourceErr != nil || mirrorsErr != nil
	return append(failure(sourceErr), failure(mirrorsErr)...)
}

// bootstrapSecretsExist checks each Secret that Git cannot hold.
func bootstrapSecretsExist(ctx context.Context, s *Subject) (found []Finding) {
	for i := range s.scope().Spec.BootstrapSecrets {
		secret, err := s.BootstrapSecretAt(ctx, s.scope(), i)
		if err != nil {
			s.blind = true
			found = append(found, failure(err)...)
		} else if secret.Secret.UID == "" { // a point keeps no UID
			s.Warnings = append(s.Warnings, "Secret "+secret.Secret.Name+" does not exist, so the run uses its copy in the recovery point")
		}
	}
	return found
}

// signingKeyExists checks the key that signs the attestation.
func signingKeyExists(ctx context.Context, s *Subject) []Finding {
	_, err := s.SigningKey(ctx, s.scope())
	return failure(err)
}
