# An example: the nodes of one cluster. The alert rules and the dashboard work with any name of the job.
global:
  scrape_interval: 15s

rule_files:
  - totemic.rules.yml

scrape_configs:
  - job_name: totemic
    static_configs:
      - targets: ["db1:7626", "db2:7626", "db3:7626"]
