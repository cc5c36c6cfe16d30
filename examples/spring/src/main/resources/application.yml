shop.report-cron: "0 0 2 * * *"
spring:
  application.name: shop
  main.banner-mode: "off"
  datasource: {url: "jdbc:postgresql://127.0.0.1/shop", username: shop, password: shop}
  sql.init.mode: always
server:
  address: 127.0.0.1
  port: 808${shop.instance}
management.endpoint.health.group.readiness.include: readinessState,totemic
logging.level.totemic: WARN
---
# Each instance is a node.
spring.config.activate.on-profile: "!client"
totemic:
  node-id: ${shop.instance}
  peers: ["127.0.0.1:5401", "127.0.0.1:5402", "127.0.0.1:5403"]
  unencrypted: true # everything stays on this machine; elsewhere set key-file
  state-directory: ${java.io.tmpdir}/totemic-examples-shop/${shop.instance}
  http.address: 127.0.0.1:768${shop.instance}
---
# With spring.profiles.active=client, each instance is a client of the keepers that totemic setup has prepared.
spring.config.activate.on-profile: client
totemic.client-folder: keepers/clients
