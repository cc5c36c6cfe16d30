totemic:
  name: shop
  peers: ["127.0.0.1:5401", "127.0.0.1:5402", "127.0.0.1:5403"]
  key-file: authkey
  state-directory: ${user.home}/totemic-tutorial/shop-${totemic.node-id}

server:
  address: 127.0.0.1
  port: 808${totemic.node-id}

management.endpoint.health:
  probes.enabled: true
  group.readiness.include: readinessState,totemic
