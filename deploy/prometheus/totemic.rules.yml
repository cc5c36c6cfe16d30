# Alerts for the nodes of Totemic clusters. docs/metrics.md describes the metrics, docs/troubleshooting.md what to do.
groups:
  - name: totemic
    rules:
      - alert: TotemicNoQuorum
        expr: totemic_quorate == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no quorum"
          description: "Whatever needs quorum has stopped on this node. GET /cluster/quorum says why."

      - alert: TotemicNodeDown
        expr: up{job="totemic"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"

      - alert: TotemicNodeAbsent
        expr: max by (job, node) (totemic_node_member) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is on no ring"

      - alert: TotemicSplit
        expr: max by (job, node) (totemic_node_member) != min by (job, node) (totemic_node_member)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Nodes disagree whether node {{ $labels.node }} is on the ring: the cluster is split"

      - alert: TotemicRingUnstable
        expr: sum by (job, instance) (increase(totemic_ring_changes_total[10m])) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} had {{ $value | humanize }} new rings in ten minutes"
          description: "GET /cluster/history lists them with their cause."

      - alert: TotemicNodeSick
        expr: max by (job, node, symptom) (totemic_node_sick) == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} runs, but is sick: {{ $labels.symptom }}"
          description: "The other nodes go on without it. totemic status names the remedy."

      - alert: TotemicLinkFault
        expr: totemic_link_faults > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Links that fail keep nodes off the ring of {{ $labels.instance }}"
          description: "GET /cluster/links names them."

      - alert: TotemicLinkDown
        expr: totemic_link_up == 0 and ignoring (link) max without (link) (totemic_link_up) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to node {{ $labels.node }} is down"
          description: "Another link still works. Repair this one before that fails too."

      - alert: TotemicNodePauses
        expr: sum by (job, instance) (rate(totemic_paused_seconds_total[5m])) > 0.02
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} stands still for {{ $value | humanizePercentage }} of the time"
          description: "The label cause says whether garbage collection is the reason. Long pauses cost a node its ring."

      - alert: TotemicFramesRefused
        expr: sum by (job, instance, kind) (increase(totemic_dropped_frames_total{kind=~"tag|envelope-key|cluster|transmitter|sender"}[10m])) > 20
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses frames: {{ $labels.kind }}"
          description: "Another key, another cluster on the same port, or an attack."

      - alert: TotemicReplicaNotServing
        expr: totemic_replica_serving == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The replica of {{ $labels.group }} on {{ $labels.instance }} does not serve"
          description: "GET /ready gives the reason."

      - alert: TotemicNoLastWill
        expr: totemic_last_will == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A crash of {{ $labels.instance }} would be noticed only by timeouts"
          description: "The log of the node gives the reason. The last will needs bash."

      - alert: TotemicSlowMembers
        expr: totemic_slow_members_backlog_bytes > 4194304
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize1024 }}B wait for slow members of groups on {{ $labels.instance }}"
