{{- /*
The proxy has a pod of its own. As a sidecar, a program that faces the network would have the account of the controller.
*/}}
{{- $ui := .Values.ui }}
{{- $sso := $ui.sso }}
{{- $namespace := .Release.Namespace }}
{{- $controller := dict "app.kubernetes.io/name" "refloat" "app.kubernetes.io/component" "controller" }}
{{- $proxy := dict "app.kubernetes.io/name" "refloat" "app.kubernetes.io/component" "sso" }}
{{- $url := urlParse $ui.url }}
{{- if and $ui.ingress.enabled (not $sso.issuer) }}
{{- fail "ui.ingress exposes the page only behind single sign-on. Set ui.sso.issuer" }}
{{- end }}
{{- if $sso.issuer }}
{{- if not $ui.enabled }}
{{- fail "ui.sso needs the page. Set ui.enabled to true" }}
{{- end }}
{{- if not (and $sso.clientID $sso.secret) }}
{{- fail "ui.sso needs a client of your identity provider. Set ui.sso.clientID and ui.sso.secret" }}
{{- end }}
{{- if or (ne $url.scheme "https") (not $url.hostname) (trimSuffix "/" $url.path) }}
{{- fail "ui.sso needs the address of the page. Set ui.url to https://HOST, without a path" }}
{{- end }}
{{- end }}

{{- if $ui.enabled }}
apiVersion: v1
kind: Service
metadata: {name: refloat-ui, namespace: {{ quote $namespace }}}
spec:
  selector: {{ toJson $controller }}
  ports:
    - {name: https, port: 443, targetPort: ui, appProtocol: https}
{{- if and .Values.networkPolicy.enabled (or $sso.issuer $ui.from) }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: refloat-ui, namespace: {{ quote $namespace }}}
spec:
  podSelector:
    matchLabels: {{ toJson $controller }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {protocol: TCP, port: ui}
      {{- if $sso.issuer }}
      from:
        - podSelector:
            matchLabels: {{ toJson $proxy }}
      {{- else }}
      from: {{ toJson $ui.from }}
      {{- end }}
{{- end }}
{{- end }}

{{- if $sso.issuer }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: refloat-sso
  namespace: {{ quote $namespace }}
  labels: {{ toJson $proxy }}
spec:
  selector:
    matchLabels: {{ toJson $proxy }}
  template:
    metadata:
      labels: {{ toJson $proxy }}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        {{- if not (or .Values.openshift (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
        runAsUser: 65532
        {{- end }}
      {{- range $field, $value := pick .Values "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" }}
      {{- if $value }}
      {{ $field }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      containers:
        - name: oauth2-proxy
          image: {{ quote $sso.image }}
          args:
            - --http-address=:4180
            - --provider=oidc
            - {{ printf "--oidc-issuer-url=%s" $sso.issuer | quote }}
            - {{ printf "--client-id=%s" $sso.clientID | quote }}
            - {{ printf "--redirect-url=https://%s/oauth2/callback" $url.host | quote }}
            - --code-challenge-method=S256
            - --insecure-oidc-skip-nonce=false
            - --skip-provider-button
            # The default, force, asks the provider to show its consent form at every sign-in.
            - --approval-prompt=auto
            # The management cluster decides what each user may see and do.
            - --email-domain=*
            - --cookie-name=__Host-refloat-sso
            - --cookie-samesite=lax
            # Otherwise, each tab that waits for the sign-in makes that of the one before it fail.
            - --cookie-csrf-per-request
            - --cookie-csrf-per-request-limit=8
            # ID tokens can expire after five minutes.
            - --cookie-refresh=2m
            # The ID token replaces the header of the browser. The page reads no other header about the user.
            - --pass-authorization-header
            - --pass-basic-auth=false
            - --pass-user-headers=false
            - --silence-ping-logging
            - --upstream=https://refloat-ui.{{ $namespace }}.svc
            {{- if not $ui.certSecret }}
            - --ssl-upstream-insecure-skip-verify
            {{- end }}
            {{- range $sso.args }}
            - {{ quote . }}
            {{- end }}
          env:
            - name: OAUTH2_PROXY_CLIENT_SECRET
              valueFrom:
                secretKeyRef: {name: {{ quote $sso.secret }}, key: client-secret}
            - name: OAUTH2_PROXY_COOKIE_SECRET
              valueFrom:
                secretKeyRef: {name: {{ quote $sso.secret }}, key: cookie-secret}
            {{- if $ui.certSecret }}
            # In addition to the public CAs, which are in one file.
            - {name: SSL_CERT_DIR, value: /etc/refloat/ca}
            {{- end }}
          ports:
            - {name: http, containerPort: 4180}
          readinessProbe:
            httpGet: {path: /ready, port: http}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 128Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      {{- with $ui.certSecret }}
          volumeMounts:
            - {name: ca, mountPath: /etc/refloat/ca}
      volumes:
        - name: ca
          secret:
            secretName: {{ quote . }}
            items: [{key: ca.crt, path: ca.crt}]
      {{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: refloat-sso, namespace: {{ quote $namespace }}}
spec:
  selector: {{ toJson $proxy }}
  ports:
    - {name: http, port: 80, targetPort: http}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: refloat-sso, namespace: {{ quote $namespace }}}
spec:
  podSelector:
    matchLabels: {{ toJson $proxy }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - {protocol: TCP, port: http}
      {{- with $ui.from }}
      from: {{ toJson . }}
      {{- end }}
  # The address of the identity provider is not known in advance, as those of repositories are not for the controller.
  egress: {{ (include "refloat.part" (list . "network") | fromYaml).spec.egress | toJson }}
{{- end }}
{{- end }}

{{- if $ui.ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: refloat-ui
  namespace: {{ quote $namespace }}
  {{- with $ui.ingress.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- with $ui.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote $url.hostname }}]
      {{- with $ui.ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ quote $url.hostname }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: refloat-sso, port: {name: http}}
{{- end }}
