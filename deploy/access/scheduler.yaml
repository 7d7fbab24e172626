# The scheduler creates runs for schedules, failover policies and fallbacks, and cancels runs that have not
# started. It reads as the planner, and has no rights on clusters.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: refloat-scheduler}
rules:
  # Updated to cancel a queued run whose time has passed.
  - apiGroups: [refloat.dev]
    resources: [recoveryruns]
    verbs: [create, update]
  - apiGroups: [refloat.dev]
    resources: [recoveryschedules/status, failoverpolicies/status]
    verbs: [update]
  # What schedules remember about a cluster. The lock and the storeID are in the spec, which this does not reach.
  - apiGroups: [refloat.dev]
    resources: [clusterrecords/status]
    verbs: [update]
  # Calendars, by the names in schedules.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
