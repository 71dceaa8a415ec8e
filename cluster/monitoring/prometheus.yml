# Scrapes three nodes that run with TLS and roles. Use one job for each cluster. Paths are relative to this file.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: estoque
    # For nodes without certificates, such as those of `cluster/local`, delete `scheme` and `tls_config`.
    scheme: https
    tls_config: {ca_file: estoque/authority.pem}
    # The token that `estoque access grant prometheus --role operator --token` prints. For nodes without roles, delete this,
    # and scrape their staff addresses.
    authorization: {credentials_file: estoque/token}
    static_configs:
      - targets: ['10.0.0.1:7021', '10.0.0.2:7021', '10.0.0.3:7021']
