name: Velero
ran: 1.18.3
source: github.com/vmware-tanzu/velero 1.18.3
# manifests/apply/restore.go waits for the backup that a Restore in the repository uses.
restoreLabels: [velero.io/restore-name]
controllers:
  - images: [velero, velero-plugin-*]
    names: [velero]
    handles: ["*.velero.io"]
    drill: Stop
    why: it would change and delete backups of the real cluster
kinds:
  - match: [BackupStorageLocation.velero.io]
    backupServers: [spec.config.s3Url]
  # Velero copies files only from a running pod, and only into a pod that it creates itself. So an idle pod holds
  # each claim while its writers are stopped, and a restore turns every pod into such a one.
  - match: [Schedule.velero.io]
    backup:
      reads:
        locations: velero.io/v1 BackupStorageLocation
        backups: velero.io/v1 Backup
        copies: velero.io/v1 PodVolumeBackup
        repositories: velero.io/v1 BackupRepository
        restores: velero.io/v1 Restore
        fills: velero.io/v1 PodVolumeRestore
        deployments: apps/v1 Deployment
        agents: apps/v1 DaemonSet
        servers: v1 Pod
      # A claim of a fixed volume is left out, because a restore would write old files over those that have survived.
      protects: >-
        ${cel.bind(included, source.spec.?template.includedNamespaces.orValue([]),
          (size(included) == 0 || included.exists(p, glob(p, claim.metadata.namespace))) &&
          !source.spec.?template.excludedNamespaces.orValue([]).exists(p, glob(p, claim.metadata.namespace)) &&
          claim.metadata.?labels[?'velero.io/exclude-from-backup'].orValue('') != 'true' &&
          claim.spec.?volumeMode.orValue('') != 'Block' && claim.spec.?storageClassName.orValue('default') != '' &&
          (has(claim.metadata.uid) ? claim.metadata.?annotations[?'pv.kubernetes.io/bound-by-controller'].hasValue() : !has(claim.spec.volumeName)))}
      store: >-
        ${locations.filter(l, l.metadata.name == source.spec.?template.storageLocation.orValue(
            l.spec.?default.orValue(false) ? l.metadata.name : 'default')).map(l,
          l.spec.?objectStorage.bucket.orValue('') + '/' + l.spec.?objectStorage.prefix.orValue('')).join(' ')}
      address: >-
        ${locations.filter(l, l.metadata.name == source.spec.?template.storageLocation.orValue(
            l.spec.?default.orValue(false) ? l.metadata.name : 'default')).map(l, l.spec.?config.s3Url.orValue(''))[?0].orValue('')}
      unready: >-
        ${cel.bind(used, locations.filter(l, l.metadata.name == source.spec.?template.storageLocation.orValue(
            l.spec.?default.orValue(false) ? l.metadata.name : 'default')),
          size(used) == 0 ? 'its storage location does not exist' :
          used[0].?status.phase.orValue('') != 'Available' ?
            'storage location ' + used[0].metadata.name + ' is not available: ' + used[0].?status.message.orValue('it was not checked yet') :
          !deployments.exists(d, d.metadata.name == 'velero' && d.?status.availableReplicas.orValue(0) > 0) ? 'Deployment velero is not available' :
          !agents.exists(a, a.metadata.name == 'node-agent' && a.?status.numberReady.orValue(0) > 0) ? 'DaemonSet node-agent is not ready' : '')}
      backUp:
        # After an error of the bucket, such an object fails all backups for five minutes. Velero creates it again.
        - each: ${repositories.filter(r, r.?status.phase.orValue('') == 'NotReady')}
          delete: ${item}
        - each: ${volumes.filter(v, volumes.filter(w, w.group == v.group)[0].id == v.id)}
          create:
            apiVersion: v1
            kind: Pod
            metadata:
              # A restore creates the pod again. Two backups can be restored at the same time, so the names differ.
              name: ${name + '-' + item.group}
              namespace: ${item.claim.metadata.namespace}
              labels: {refloat.dev/data: "${name}"}
            spec:
              automountServiceAccountToken: false
              terminationGracePeriodSeconds: 1
              # The restore has to read the volume with the rights of its writer.
              securityContext: ${item.pod.?securityContext.orValue({})}
              imagePullSecrets: ${item.pod.?imagePullSecrets.orValue([])}
              tolerations: ${item.pod.?tolerations.orValue([])}
              nodeSelector: ${item.pod.?nodeSelector.orValue({})}
              affinity: {nodeAffinity: "${item.pod.?affinity.nodeAffinity.orValue(null)}"}
              volumes: >-
                ${volumes.filter(v, v.group == item.group).map(v, {'name': v.claim.metadata.uid, 'persistentVolumeClaim': {'claimName': v.claim.metadata.name}})}
              containers:
                - name: idle
                  image: ${deployments.filter(d, d.metadata.name == 'velero')[0].spec.template.spec.containers[0].image}
                  command: [/velero-helper, pause]
                  resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: 100m, memory: 128Mi}}
                  volumeMounts: >-
                    ${volumes.filter(v, v.group == item.group).map(v, {'name': v.claim.metadata.uid, 'mountPath': '/' + v.claim.metadata.uid})}
                  securityContext: ${item.reader}
          until: ${volumes.all(v, pods.exists(p, p.metadata.name == name + '-' + v.group && p.?status.phase.orValue('') == 'Running'))}
          for: >-
            ${'the pods that hold the volumes to run: ' + pods.filter(p, p.?status.phase.orValue('') == 'Pending').map(p,
              p.metadata.namespace + '/' + p.metadata.name).join(', ')}
          within: 5m
        - create:
            apiVersion: velero.io/v1
            kind: Backup
            metadata:
              name: ${name}
              namespace: ${source.metadata.namespace}
              # The label of the Schedule would make a Restore by schedule choose this backup, which has only volumes.
              annotations: {refloat.dev/schedule: "${source.metadata.name}"}
            spec:
              includedNamespaces: ${namespaces}
              includedResources: [pods, persistentvolumeclaims, persistentvolumes]
              labelSelector: {matchLabels: {refloat.dev/data: "${name}"}}
              defaultVolumesToFsBackup: true
              snapshotVolumes: false
              storageLocation: ${source.spec.?template.storageLocation.orValue(null)}
              uploaderConfig: ${source.spec.?template.uploaderConfig.orValue(null)}
              ttl: "${duration(source.spec.?template.ttl.orValue('0s')) > duration(keep) ? source.spec.template.ttl : keep}"
          until: ${backups.exists(b, b.metadata.name == name && b.?status.phase.orValue('') == 'Completed')}
          for: ${'Backup ' + name + ' to complete'}
          fails: >-
            ${backups.filter(b, b.metadata.name == name && b.?status.phase.orValue('').contains('Failed')).map(b,
              (['Backup ' + name + ' is ' + b.status.phase] + b.status.?validationErrors.orValue([]) + [?b.status.?failureReason] +
                copies.filter(c, c.spec.tags.backup == name && c.?status.phase.orValue('') == 'Failed').map(c, c.status.?message.orValue(''))).join(': ')).join('')}
      points: >-
        ${backups.filter(b, b.?status.phase.orValue('') == 'Completed' && source.metadata.name in
            [b.metadata.?labels[?'velero.io/schedule-name'].orValue(''), b.metadata.?annotations[?'refloat.dev/schedule'].orValue('')]).map(b, {
          'name': b.metadata.name, 'time': b.status.startTimestamp, ?'expires': b.status.?expiration,
          'volumes': copies.filter(c, c.spec.tags.backup == b.metadata.name && c.?status.phase.orValue('') == 'Completed' &&
            c.metadata.?annotations[?'velero.io/pvc-name'].hasValue()).map(c, c.spec.pod.namespace + '/' + c.metadata.annotations['velero.io/pvc-name'])})}
      open:
        - until: >-
            ${locations.exists(l, l.?status.phase.orValue('') == 'Available' && l.metadata.name == source.spec.?template.storageLocation.orValue(
                l.spec.?default.orValue(false) ? l.metadata.name : 'default')) &&
              deployments.exists(d, d.metadata.name == 'velero' && d.?status.availableReplicas.orValue(0) > 0)}
          for: >-
            ${(['Velero and its storage location'] + locations.filter(l, l.?status.message.hasValue()).map(l, l.status.message)).join(': ')}
          within: 10m
        # Velero reads the bucket when it starts and then once a minute, and skips a location that has no status yet.
        - if: ${size(restores) == 0 && locations.exists(l, l.?status.phase.orValue('') == 'Available' && !has(l.status.lastSyncedTime))}
          each: ${servers.filter(p, p.spec.containers[0].name == 'velero' && p.metadata.?ownerReferences[?0].kind.orValue('') == 'ReplicaSet')}
          delete: ${item}
          until: >-
            ${locations.exists(l, l.?status.lastSyncedTime.hasValue() && l.metadata.name == source.spec.?template.storageLocation.orValue(
                l.spec.?default.orValue(false) ? l.metadata.name : 'default'))}
          for: Velero to read its bucket
          within: 10m
      restore:
        - until: ${agents.exists(a, a.metadata.name == 'node-agent' && a.?status.numberReady.orValue(0) > 0)}
          for: the node agent of Velero
          within: 10m
        # The claims are those of the repository. One from the backup could have an old class, or name the real disk.
        - each: ${volumes}
          create: ${item.claim}
        # A scheduled backup has the real pods. They must not run, nor need other objects, nor belong to a Service.
        # Those with data to restore become idle. A rule cannot skip the others, so they share one name and never start.
        - create:
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: "${name}", namespace: "${source.metadata.namespace}", labels: {refloat.dev/data: "${name}"}}
            data:
              rules: >-
                ${cel.bind(parts, copies.filter(c, c.spec.tags.backup == point.name && c.?status.snapshotID.hasValue()).map(c, {
                    'pod': c.spec.pod, 'volume': c.spec.volume,
                    'claim': c.spec.pod.namespace + '/' + c.metadata.?annotations[?'velero.io/pvc-name'].orValue('')}),
                  cel.bind(wanted, parts.filter(p, volumes.exists(v, v.id == p.claim)),
                  cel.bind(filling, wanted.filter(p, wanted.filter(q, q.pod == p.pod)[0] == p).map(p, {'pod': p.pod, 'claim': p.claim, 'conditions': {
                    'groupResource': 'pods', 'namespaces': [p.pod.namespace], 'resourceNameRegex': '^' + p.pod.name.replace('.', '[.]') + '$'}}),
                  json({'version': 'v1', 'resourceModifierRules': [
                    {'conditions': {'groupResource': 'pods'}, 'mergePatches': [
                      {'patchData': json({'metadata': {'labels': null, 'annotations': null, 'finalizers': null}})},
                      {'patchData': json({'metadata': {'name': name, 'labels': {'refloat.dev/data': name}}, 'spec': {
                        'serviceAccountName': null, 'serviceAccount': null, 'automountServiceAccountToken': false,
                        'priorityClassName': null, 'preemptionPolicy': null, 'readinessGates': null, 'resourceClaims': null,
                        'terminationGracePeriodSeconds': 1, 'schedulingGates': [{'name': 'refloat.dev/no-data'}],
                        'affinity': {'podAffinity': null, 'podAntiAffinity': null},
                        'topologySpreadConstraints': ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'].map(key, {
                          'topologyKey': key, 'maxSkew': 1, 'whenUnsatisfiable': 'ScheduleAnyway',
                          'labelSelector': {'matchLabels': {'refloat.dev/data': name}}})}})}]}] +
                    filling.map(f, {'conditions': f.conditions, 'mergePatches': [{'patchData': json({
                      'metadata': {'name': f.pod.name},
                      'spec': {'schedulingGates': null, 'containers': [], 'volumes': parts.filter(p, p.pod == f.pod).map(p, p in wanted ?
                        dyn({'name': p.volume, 'persistentVolumeClaim': {'claimName': p.claim.split('/')[1]}}) : {'name': p.volume, 'emptyDir': {}})}})}]}) +
                    filling.map(f, {'conditions': f.conditions, 'patches': [
                      {'operation': 'move', 'from': '/spec/initContainers/0', 'path': '/spec/containers/0'},
                      {'operation': 'add', 'path': '/spec/containers/0/securityContext', 'value': json(volumes.filter(v, v.id == f.claim)[0].reader)},
                      {'operation': 'replace', 'path': '/spec/initContainers', 'value': '[]'},
                      {'operation': 'copy', 'from': '/spec/containers/0', 'path': '/spec/initContainers/0'},
                      {'operation': 'replace', 'path': '/spec/containers/0/name', 'value': 'idle'},
                      {'operation': 'add', 'path': '/spec/containers/0/command', 'value': '["/velero-helper"]'},
                      {'operation': 'add', 'path': '/spec/containers/0/args', 'value': '["pause"]'}]})}))))}
        # Velero uploads its log also to a read-only location. If the credentials forbid that, it counts one error and
        # never ends the phase FinalizingPartiallyFailed. The volumes are complete by then, and each is checked.
        - create:
            apiVersion: velero.io/v1
            kind: Restore
            metadata: {name: "${name}", namespace: "${source.metadata.namespace}"}
            spec:
              backupName: ${point.name}
              includedNamespaces: ${namespaces}
              includedResources: [pods]
              resourceModifier: {kind: configmap, name: "${name}"}
          until: ${restores.exists(r, r.metadata.name == name && r.?status.phase.orValue('').matches('^(Finalizing|Completed|Partially)'))}
          for: ${'Restore ' + name + ' to complete'}
          fails: >-
            ${restores.filter(r, r.metadata.name == name && r.?status.phase.orValue('').contains('Failed') && !(r.status.phase.contains('Partially') &&
                r.status.?errors.orValue(0) == 1 && locations.all(l, l.spec.?accessMode.orValue('') == 'ReadOnly'))).map(r,
              (['Restore ' + name + ' is ' + r.status.phase] + r.status.?validationErrors.orValue([]) + [?r.status.?failureReason] +
                fills.filter(f, f.?status.phase.orValue('') == 'Failed').map(f, f.status.?message.orValue(''))).join(': ')).join('')}
      # An empty volume has no snapshot, and gets no PodVolumeRestore.
      restored: >-
        ${claims.filter(c, fills.exists(f, f.?status.phase.orValue('') == 'Completed' &&
            f.metadata.?labels[?'velero.io/restore-name'].orValue('') == name && f.metadata.?labels[?'velero.io/pvc-uid'].orValue('') == c.metadata.uid) ||
          copies.exists(b, b.spec.tags.backup == point.name && b.?status.phase.orValue('') == 'Completed' && !has(b.status.snapshotID) &&
            b.spec.pod.namespace == c.metadata.namespace && b.metadata.?annotations[?'velero.io/pvc-name'].orValue('') == c.metadata.name)
        ).map(c, c.metadata.namespace + '/' + c.metadata.name)}
    drill:
      set: {spec: {paused: true}}
      allowCredentials: true
      rule: Backups
      why: its backups could be mistaken for those of the real cluster
  - match: [Backup.velero.io]
    drill:
      omit: true
      rule: Backups
      why: it could be mistaken for a backup of the real cluster
  - match: [DeleteBackupRequest.velero.io]
    drill:
      omit: true
      rule: Backups
      why: it would delete a backup
  - match: [BackupStorageLocation.velero.io]
    health:
      # Velero's CRDs have no status subresource, so nothing else shows that a status is to come.
      withoutStatus: Velero has not checked the location yet
      rules:
        - when: status.?phase.orValue('') != 'Available'
          status: Progressing
          message: the location is not available
          details: [status.message]
    drill:
      set: {spec: {accessMode: ReadOnly}}
      allowCredentials: true
      change: is read-only
      rule: Backups
      why: it would change backups of the real cluster
  - match: ["*.velero.io"]
    except: [Restore.velero.io, VolumeSnapshotLocation.velero.io]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real cluster
  # A restore must be complete, because objects that are applied later can write to the data.
  - match: [Restore.velero.io]
    restore: {namespaces: spec.includedNamespaces, except: spec.excludedNamespaces, mapping: spec.namespaceMapping}
    health:
      withoutStatus: Velero has not started the restore yet
      rules:
        - when: status.?phase.orValue('') in
            ['Failed', 'PartiallyFailed', 'FinalizingPartiallyFailed', 'WaitingForPluginOperationsPartiallyFailed', 'FailedValidation']
          status: Failed
          message: the restore is {status.phase}
          details: [status.failureReason, status.validationErrors]
        - when: status.?phase.orValue('') != 'Completed'
          status: Progressing
          message: the restore is "{status.phase}", not Completed
  # Velero restores the records of backups from the storage, also in a new cluster. The others are logs of past
  # operations.
  - match:
      - Backup.velero.io
      - PodVolumeBackup.velero.io
      - DataUpload.velero.io
      - BackupRepository.velero.io
      - Restore.velero.io
      - PodVolumeRestore.velero.io
      - DataDownload.velero.io
      - DeleteBackupRequest.velero.io
      - DownloadRequest.velero.io
      - ServerStatusRequest.velero.io
    record: a record of Velero
  # Velero creates it with the same password in every cluster. Another password belongs in the repository.
  - match: [Secret]
    derived:
      - when: name == 'velero-repo-credentials'
        unlessEdited: true
        why: the default password of Velero's repositories
  # Velero 1.18.3 gives these Jobs no owner, and keeps the last three.
  - match: [Job.batch]
    derived:
      - {when: "'velero.io/repo-name' in labels", unlessEdited: true, why: Velero maintains a backup repository with it}
---
image: velero/velero
want:
  drill: has 0 replicas
---
object: {apiVersion: velero.io/v1, kind: Schedule}
want:
  drill: is paused
---
object:
  apiVersion: velero.io/v1
  kind: BackupStorageLocation
  status: {phase: Available}
want:
  health: Healthy
  drill: is read-only
---
object: {apiVersion: velero.io/v1, kind: Restore}
want:
  health: 'Progressing: Velero has not started the restore yet'
  restore: a b c tmp-1
---
object:
  apiVersion: velero.io/v1
  kind: Restore
  spec: {includedNamespaces: [a, "tmp-*"], namespaceMapping: {a: b}}
want:
  restore: b tmp-1
---
object: {apiVersion: velero.io/v1, kind: Restore, spec: {excludedNamespaces: ["tmp-?", a], namespaceMapping: {a: b, b: c}}}
want:
  restore: c
---
object: {apiVersion: velero.io/v1, kind: BackupStorageLocation}
want:
  health: 'Progressing: Velero has not checked the location yet'
---
object:
  apiVersion: velero.io/v1
  kind: BackupStorageLocation
  status: {phase: Unavailable, message: no such bucket}
want:
  health: 'Progressing: the location is not available: no such bucket'
---
object:
  apiVersion: velero.io/v1
  kind: Restore
  status: {phase: FailedValidation, validationErrors: [backup not found]}
want:
  health: 'Failed: the restore is FailedValidation: backup not found'
---
object: {apiVersion: velero.io/v2alpha1, kind: DataUpload}
want:
  drill: is omitted
---
object: {apiVersion: velero.io/v1, kind: Schedule, spec: {schedule: 0 2 * * *}}
want:
  backup: volumes
---
object: {apiVersion: v1, kind: Secret, metadata: {name: velero-repo-credentials}}
want:
  derived: the default password of Velero's repositories
---
object: {apiVersion: v1, kind: Secret, metadata: {name: cloud-credentials}}
want:
  derived: ""
---
object: {apiVersion: batch/v1, kind: Job, metadata: {labels: {velero.io/repo-name: shop-default-kopia}}}
want:
  derived: Velero maintains a backup repository with it
