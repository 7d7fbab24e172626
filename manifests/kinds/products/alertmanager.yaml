name: Alertmanager
source: github.com/prometheus/alertmanager; the keys are those of its chart and of the Prometheus Operator
drillSteps:
  - match: [ConfigMap, Secret]
    rule: Alerts
    why: alerts of the drill would reach the on-call team
    change: has an Alertmanager configuration that sends nothing
    steps:
      - remove:
          - data.alertmanager.yaml
          - data.alertmanager.yaml.gz
          - stringData.alertmanager.yaml
          - stringData.alertmanager.yaml.gz
          - binaryData.alertmanager.yaml
          - binaryData.alertmanager.yaml.gz
        then:
          - when: object.kind == 'ConfigMap'
            set:
              data:
                alertmanager.yaml: &silent |
                  route:
                    receiver: "null"
                  receivers:
                  - name: "null"
          # The same text in base64.
          - when: object.kind == 'Secret'
            set: {data: {alertmanager.yaml: &encoded cm91dGU6CiAgcmVjZWl2ZXI6ICJudWxsIgpyZWNlaXZlcnM6Ci0gbmFtZTogIm51bGwiCg==}}
      - remove: [data.alertmanager.yml, stringData.alertmanager.yml, binaryData.alertmanager.yml]
        then:
          - when: object.kind == 'ConfigMap'
            set: {data: {alertmanager.yml: *silent}}
          - when: object.kind == 'Secret'
            set: {data: {alertmanager.yml: *encoded}}
  # A drill cannot replace the configuration in a Secret that an operator creates.
  - match: [SealedSecret.bitnami.com, ExternalSecret.external-secrets.io]
    when: >-
      ['alertmanager.yaml', 'alertmanager.yml', 'alertmanager.yaml.gz'].exists(file,
        file in spec.?encryptedData.orValue({}) ||
        file in spec.?target.?template.?data.orValue({}) ||
        spec.?data.orValue([]).exists(entry, entry.?secretKey.orValue('') == file))
    omit: true
    rule: Alerts
    why: alerts of the drill would reach the on-call team
---
object: {apiVersion: v1, kind: ConfigMap, data: {alertmanager.yml: "route: {receiver: pager}", other: text}}
want:
  drill: has an Alertmanager configuration that sends nothing
  drilled: 'data: {alertmanager.yml: "route:\n  receiver: \"null\"\nreceivers:\n- name: \"null\"\n", other: text}'
---
object: {apiVersion: v1, kind: Secret, stringData: {alertmanager.yaml.gz: pager}}
want:
  drilled: '{stringData: {}, data: {alertmanager.yaml: cm91dGU6CiAgcmVjZWl2ZXI6ICJudWxsIgpyZWNlaXZlcnM6Ci0gbmFtZTogIm51bGwiCg==}}'
---
object: {apiVersion: external-secrets.io/v1, kind: ExternalSecret, spec: {data: [{secretKey: alertmanager.yml}]}}
want:
  drill: is omitted
---
object: {apiVersion: external-secrets.io/v1, kind: ExternalSecret, spec: {target: {template: {data: {alertmanager.yaml: pager}}}}}
want:
  drill: is omitted
---
object: {apiVersion: external-secrets.io/v1, kind: ExternalSecret, spec: {data: null, target: null}}
want:
  drill: is unchanged
