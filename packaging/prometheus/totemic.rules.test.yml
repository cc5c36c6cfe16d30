# promtool test rules totemic.rules.test.yml
rule_files:
  - totemic.rules.yml

tests:
  - name: a node fails, two remain quorate
    interval: 15s
    input_series:
      - {series: 'totemic_node_member{job="totemic", instance="db1:7626", node="3"}', values: "1x8 0x40"}
      - {series: 'totemic_node_member{job="totemic", instance="db2:7626", node="3"}', values: "1x8 0x40"}
      - {series: 'totemic_quorate{job="totemic", instance="db1:7626"}', values: "1x48"}
      - {series: 'up{job="totemic", instance="db3:7626"}', values: "1x8 0x40"}
    alert_rule_test:
      - {eval_time: 5m, alertname: TotemicNodeAbsent}
      - eval_time: 8m
        alertname: TotemicNodeAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: totemic, node: "3"}
            exp_annotations: {summary: "Node 3 is on no ring"}
      - eval_time: 5m
        alertname: TotemicNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: totemic, instance: "db3:7626"}
            exp_annotations: {summary: "db3:7626 does not answer"}
      - {eval_time: 8m, alertname: TotemicNoQuorum}
      - {eval_time: 8m, alertname: TotemicSplit}

  - name: the cluster splits
    interval: 15s
    input_series:
      - {series: 'totemic_node_member{job="totemic", instance="db1:7626", node="3"}', values: "1x4 0x20"}
      - {series: 'totemic_node_member{job="totemic", instance="db3:7626", node="3"}', values: "1x24"}
      - {series: 'totemic_quorate{job="totemic", instance="db3:7626"}', values: "1x4 0x20"}
    alert_rule_test:
      - eval_time: 4m
        alertname: TotemicSplit
        exp_alerts:
          - exp_labels: {severity: critical, job: totemic, node: "3"}
            exp_annotations:
              summary: "Nodes disagree whether node 3 is on the ring: the cluster is split"
      - eval_time: 4m
        alertname: TotemicNoQuorum
        exp_alerts:
          - exp_labels: {severity: critical, job: totemic, instance: "db3:7626"}
            exp_annotations:
              summary: "db3:7626 has no quorum"
              description: "Whatever needs quorum has stopped on this node. GET /cluster/quorum says why."

  - name: a standby link to node 2 dies, and node 3 stops
    interval: 15s
    input_series:
      - {series: 'totemic_link_up{job="totemic", instance="db1:7626", link="0", node="2"}', values: "1x24"}
      - {series: 'totemic_link_up{job="totemic", instance="db1:7626", link="1", node="2"}', values: "1x4 0x20"}
      - {series: 'totemic_link_up{job="totemic", instance="db1:7626", link="0", node="3"}', values: "1x4 0x20"}
      - {series: 'totemic_link_up{job="totemic", instance="db1:7626", link="1", node="3"}', values: "1x4 0x20"}
    alert_rule_test:
      - eval_time: 4m
        alertname: TotemicLinkDown
        exp_alerts:
          - exp_labels: {severity: warning, job: totemic, instance: "db1:7626", link: "1", node: "2"}
            exp_annotations:
              summary: "Link 1 from db1:7626 to node 2 is down"
              description: "Another link still works. Repair this one before that fails too."

  - name: two nodes report that node 3 receives no data
    interval: 15s
    input_series:
      - {series: 'totemic_node_sick{job="totemic", instance="db1:7626", node="3", symptom="data_lost"}', values: "1x8"}
      - {series: 'totemic_node_sick{job="totemic", instance="db2:7626", node="3", symptom="data_lost"}', values: "1x8"}
    alert_rule_test:
      - eval_time: 1m
        alertname: TotemicNodeSick
        exp_alerts:
          - exp_labels: {severity: warning, job: totemic, node: "3", symptom: data_lost}
            exp_annotations:
              summary: "Node 3 runs, but is sick: data_lost"
              description: "The other nodes go on without it. totemic status names the remedy."

  - name: clients fill their budget, and are refused
    interval: 15s
    input_series:
      - {series: 'totemic_client_budget_used_bytes{instance="a:7626"}', values: "79x8 85x16"}
      - {series: 'totemic_client_budget_limit_bytes{instance="a:7626"}', values: "100x25"}
      - {series: 'totemic_client_budget_refusals_total{instance="a:7626"}', values: "0x20 3x4"}
    alert_rule_test:
      - {eval_time: 2m, alertname: TotemicClientBudgetNearlyFull}
      - {eval_time: 4m, alertname: TotemicClientsRefused}
      - eval_time: 5m
        alertname: TotemicClientBudgetNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: "a:7626"}
            exp_annotations:
              summary: "Clients of a:7626 use 85% of their budget"
              description: "Look for a program or HTTP client that does not read, or raise totemic.clients.budget."
      - eval_time: 6m
        alertname: TotemicClientsRefused
        exp_alerts:
          - exp_labels: {severity: warning, instance: "a:7626"}
            exp_annotations:
              summary: "a:7626 refuses clients, or makes them wait"
              description: "The log of the node says what the budget for clients had no room for."

  - name: a map fills up, and then the budget
    interval: 15s
    input_series:
      - {series: 'totemic_state_used_bytes{instance="a:8080", group="totemic.map/orders"}', values: "79x8 85x16"}
      - {series: 'totemic_state_limit_bytes{instance="a:8080", group="totemic.map/orders"}', values: "100x25"}
      - {series: 'totemic_state_refusals_total{instance="a:8080", group="totemic.map/orders"}', values: "0x20 3x4"}
      - {series: 'totemic_state_budget_used_bytes{instance="a:8080"}', values: "100x8 200x16"}
      - {series: 'totemic_state_budget_limit_bytes{instance="a:8080"}', values: "200x25"}
    alert_rule_test:
      - {eval_time: 2m, alertname: TotemicStateNearlyFull}
      - {eval_time: 2m, alertname: TotemicStateBudgetNearlyFull}
      - {eval_time: 4m, alertname: TotemicStateFull}
      - eval_time: 5m
        alertname: TotemicStateNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: "a:8080", group: totemic.map/orders}
            exp_annotations:
              summary: "totemic.map/orders on a:8080 uses 85% of its limit"
              description: "At the limit, it refuses to grow. Remove entries, or raise the limit."
      - eval_time: 5m
        alertname: TotemicStateBudgetNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: "a:8080"}
            exp_annotations:
              summary: "Replicated state on a:8080 uses 100% of the budget"
              description: "At the limit, maps refuse to grow. Remove entries, or give the smallest node a larger heap."
      - eval_time: 6m
        alertname: TotemicStateFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: "a:8080", group: totemic.map/orders}
            exp_annotations:
              summary: "totemic.map/orders on a:8080 refuses calls with FULL"
              description: "totemic status says whether its own limit or the budget is reached."

  - name: one job of Kubernetes reads two clusters and another program, and node 3 of the shop fails
    interval: 15s
    input_series:
      - {series: 'totemic_node_info{job="pods", instance="s1", cluster="shop", node="1"}', values: "1x48"}
      - {series: 'totemic_node_member{job="pods", instance="s1", node="3"}', values: "1x8 0x40"}
      - {series: 'totemic_node_info{job="pods", instance="b1", cluster="bank", node="1"}', values: "1x48"}
      - {series: 'totemic_node_member{job="pods", instance="b1", node="3"}', values: "1x48"}
      - {series: 'totemic_quorate{job="pods", instance="s3"}', values: "1x8 stale"}
      - {series: 'up{job="pods", instance="s3"}', values: "1x8 0x40"}
      - {series: 'up{job="pods", instance="t0", app_kubernetes_io_name="totemic"}', values: "0x48"}
      - {series: 'up{job="pods", instance="other"}', values: "0x48"}
    alert_rule_test:
      - {eval_time: 9m, alertname: TotemicSplit}
      - eval_time: 9m
        alertname: TotemicNodeAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: pods, cluster: shop, node: "3"}
            exp_annotations: {summary: "Node 3 is on no ring"}
      - eval_time: 9m
        alertname: TotemicNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: pods, instance: s3}
            exp_annotations: {summary: "s3 does not answer"}
          - exp_labels: {severity: warning, job: pods, instance: t0, app_kubernetes_io_name: totemic}
            exp_annotations: {summary: "t0 does not answer"}

  - name: a reload follows the new file at once on one node, and is refused on another
    interval: 1m
    input_series:
      - {series: 'totemic_next_start_problem{instance="a", outcome="cut-off"}', values: "0 1 0x8"}
      - {series: 'totemic_next_start_problem{instance="b", outcome="cut-off"}', values: "0 1x9"}
    alert_rule_test:
      - {eval_time: 2m, alertname: TotemicRestartUnsafe}
      - eval_time: 7m
        alertname: TotemicRestartUnsafe
        exp_alerts:
          - exp_labels: {severity: warning, instance: b, outcome: cut-off}
            exp_annotations:
              summary: "b would not come back from a restart as it runs now: cut-off"
              description: "Its configuration file or key file has changed. totemic status names the cause and the remedy."

  - name: one node sees a rolling restart, and another one sees failures
    interval: 1m
    input_series:
      - {series: 'totemic_node_member{instance="a", node="1"}', values: "1x10"}
      - {series: 'totemic_node_member{instance="a", node="2"}', values: "1x10"}
      - {series: 'totemic_node_member{instance="a", node="3"}', values: "1x10"}
      - {series: 'totemic_ring_changes_total{instance="a", cause="leave"}', values: "1 2 3 4x7"}
      - {series: 'totemic_ring_changes_total{instance="a", cause="join"}', values: "1 2 3 4x7"}
      - {series: 'totemic_ring_changes_total{instance="b", cause="token-lost"}', values: "1 2 3 4x7"}
    alert_rule_test:
      - eval_time: 8m
        alertname: TotemicRingUnstable
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              summary: "b has had new rings again and again in the last ten minutes"
              description: "GET /cluster/history lists them with their cause."

  - name: the same room on a disk is enough for a small state, but not for a large one
    interval: 1m
    input_series:
      - {series: 'totemic_state_disk_room_bytes{instance="a"}', values: "20000000x3"}
      - {series: 'totemic_state_disk_room_bytes{instance="b"}', values: "20000000x3"}
      - {series: 'totemic_state_budget_used_bytes{instance="a"}', values: "1000000x3"}
      - {series: 'totemic_state_budget_used_bytes{instance="b"}', values: "50000000x3"}
    alert_rule_test:
      - eval_time: 2m
        alertname: TotemicDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations: {summary: "The disk of b may soon have no room for its state"}

  - name: work stops, and two nodes report it
    interval: 15s
    input_series:
      - {series: 'totemic_queue_jobs{job="t", instance="a", group="q", state="dead"}', values: "0x8 7x40"}
      - {series: 'totemic_queue_jobs{job="t", instance="b", group="q", state="dead"}', values: "0x8 7x40"}
      - {series: 'totemic_queue_jobs{job="t", instance="a", group="q", state="ready"}', values: "9x48"}
      - {series: 'totemic_queue_unattended_jobs{job="t", instance="a", group="q"}', values: "9x4 0x4 9x40"}
      - {series: 'totemic_queue_late_schedules{job="t", instance="a", group="q"}', values: "0x8 1x40"}
      - {series: 'totemic_role_workloads{job="t", instance="a", group="r", state="vacant"}', values: "2x2 0x5 2x40"}
      - {series: 'totemic_map_stalled_messages{job="t", instance="a", group="m"}', values: "3x48"}
    alert_rule_test:
      - {eval_time: 1m, alertname: TotemicDeadJobs}
      - {eval_time: 6m, alertname: TotemicQueueWithoutConsumer}
      - {eval_time: 3m, alertname: TotemicRoleVacant}
      - eval_time: 3m
        alertname: TotemicDeadJobs
        exp_alerts:
          - exp_labels: {severity: warning, job: t, group: q}
            exp_annotations:
              summary: "q has 7 dead jobs"
              description: "totemic data jobs QUEUE --dead shows their errors. Retry or cancel them."
      - eval_time: 9m
        alertname: TotemicQueueWithoutConsumer
        exp_alerts:
          - exp_labels: {severity: warning, job: t, group: q}
            exp_annotations: {summary: "q has 9 ready jobs and no consumer"}
      - eval_time: 3m
        alertname: TotemicMessagesStalled
        exp_alerts:
          - exp_labels: {severity: warning, job: t, group: m}
            exp_annotations: {summary: "m holds 3 jobs or events that their queue or topic does not take"}
      - eval_time: 9m
        alertname: TotemicScheduleLate
        exp_alerts:
          - exp_labels: {severity: warning, job: t, group: q}
            exp_annotations:
              summary: "A repeated job of q has not begun when it was due"
              description: "The log of each node names the job. It lacks a consumer with a free slot, or clocks are wrong."
      - eval_time: 9m
        alertname: TotemicRoleVacant
        exp_alerts:
          - exp_labels: {severity: warning, job: t, group: r}
            exp_annotations:
              summary: "No node is active for 2 workloads of r"
              description: "totemic data roles lists them. The logs of the nodes show listeners that have failed."

  - interval: 1m
    input_series:
      - {series: 'totemic_certificate_expiring{instance="a"}', values: 0 1x20}
      - {series: 'totemic_certificate_expiry_timestamp_seconds{instance="a"}', values: 600x20}
    alert_rule_test:
      - {eval_time: 4m, alertname: TotemicCertificateExpiring}
      - {eval_time: 9m, alertname: TotemicCertificateExpired}
      - eval_time: 7m
        alertname: TotemicCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The certificate of a must be renewed"
              description: "totemic status names the file and the date. totemic renew writes new certificates."
      - eval_time: 12m
        alertname: TotemicCertificateExpired
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "The certificate of a has expired, so clients cannot connect"}

  - interval: 1m
    input_series:
      - {series: 'totemic_lost_names{instance="a"}', values: 0 0 3 3 0}
    alert_rule_test:
      - {eval_time: 1m, alertname: TotemicNameLost}
      - eval_time: 3m
        alertname: TotemicNameLost
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a can no longer resolve the names of nodes that run"
              description: "The log names them. Restart no node until the name server or the names are repaired."

  # Node a serves badly. Node b only has heartbeats that wait, and writes whose conditions do not hold.
  - interval: 1m
    input_series:
      - {series: 'totemic_client_calls_total{instance="a",call="get",outcome="done"}', values: 0+90x10}
      - {series: 'totemic_client_calls_total{instance="a",call="write",outcome="unknown"}', values: 0+10x10}
      - {series: 'totemic_client_calls_total{instance="b",call="write",outcome="unmet"}', values: 0+10x10}
      - {series: 'totemic_client_call_seconds_bucket{instance="a",call="write",le="1"}', values: 0+5x10}
      - {series: 'totemic_client_call_seconds_bucket{instance="a",call="write",le="3"}', values: 0+10x10}
      - {series: 'totemic_client_call_seconds_bucket{instance="a",call="write",le="+Inf"}', values: 0+10x10}
      - {series: 'totemic_client_call_seconds_bucket{instance="b",call="heartbeat",le="3"}', values: 0+10x10}
      - {series: 'totemic_client_call_seconds_bucket{instance="b",call="heartbeat",le="+Inf"}', values: 0+10x10}
      - {series: 'totemic_state_sync_seconds_bucket{instance="a",le="1"}', values: 0+10x10}
      - {series: 'totemic_state_sync_seconds_bucket{instance="a",le="+Inf"}', values: 0+10x10}
      - {series: 'totemic_client_requests_refused_total{instance="a",status="401"}', values: 0+1x10}
      - {series: 'totemic_client_requests_refused_total{instance="b",status="421"}', values: 0+1x10}
      - {series: 'totemic_tls_handshakes_total{instance="a",outcome="failed"}', values: 0+1x10}
      - {series: 'totemic_tls_handshakes_total{instance="b",outcome="abandoned"}', values: 0+1x10}
    alert_rule_test:
      - {eval_time: 4m, alertname: TotemicCallsFail}
      - eval_time: 9m
        alertname: TotemicCallsFail
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "10% of the calls to a fail"
              description: "totemic status says whether quorum, a state or room is missing."
      - {eval_time: 4m, alertname: TotemicCallsSlow}
      - eval_time: 9m
        alertname: TotemicCallsSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "One call to a in a hundred takes more than a second"
              description: "Look at the syncs and the pauses of all nodes."
      - {eval_time: 4m, alertname: TotemicSyncsSlow}
      - eval_time: 9m
        alertname: TotemicSyncsSlow
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The disk of a is slow to sync, and durable writes may wait for it"
      - {eval_time: 4m, alertname: TotemicTokenRefused}
      - eval_time: 9m
        alertname: TotemicTokenRefused
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, status: "401"}
            exp_annotations:
              summary: "A client keeps coming to a with a token that is not admitted"
              description: "The log of the node has its address."
      - {eval_time: 4m, alertname: TotemicHandshakesFail}
      - eval_time: 9m
        alertname: TotemicHandshakesFail
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, outcome: failed}
            exp_annotations:
              summary: "Handshakes of TLS with a keep ending as failed"
              description: "The log of the node has the addresses and the reasons."
