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
		if _, err := s.BootstrapSecretAt(ctx, s.scope(), i); err != nil {
			s.blind = true
			found = append(found, failure(err)...)
		}
	}
	return found
}

// signingKeyExists checks the key that signs the attestation.
func signingKeyExists(ctx context.Context, s *Subject) []Finding {
	_, err := s.SigningKey(ctx, s.scope())
	return failure(err)
}
