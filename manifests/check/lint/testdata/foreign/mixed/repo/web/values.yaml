controller: {kind: DaemonSet}
