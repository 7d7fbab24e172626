name: VolSync
source: volsync.readthedocs.io, and the source of VolSync 0.16.0; backups were not tested with the program
# manifests/drill/needs.go gives empty volumes to the claims that a ReplicationDestination would fill.
controllers:
  - images: ["*/volsync*"]
    handles: [ReplicationSource.volsync.backube]
kinds:
  - match: [ReplicationSource.volsync.backube]
    backup:
      when: ${has(source.spec.restic)}
      latest: true
      exclusive: a restore takes a lock in the restic repository, and a new ReplicationSource writes to it at once
      reads: {destinations: volsync.backube/v1alpha1 ReplicationDestination, secrets: v1 Secret}
      protects: ${claim.metadata.namespace == source.metadata.namespace && claim.metadata.name == source.spec.sourcePVC}
      scratch: [volsync-*-cache, volsync-*-src]
      store: ${source.spec.restic.repository}
      # Restic puts the type of a repository before its address.
      address: >-
        ${secrets.filter(s, s.metadata.name == source.spec.restic.repository).map(s,
            s.?stringData.RESTIC_REPOSITORY.orValue(string(base64.decode(s.?data.RESTIC_REPOSITORY.orValue(''))))).filter(r,
          r.matches('^(s3|rest):')).map(r, r.split(':', 2)[1].trim())[?0].orValue('')}
      unready: >-
        ${source.spec.?paused.orValue(false) ? 'it is paused' :
          source.?status.latestMoverStatus.result.orValue('') == 'Failed' ? 'its mover failed; see status.latestMoverStatus.logs' : ''}
      backUp:
        # A synchronization that is running would take the name, although it started before the writers stopped.
        # Without a trigger, the next one would follow at once.
        - if: ${live.exists(s, s.?status.lastSyncStartTime.hasValue() && s.spec.?trigger.manual.orValue('') != name)}
          pause: {spec: {trigger: {manual: "${name + '-before'}"}}}
          until: ${live.exists(s, !s.?status.lastSyncStartTime.hasValue() || s.spec.?trigger.manual.orValue('') == name)}
          for: the running synchronization to end
          # VolSync tries again without end. It reports a failure when a Job has used up its retries.
          fails: &failed >-
            ${live.exists(s, s.?status.latestMoverStatus.result.orValue('') == 'Failed') ? 'its mover failed; see status.latestMoverStatus.logs' : ''}
        - pause: {spec: {trigger: {manual: "${name}"}}}
          until: ${live.exists(s, s.?status.lastManualSync.orValue('') == name)}
          for: the synchronization to end
          fails: *failed
      points: >-
        ${live.filter(s, s.?status.lastSyncTime.hasValue() && s.status.?latestMoverStatus.result.orValue('') == 'Successful').map(s, {
          'name': s.status.?lastManualSync.orValue('scheduled'),
          'time': string(timestamp(s.status.lastSyncTime) - duration(s.status.?lastSyncDuration.orValue('0s'))),
          'saved': s.status.latestMoverStatus.?logs.orValue('').contains('Directory is empty') ? 'empty' : 'files',
          'volumes': [s.metadata.namespace + '/' + s.spec.sourcePVC]})}
      restore:
        - each: ${volumes}
          create: ${item.claim}
        # An empty volume gets no snapshot. A restore would bring back an older one, with files that were deleted since.
        - if: ${point.saved != 'empty'}
          create:
            apiVersion: volsync.backube/v1alpha1
            kind: ReplicationDestination
            metadata: {name: "${name}", namespace: "${source.metadata.namespace}", labels: {refloat.dev/data: "${name}"}}
            spec:
              trigger: {manual: "${name}"}
              restic:
                repository: ${source.spec.restic.repository}
                destinationPVC: ${source.spec.sourcePVC}
                copyMethod: Direct
                cleanupCachePVC: true
                cacheCapacity: ${source.spec.restic.?cacheCapacity.orValue(null)}
                cacheStorageClassName: ${source.spec.restic.?cacheStorageClassName.orValue(null)}
                cacheAccessModes: ${source.spec.restic.?cacheAccessModes.orValue(null)}
                customCA: ${source.spec.restic.?customCA.orValue(null)}
                moverSecurityContext: ${source.spec.restic.?moverSecurityContext.orValue(null)}
                moverServiceAccount: ${source.spec.restic.?moverServiceAccount.orValue(null)}
                moverPodLabels: ${source.spec.restic.?moverPodLabels.orValue(null)}
                moverResources: ${source.spec.restic.?moverResources.orValue(null)}
                moverVolumes: ${source.spec.restic.?moverVolumes.orValue(null)}
          until: ${point.saved == 'empty' || destinations.exists(d, d.metadata.name == name && d.?status.lastManualSync.orValue('') == name)}
          for: ${'ReplicationDestination ' + name + ' to restore the volume'}
          fails: >-
            ${destinations.exists(d, d.metadata.name == name && d.?status.latestMoverStatus.result.orValue('') == 'Failed') ?
              'its mover failed; see status.latestMoverStatus.logs of ReplicationDestination ' + name : ''}
      # A restore from an empty repository succeeds, too.
      restored: >-
        ${point.saved == 'empty' ? volumes.map(v, v.id) :
          destinations.filter(d, d.metadata.name == name && d.status.?latestMoverStatus.result.orValue('') == 'Successful' &&
            !d.status.latestMoverStatus.?logs.orValue('').contains('No eligible snapshots')).map(d,
            d.metadata.namespace + '/' + d.spec.restic.destinationPVC)}
    drill:
      set: {spec: {paused: true}}
      allowCredentials: true
      rule: Backups
      why: its backups could be mistaken for those of the real cluster
  - match: ["*.volsync.backube"]
    except: [ReplicationDestination.volsync.backube]
    drill:
      omit: true
      rule: Backups
      why: it could write to the backup storage of the real cluster
---
object: {apiVersion: volsync.backube/v1alpha1, kind: ReplicationSource}
want:
  drill: is paused
---
object: {apiVersion: volsync.backube/v1alpha1, kind: Unlisted}
want:
  drill: is omitted
---
object: {apiVersion: volsync.backube/v1alpha1, kind: ReplicationDestination}
want:
  drill: is unchanged
---
object:
  apiVersion: volsync.backube/v1alpha1
  kind: ReplicationSource
  spec: {sourcePVC: data, restic: {repository: restic}}
want:
  backup: volumes, not in drills
---
object:
  apiVersion: volsync.backube/v1alpha1
  kind: ReplicationSource
  spec: {sourcePVC: data, rsyncTLS: {address: 192.0.2.1}}
want:
  backup: none
