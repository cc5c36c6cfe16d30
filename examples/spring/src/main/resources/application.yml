totemic:
  name: spring
  peers: [127.0.0.1, 127.0.0.2, 127.0.0.3]
  unencrypted: true # everything stays on this machine; elsewhere set key-file
  state-directory: ${java.io.tmpdir}/totemic-examples-spring/${totemic.node-id}
  http.address: 127.0.0.${totemic.node-id}:7680
  cluster.totem.token: 1000

server:
  address: 127.0.0.1
  port: 808${totemic.node-id}
management.endpoint.health.group.readiness:
  include: readinessState,totemic
  show-details: always
spring.main.banner-mode: "off"
logging.level.totemic: WARN
