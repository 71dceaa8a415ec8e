# Three nodes on one machine, with TLS, roles and backups, at the ports of cluster/local:
#
#   podman compose --file cluster/containers/compose.yaml up
x-node: &node
  image: estoque
  restart: on-failure
  depends_on:
    certificates: {condition: service_completed_successfully}
  environment: &settings
    ESTOQUE_MEMBERS: n1=n1:7001,n2=n2:7001,n3=n3:7001

services:
  # Makes the authority and the nodes' certificates at the first start. Only this service has the authority's key.
  certificates:
    image: estoque
    user: "0"
    working_dir: /certificates
    healthcheck: {disable: true}
    entrypoint: [sh, -ec]
    command:
      - |
        [ -e authority/key.pem ] || estoque certificate authority authority
        for node in n1 n2 n3; do
          [ -e $$node/key.pem ] || estoque certificate node $$node --host $$node --authority authority --to $$node
        done
        chown -R 990:990 n1 n2 n3
    volumes:
      - authority:/certificates/authority
      - n1-certificates:/certificates/n1
      - n2-certificates:/certificates/n2
      - n3-certificates:/certificates/n3
  n1:
    <<: *node
    hostname: n1
    environment: {<<: *settings, ESTOQUE_ID: n1, ESTOQUE_PEER_ADDRESS: "n1:7001"}
    ports: ["127.0.0.1:7011:7002", "127.0.0.1:7021:7003"]
    volumes: ["n1:/var/lib/estoque", "n1-certificates:/etc/estoque/certificates:ro", "backups:/var/backups/estoque"]
  n2:
    <<: *node
    hostname: n2
    environment: {<<: *settings, ESTOQUE_ID: n2, ESTOQUE_PEER_ADDRESS: "n2:7001"}
    ports: ["127.0.0.1:7012:7002", "127.0.0.1:7022:7003"]
    volumes: ["n2:/var/lib/estoque", "n2-certificates:/etc/estoque/certificates:ro", "backups:/var/backups/estoque"]
  n3:
    <<: *node
    hostname: n3
    environment: {<<: *settings, ESTOQUE_ID: n3, ESTOQUE_PEER_ADDRESS: "n3:7001"}
    ports: ["127.0.0.1:7013:7002", "127.0.0.1:7023:7003"]
    volumes: ["n3:/var/lib/estoque", "n3-certificates:/etc/estoque/certificates:ro", "backups:/var/backups/estoque"]
  # Takes a backup at its start and then daily. The nodes archive every write in between.
  backup:
    <<: *node
    environment: {ESTOQUE_NODE: "n1:7002"}
    healthcheck: {disable: true}
    entrypoint: [sh, -c]
    command:
      - |
        trap exit TERM
        while true; do
          if estoque backup create /var/backups/estoque --keep 14 --timeout 1m --token-file /var/lib/estoque/admin.token
          then sleep 86400 & else sleep 60 & fi
          wait
        done
    volumes: ["n1:/var/lib/estoque:ro", "n1-certificates:/etc/estoque/certificates:ro", "backups:/var/backups/estoque"]

volumes:
  authority:
  backups:
  n1:
  n1-certificates:
  n2:
  n2-certificates:
  n3:
  n3-certificates:
