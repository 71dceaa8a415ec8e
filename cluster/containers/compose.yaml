# Three nodes on one machine, at the ports of cluster/local:
#
#   podman compose --file cluster/containers/compose.yaml up
x-node: &node
  image: estoque
  restart: on-failure
  environment: &settings
    ESTOQUE_MEMBERS: n1=n1:7001,n2=n2:7001,n3=n3:7001

services:
  n1:
    <<: *node
    hostname: n1
    environment: {<<: *settings, ESTOQUE_ID: n1, ESTOQUE_PEER_ADDRESS: "n1:7001"}
    ports: ["127.0.0.1:7011:7002", "127.0.0.1:7021:7003"]
    volumes: ["n1:/var/lib/estoque"]
  n2:
    <<: *node
    hostname: n2
    environment: {<<: *settings, ESTOQUE_ID: n2, ESTOQUE_PEER_ADDRESS: "n2:7001"}
    ports: ["127.0.0.1:7012:7002", "127.0.0.1:7022:7003"]
    volumes: ["n2:/var/lib/estoque"]
  n3:
    <<: *node
    hostname: n3
    environment: {<<: *settings, ESTOQUE_ID: n3, ESTOQUE_PEER_ADDRESS: "n3:7001"}
    ports: ["127.0.0.1:7013:7002", "127.0.0.1:7023:7003"]
    volumes: ["n3:/var/lib/estoque"]

volumes:
  n1:
  n2:
  n3:
