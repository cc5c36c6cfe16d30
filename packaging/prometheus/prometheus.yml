# An example: the nodes of one cluster. The alert rules and the dashboard work with any name of the job.
global:
  scrape_interval: 15s

rule_files:
  - totemic.rules.yml

scrape_configs:
  - job_name: totemic
    static_configs:
      - targets: ["db1:7626", "db2:7626", "db3:7626"]
    # States and clients have aliases in these metrics. For their names, scrape port 7627 with a token:
    # scheme: https
    # tls_config: {ca_file: /etc/prometheus/totemic/ca.crt}
    # authorization: {credentials_file: /etc/prometheus/totemic/token}
