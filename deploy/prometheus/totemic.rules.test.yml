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
