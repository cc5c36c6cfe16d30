# Alerts for the nodes of Totemic clusters. docs/reference/metrics.md describes the metrics, docs/operate/troubleshooting.md what to do.
groups:
  - name: totemic
    rules:
      # One job may read many clusters, as in Kubernetes. They differ in their names or their namespaces.
      - record: cluster:totemic_node_member
        expr: >-
          totemic_node_member * on (job, instance) group_left (cluster) totemic_node_info
          or on (job, instance) totemic_node_member

      - record: cluster:totemic_node_sick
        expr: >-
          totemic_node_sick * on (job, instance) group_left (cluster) totemic_node_info
          or on (job, instance) totemic_node_sick

      - alert: TotemicNoQuorum
        expr: totemic_quorate == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no quorum"
          description: "Whatever needs quorum has stopped on this node. GET /cluster/quorum says why."

      - alert: TotemicNodeDown
        # A node by its job, by the label of the manifest's pods, or because it has answered as one.
        expr: >-
          up{job="totemic"} == 0
          or up{app_kubernetes_io_name="totemic"} == 0
          or (up == 0 and on (job, instance) count_over_time(totemic_quorate[1d]))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"

      - alert: TotemicNodeAbsent
        expr: max by (job, namespace, cluster, node) (cluster:totemic_node_member) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is on no ring"

      - alert: TotemicSplit
        expr: >-
          max by (job, namespace, cluster, node) (cluster:totemic_node_member)
          != min by (job, namespace, cluster, node) (cluster:totemic_node_member)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Nodes disagree whether node {{ $labels.node }} is on the ring: the cluster is split"

      - alert: TotemicRingUnstable
        # Repeated failures, or more rings than two rolling restarts make. Nodes that leave or join are no failure.
        expr: >-
          sum by (job, instance) (increase(totemic_ring_changes_total{
            cause!~"start|join|leave|merge-detect|foreign-message|edition|nodelist"}[10m])) >= 2
          or sum by (job, instance) (increase(totemic_ring_changes_total[10m]))
            > 4 * count by (job, instance) (totemic_node_member)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has had new rings again and again in the last ten minutes"
          description: "GET /cluster/history lists them with their cause."

      - alert: TotemicNodeSick
        expr: max by (job, namespace, cluster, node, symptom) (cluster:totemic_node_sick) == 1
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

      - alert: TotemicStateBudgetNearlyFull
        expr: totemic_state_budget_used_bytes / totemic_state_budget_limit_bytes >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Replicated state on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of the budget"
          description: "At the limit, maps refuse to grow. Remove entries, or give the smallest node a larger heap."

      - alert: TotemicStateNearlyFull
        expr: totemic_state_used_bytes / totemic_state_limit_bytes >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its limit"
          description: "At the limit, it refuses to grow. Remove entries, or raise the limit."

      - alert: TotemicStateFull
        expr: increase(totemic_state_refusals_total[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.group }} on {{ $labels.instance }} refuses calls with FULL"
          description: "totemic status says whether its own limit or the budget is reached."

      - alert: TotemicClientBudgetNearlyFull
        expr: totemic_client_budget_used_bytes / totemic_client_budget_limit_bytes >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Clients of {{ $labels.instance }} use {{ $value | humanizePercentage }} of their budget"
          description: "Look for a program or HTTP client that does not read, or raise totemic.clients.budget."

      - alert: TotemicClientsRefused
        expr: increase(totemic_client_budget_refusals_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses clients, or makes them wait"
          description: "The log of the node says what the budget for clients had no room for."

      - alert: TotemicCallsFail
        expr: >
          sum without (call, outcome) (rate(totemic_client_calls_total{outcome=~"unavailable|unknown|full"}[2m]))
          / sum without (call, outcome) (rate(totemic_client_calls_total[2m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.instance }} fail"
          description: "totemic status says whether quorum, a state or room is missing."

      - alert: TotemicCallsSlow
        expr: >
          histogram_quantile(0.99,
          sum without (call) (rate(totemic_client_call_seconds_bucket{call=~"get|write|publish|put-job"}[2m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "One call to {{ $labels.instance }} in a hundred takes more than a second"
          description: "Look at the syncs and the pauses of all nodes."

      - alert: TotemicSyncsSlow
        expr: histogram_quantile(0.99, rate(totemic_state_sync_seconds_bucket[2m])) > 0.3
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is slow to sync, and durable writes may wait for it"

      - alert: TotemicTokenRefused
        expr: increase(totemic_client_requests_refused_total{status="401"}[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A client keeps coming to {{ $labels.instance }} with a token that is not admitted"
          description: "The log of the node has its address."

      - alert: TotemicHandshakesFail
        expr: increase(totemic_tls_handshakes_total{outcome=~"failed|overdue"}[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Handshakes of TLS with {{ $labels.instance }} keep ending as {{ $labels.outcome }}"
          description: "The log of the node has the addresses and the reasons."

      # Each node reports the same figures of a queue. These alerts leave out the instance, so that each fires once.
      - alert: TotemicDeadJobs
        expr: max by (job, namespace, group) (totemic_queue_jobs{state="dead"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} has {{ $value }} dead jobs"
          description: "totemic data jobs QUEUE --dead shows their errors. Retry or cancel them."

      - alert: TotemicQueueWithoutConsumer
        expr: max by (job, namespace, group) (totemic_queue_unattended_jobs) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} has {{ $value }} ready jobs and no consumer"

      - alert: TotemicScheduleLate
        expr: max by (job, namespace, group) (totemic_queue_late_schedules) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A repeated job of {{ $labels.group }} has not begun when it was due"
          description: "The log of each node names the job. It lacks a consumer with a free slot, or clocks are wrong."

      - alert: TotemicMessagesStalled
        expr: max by (job, namespace, group) (totemic_map_stalled_messages) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} holds {{ $value }} jobs or events that their queue or topic does not take"

      - alert: TotemicRoleVacant
        expr: max by (job, namespace, group) (totemic_role_workloads{state="vacant"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "No node is active for {{ $value }} workloads of {{ $labels.group }}"
          description: "totemic data roles lists them. The logs of the nodes show listeners that have failed."

      - alert: TotemicNoLastWill
        expr: totemic_last_will == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A crash of {{ $labels.instance }} would be noticed only by timeouts"
          description: "The log of the node gives the reason. The last will needs bash."

      - alert: TotemicRestartUnsafe
        expr: totemic_next_start_problem == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} would not come back from a restart as it runs now: {{ $labels.outcome }}"
          description: "Its configuration file or key file has changed. totemic status names the cause and the remedy."

      - alert: TotemicNameLost
        expr: totemic_lost_names > 0
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can no longer resolve the names of nodes that run"
          description: "The log names them. Restart no node until the name server or the names are repaired."

      - alert: TotemicDiskNearlyFull
        expr: 4 * totemic_state_disk_room_bytes < totemic_state_budget_used_bytes + 64 * 1024 * 1024
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} may soon have no room for its state"

      - alert: TotemicCertificateExpiring
        expr: totemic_certificate_expiring == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} must be renewed"
          description: "totemic status names the file and the date. totemic renew writes new certificates."

      - alert: TotemicCertificateExpired
        expr: totemic_certificate_expiry_timestamp_seconds < time()
        labels: {severity: critical}
        annotations:
          summary: "The certificate of {{ $labels.instance }} has expired, so clients cannot connect"

      - alert: TotemicSlowMembers
        expr: totemic_slow_members_backlog_bytes > 4194304
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize1024 }}B wait for slow members of groups on {{ $labels.instance }}"
