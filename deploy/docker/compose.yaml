# Three nodes on one machine, to try a cluster: docker compose -f deploy/docker/compose.yaml up
# The nodes are reachable only within this network, except that the host can reach the first node's ports 7420 and 7421.
x-node: &node
  image: locker-server
  environment: &environment
    LOCKER_SERVER_NODES: one,two,three
    LOCKER_SERVER_INSECURE: "true"
  restart: on-failure

services:
  one:
    <<: *node
    environment: {<<: *environment, LOCKER_SERVER_HOST: one}
    ports: ["127.0.0.1:7420:7420", "127.0.0.1:7421:7421"]
    volumes: ["one:/data"]
  two:
    <<: *node
    environment: {<<: *environment, LOCKER_SERVER_HOST: two}
    volumes: ["two:/data"]
  three:
    <<: *node
    environment: {<<: *environment, LOCKER_SERVER_HOST: three}
    volumes: ["three:/data"]

volumes:
  one:
  two:
  three:
