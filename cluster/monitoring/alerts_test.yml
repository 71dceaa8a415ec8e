# Run with `promtool test rules`. Each test shows what fires an alert, and what does not.
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: a healthy cluster fires no alert
    interval: 15s
    input_series:
      - {series: 'up{job="estoque",instance="n1"}', values: '1x80'}
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n1"}', values: '1x80'}
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n2"}', values: '0x80'}
      - {series: 'estoque_raft_leader_changes_total{job="estoque",instance="n1"}', values: '3x80'}
      - {series: 'estoque_staleness_bound_seconds{job="estoque",instance="n2"}', values: '0.05x80'}
      - {series: 'estoque_raft_commit_index{job="estoque",instance="n1"}', values: '1000+30000x80'}
      - {series: 'estoque_applied_position{job="estoque",instance="n1"}', values: '1000+30000x80'}
      - {series: 'estoque_stored_position{job="estoque",instance="n1"}', values: '0+30000x80'}
      - {series: 'estoque_feed_position{job="estoque",instance="n1"}', values: '990+30000x80'}
      - {series: 'estoque_writes_refused{job="estoque",instance="n1"}', values: '0x80'}
      - {series: 'estoque_certificate_expiry_timestamp_seconds{job="estoque",instance="n1"}', values: '8640000x80'}
      - {series: 'estoque_certificate_renewal_rejected{job="estoque",instance="n1"}', values: '0x80'}
      - {series: 'estoque_access_grants_unenforced{job="estoque",instance="n1"}', values: '0x80'}
      - {series: 'estoque_backup_volumes_missing{job="estoque",instance="n1"}', values: '0x80'}
      - {series: 'estoque_clock_seconds_ahead{job="estoque",instance="n1"}', values: '0x80'}
      - {series: 'estoque_clocks_disputed{job="estoque",instance="n1"}', values: '0x80'}
      - {series: 'estoque_ledger_time_seconds_ahead{job="estoque",instance="n1"}', values: '30x80'}
      - {series: 'estoque_log_syncs_total{job="estoque",instance="n1"}', values: '0+1500x80'}
      - {series: 'estoque_log_sync_seconds_total{job="estoque",instance="n1"}', values: '0+3x80'}
      - {series: 'estoque_log_bytes{job="estoque",instance="n1"}', values: '70000000x80'}
      - {series: 'estoque_peer_connected{job="estoque",instance="n1",peer="n2"}', values: '1x80'}
      - {series: 'estoque_requests_total{job="estoque",instance="n1"}', values: '0+30000x80'}
      - {series: 'estoque_requests_unknown_total{job="estoque",instance="n1"}', values: '0x80'}
      - {series: 'estoque_requests_turned_away_total{job="estoque",instance="n1"}', values: '0+10x80'}
      - {series: 'estoque_request_duration_seconds_bucket{job="estoque",instance="n1",le="0.025"}', values: '0+29990x80'}
      - {series: 'estoque_request_duration_seconds_bucket{job="estoque",instance="n1",le="+Inf"}', values: '0+30000x80'}
      - {series: 'estoque_http_requests_total{job="estoque",instance="n1",route="item",class="2xx"}', values: '0+1000x80'}
      - {series: 'estoque_http_requests_total{job="estoque",instance="n1",route="item",class="5xx"}', values: '0+1x80'}
      - {series: 'estoque_http_connections_cut_off_total{job="estoque",instance="n1"}', values: '2x80'}
      - {series: 'estoque_feed_watchers_rejected_total{job="estoque",instance="n1"}', values: '2x80'}
      - {series: 'estoque_feed_resets_total{job="estoque",instance="n1",reason="slow"}', values: '0+1x80'}
      - {series: 'estoque_store_silent{job="estoque",instance="n1"}', values: '0x20 1x4 0x56'}
      - {series: 'estoque_store_conflicts{job="estoque",instance="n1",kind="fork"}', values: '0x80'}
      - {series: 'estoque_store_conflicts{job="estoque",instance="n1",kind="oversold"}', values: '0x20 5x8 0x50'}
      - {series: 'estoque_store_quarantined{job="estoque",instance="n1"}', values: '0x80'}
      - {series: 'estoque_fact_submissions_refused_total{job="estoque",instance="n1"}', values: '0x20 40x60'}
    alert_rule_test:
      - {alertname: EstoqueStoreSilent, eval_time: 6m}
      - {alertname: EstoqueStoreSilent, eval_time: 20m}
      - {alertname: EstoqueStoreForked, eval_time: 20m}
      - {alertname: EstoqueConflictsOpen, eval_time: 7m}
      - {alertname: EstoqueConflictsOpen, eval_time: 20m}
      - {alertname: EstoqueStoreQuarantine, eval_time: 20m}
      - {alertname: EstoqueFactsRefused, eval_time: 20m}
      - {alertname: EstoqueCertificateEnds, eval_time: 20m}
      - {alertname: EstoqueBackupOld, eval_time: 20m}
      - {alertname: EstoqueCertificateRejected, eval_time: 20m}
      - {alertname: EstoqueGrantsUnenforced, eval_time: 20m}
      - {alertname: EstoqueBackupLacksVolumes, eval_time: 20m}
      - {alertname: EstoqueArchiveBehind, eval_time: 20m}
      - {alertname: EstoqueArchiveGap, eval_time: 20m}
      - {alertname: EstoqueVolumesFailing, eval_time: 20m}
      - {alertname: EstoqueVolumesMissing, eval_time: 20m}
      - {alertname: EstoqueDatabaseDamaged, eval_time: 20m}
      - {alertname: EstoqueClockWrong, eval_time: 20m}
      - {alertname: EstoqueClocksDisputed, eval_time: 20m}
      - {alertname: EstoqueLedgerTimeAhead, eval_time: 20m}
      - {alertname: EstoqueNotWatched, eval_time: 20m}
      - {alertname: EstoqueNodeDown, eval_time: 20m}
      - {alertname: EstoqueNoLeader, eval_time: 20m}
      - {alertname: EstoqueTwoLeaders, eval_time: 20m}
      - {alertname: EstoqueLeadershipUnstable, eval_time: 20m}
      - {alertname: EstoqueStale, eval_time: 20m}
      - {alertname: EstoqueApplyBehind, eval_time: 20m}
      - {alertname: EstoqueStoreBehind, eval_time: 20m}
      - {alertname: EstoqueWritesRefused, eval_time: 20m}
      - {alertname: EstoqueLogSyncSlow, eval_time: 20m}
      - {alertname: EstoqueLogGrows, eval_time: 20m}
      - {alertname: EstoquePeerDisconnected, eval_time: 20m}
      - {alertname: EstoqueOutcomesUnknown, eval_time: 20m}
      - {alertname: EstoqueTurnedAway, eval_time: 20m}
      - {alertname: EstoqueRequestsSlow, eval_time: 20m}
      - {alertname: EstoqueHTTPErrors, eval_time: 20m}
      - {alertname: EstoqueFeedBehind, eval_time: 20m}
      - {alertname: EstoqueClientsCutOff, eval_time: 20m}
      - {alertname: EstoqueConnectionsReplaced, eval_time: 20m}
      - {alertname: EstoqueFeedFull, eval_time: 20m}
      - {alertname: EstoqueFeedResets, eval_time: 20m}

  - name: a cluster that is down is critical, although its nodes report no metrics
    interval: 15s
    input_series:
      - {series: 'up{job="estoque",instance="n1"}', values: '1x20 0x60'}
      - {series: 'up{job="estoque",instance="n2"}', values: '1x20 0x60'}
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n1"}', values: '1x20 stale'}
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n2"}', values: '0x20 stale'}
      # The leader of another cluster must not count.
      - {series: 'up{job="other-estoque",instance="m1"}', values: '1x80'}
      - {series: 'estoque_raft_is_leader{job="other-estoque",instance="m1"}', values: '1x80'}
    alert_rule_test:
      - {alertname: EstoqueNoLeader, eval_time: 5m}
      - alertname: EstoqueNoLeader
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: estoque, severity: critical}
            exp_annotations:
              summary: "estoque has no leader, and accepts no writes"
              action: "Run `estoque cluster status`. A majority of the voters must be running and able to reach each other."
      - alertname: EstoqueNodeDown
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 does not answer"
              action: "Check its process and its log. The cluster keeps running while a majority is up. If the disk is lost, use `estoque cluster replace`."
          - exp_labels: {job: estoque, severity: warning, instance: n2}
            exp_annotations:
              summary: "n2 does not answer"
              action: "Check its process and its log. The cluster keeps running while a majority is up. If the disk is lost, use `estoque cluster replace`."
      - {alertname: EstoqueNotWatched, eval_time: 15m}
      - {alertname: EstoqueTwoLeaders, eval_time: 15m}
      - {alertname: EstoqueLeadershipUnstable, eval_time: 15m}
      - {alertname: EstoqueStale, eval_time: 15m}
      - {alertname: EstoqueApplyBehind, eval_time: 15m}
      - {alertname: EstoqueStoreBehind, eval_time: 15m}
      - {alertname: EstoqueWritesRefused, eval_time: 15m}
      - {alertname: EstoqueLogSyncSlow, eval_time: 15m}
      - {alertname: EstoqueLogGrows, eval_time: 15m}
      - {alertname: EstoquePeerDisconnected, eval_time: 15m}
      - {alertname: EstoqueOutcomesUnknown, eval_time: 15m}
      - {alertname: EstoqueTurnedAway, eval_time: 15m}
      - {alertname: EstoqueRequestsSlow, eval_time: 15m}
      - {alertname: EstoqueHTTPErrors, eval_time: 15m}
      - {alertname: EstoqueFeedBehind, eval_time: 15m}
      - {alertname: EstoqueFeedFull, eval_time: 15m}
      - {alertname: EstoqueFeedResets, eval_time: 15m}
      - {alertname: EstoqueStoreSilent, eval_time: 15m}
      - {alertname: EstoqueStoreForked, eval_time: 15m}
      - {alertname: EstoqueStoreQuarantine, eval_time: 15m}
      - {alertname: EstoqueCertificateEnds, eval_time: 15m}
      - {alertname: EstoqueClockWrong, eval_time: 15m}
      - {alertname: EstoqueClocksDisputed, eval_time: 15m}
      - {alertname: EstoqueLedgerTimeAhead, eval_time: 15m}
      - {alertname: EstoqueFactsRefused, eval_time: 15m}

  - name: EstoqueNotWatched fires, and nothing else can
    interval: 15s
    input_series:
      - {series: 'up{job="web",instance="w1"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueNotWatched
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Prometheus scrapes no Estoque node, so no other alert can fire"
              action: "Check Prometheus's targets and its service discovery. The job's name must contain `estoque`."
      - {alertname: EstoqueNodeDown, eval_time: 15m}
      - {alertname: EstoqueNoLeader, eval_time: 15m}
      - {alertname: EstoqueTwoLeaders, eval_time: 15m}
      - {alertname: EstoqueLeadershipUnstable, eval_time: 15m}
      - {alertname: EstoqueStale, eval_time: 15m}
      - {alertname: EstoqueApplyBehind, eval_time: 15m}
      - {alertname: EstoqueStoreBehind, eval_time: 15m}
      - {alertname: EstoqueWritesRefused, eval_time: 15m}
      - {alertname: EstoqueLogSyncSlow, eval_time: 15m}
      - {alertname: EstoqueLogGrows, eval_time: 15m}
      - {alertname: EstoquePeerDisconnected, eval_time: 15m}
      - {alertname: EstoqueOutcomesUnknown, eval_time: 15m}
      - {alertname: EstoqueTurnedAway, eval_time: 15m}
      - {alertname: EstoqueRequestsSlow, eval_time: 15m}
      - {alertname: EstoqueHTTPErrors, eval_time: 15m}
      - {alertname: EstoqueFeedBehind, eval_time: 15m}
      - {alertname: EstoqueFeedFull, eval_time: 15m}
      - {alertname: EstoqueFeedResets, eval_time: 15m}
      - {alertname: EstoqueStoreSilent, eval_time: 15m}
      - {alertname: EstoqueStoreForked, eval_time: 15m}
      - {alertname: EstoqueStoreQuarantine, eval_time: 15m}
      - {alertname: EstoqueCertificateEnds, eval_time: 15m}
      - {alertname: EstoqueClockWrong, eval_time: 15m}
      - {alertname: EstoqueClocksDisputed, eval_time: 15m}
      - {alertname: EstoqueLedgerTimeAhead, eval_time: 15m}
      - {alertname: EstoqueFactsRefused, eval_time: 15m}

  - name: EstoqueNodeDown fires
    interval: 15s
    input_series:
      - {series: 'up{job="estoque",instance="n1"}', values: '0x80'}
    alert_rule_test:
      - alertname: EstoqueNodeDown
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 does not answer"
              action: "Check its process and its log. The cluster keeps running while a majority is up. If the disk is lost, use `estoque cluster replace`."

  - name: EstoqueNoLeader fires
    interval: 15s
    input_series:
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n1"}', values: '0x80'}
    alert_rule_test:
      - alertname: EstoqueNoLeader
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: critical}
            exp_annotations:
              summary: "estoque has no leader, and accepts no writes"
              action: "Run `estoque cluster status`. A majority of the voters must be running and able to reach each other."

  - name: EstoqueTwoLeaders fires
    interval: 15s
    input_series:
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n1"}', values: '1x80'}
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n2"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueTwoLeaders
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: critical}
            exp_annotations:
              summary: "several nodes of estoque report that they are the leader"
              action: "Check whether one job scrapes two clusters. Within one cluster, a leader without a quorum steps down after an election timeout."

  - name: EstoqueLeadershipUnstable fires
    interval: 15s
    input_series:
      - {series: 'estoque_raft_leader_changes_total{job="estoque",instance="n1"}', values: '0+1x80'}
    alert_rule_test:
      - alertname: EstoqueLeadershipUnstable
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning}
            exp_annotations:
              summary: "the leader of estoque keeps changing"
              action: "Look for slow disks (EstoqueLogSyncSlow), paused processes and packet loss."

  - name: EstoqueStale fires
    interval: 15s
    input_series:
      - {series: 'estoque_staleness_bound_seconds{job="estoque",instance="n1"}', values: '+Inf+0x80'}
    alert_rule_test:
      - alertname: EstoqueStale
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "reads at n1 may be +Inf out of date"
              action: "The node is cut off from the leader, or can't keep up. It refuses reads with a tighter staleness bound. Run `estoque cluster status`."

  - name: EstoqueApplyBehind fires
    interval: 15s
    input_series:
      - {series: 'estoque_raft_commit_index{job="estoque",instance="n1"}', values: '20000x80'}
      - {series: 'estoque_applied_position{job="estoque",instance="n1"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueApplyBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 has 20k committed entries to apply"
              action: "Usually the node can't write its database fast enough: see EstoqueStoreBehind."

  - name: EstoqueStoreBehind fires
    interval: 15s
    input_series:
      - {series: 'estoque_applied_position{job="estoque",instance="n1"}', values: '60000x80'}
      - {series: 'estoque_stored_position{job="estoque",instance="n1"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueStoreBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "the database of n1 is 60k entries behind"
              action: "Check whether the disk is slow or nearly full. At 65536 entries the node stops applying, and writes then wait."

  - name: EstoqueWritesRefused fires
    interval: 15s
    input_series:
      - {series: 'estoque_writes_refused{job="estoque",instance="n1"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueWritesRefused
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: critical, instance: n1}
            exp_annotations:
              summary: "n1 refuses writes, because a disk is full, locked or stalled"
              action: "`/readyz/write` names the disk and the cause. If the disk is full, free some space. Reads go on."

  - name: EstoqueDiskFills fires for a disk that is nearly full or will be, and for none with room or time
    interval: 5m
    input_series:
      - {series: 'estoque_disk_size_bytes{job="estoque",instance="low"}', values: '1000x24'}
      - {series: 'estoque_disk_free_bytes{job="estoque",instance="low"}', values: '90x24'}
      - {series: 'estoque_disk_size_bytes{job="estoque",instance="filling"}', values: '1000x24'}
      - {series: 'estoque_disk_free_bytes{job="estoque",instance="filling"}', values: '424-1x24'}
      - {series: 'estoque_disk_size_bytes{job="estoque",instance="steady"}', values: '1000x24'}
      - {series: 'estoque_disk_free_bytes{job="estoque",instance="steady"}', values: '200x24'}
      - {series: 'estoque_disk_size_bytes{job="estoque",instance="importing"}', values: '1000x24'}
      - {series: 'estoque_disk_free_bytes{job="estoque",instance="importing"}', values: '900-5x24'}
    alert_rule_test:
      - {alertname: EstoqueDiskFills, eval_time: 55m}
      - alertname: EstoqueDiskFills
        eval_time: 2h
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: low}
            exp_annotations:
              summary: "the disk of low has 90B free: under 10%, or full within a week"
              action: "Enlarge the disk, or keep fewer days with `estoque retention keep`."
          - exp_labels: {job: estoque, severity: warning, instance: filling}
            exp_annotations:
              summary: "the disk of filling has 400B free: under 10%, or full within a week"
              action: "Enlarge the disk, or keep fewer days with `estoque retention keep`."

  - name: EstoqueLogSyncSlow fires
    interval: 15s
    input_series:
      - {series: 'estoque_log_syncs_total{job="estoque",instance="n1"}', values: '0+10x80'}
      - {series: 'estoque_log_sync_seconds_total{job="estoque",instance="n1"}', values: '0+1x80'}
    alert_rule_test:
      - alertname: EstoqueLogSyncSlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 takes 100ms to sync its log"
              action: "Every write waits for this sync on a majority of the nodes. Move the data directory to a faster disk."

  - name: EstoqueLogGrows fires
    interval: 15s
    input_series:
      - {series: 'estoque_log_bytes{job="estoque",instance="n1"}', values: '3000000000x80'}
    alert_rule_test:
      - alertname: EstoqueLogGrows
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "the log of n1 takes 2.794GiB"
              action: "The node retains entries that its database or a peer still lacks: see EstoqueStoreBehind and EstoquePeerDisconnected."

  - name: EstoquePeerDisconnected fires
    interval: 15s
    input_series:
      - {series: 'estoque_peer_connected{job="estoque",instance="n1",peer="n2"}', values: '0x80'}
    alert_rule_test:
      - alertname: EstoquePeerDisconnected
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1, peer: n2}
            exp_annotations:
              summary: "n1 has no connection to n2"
              action: "`estoque cluster status` shows the cause."

  - name: EstoqueOutcomesUnknown fires
    interval: 15s
    input_series:
      - {series: 'estoque_requests_unknown_total{job="estoque",instance="n1"}', values: '0+15x80'}
    alert_rule_test:
      - alertname: EstoqueOutcomesUnknown
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "1 requests a second at n1 end with an unknown outcome"
              action: "Look for leader changes or overload. Clients must retry those requests with the same request id."

  - name: EstoqueTurnedAway fires
    interval: 15s
    input_series:
      - {series: 'estoque_requests_total{job="estoque",instance="n1"}', values: '0+100x80'}
      - {series: 'estoque_requests_turned_away_total{job="estoque",instance="n1"}', values: '0+10x80'}
    alert_rule_test:
      - alertname: EstoqueTurnedAway
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 rejects 10% of its requests before they reach the log"
              action: "Check for a missing leader, a full disk, or more load than the cluster can handle."

  - name: EstoqueRequestsSlow fires
    interval: 15s
    input_series:
      - {series: 'estoque_request_duration_seconds_bucket{job="estoque",instance="n1",le="0.5"}', values: '0+50x80'}
      - {series: 'estoque_request_duration_seconds_bucket{job="estoque",instance="n1",le="1"}', values: '0+100x80'}
      - {series: 'estoque_request_duration_seconds_bucket{job="estoque",instance="n1",le="+Inf"}', values: '0+100x80'}
    alert_rule_test:
      - alertname: EstoqueRequestsSlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning}
            exp_annotations:
              summary: "the 99th percentile of request latency in estoque is 990ms"
              action: "Check the load, and the time of log syncs (EstoqueLogSyncSlow)."

  - name: EstoqueHTTPErrors fires
    interval: 15s
    input_series:
      - {series: 'estoque_http_requests_total{job="estoque",instance="n1",route="item",class="2xx"}', values: '0+90x80'}
      - {series: 'estoque_http_requests_total{job="estoque",instance="n1",route="item",class="5xx"}', values: '0+10x80'}
    alert_rule_test:
      - alertname: EstoqueHTTPErrors
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "10% of the HTTP requests at n1 fail"
              action: "A 503 means that the node can't provide a read's consistency level, or has reached a limit. The `reason` in the response says which."

  - name: EstoqueFeedBehind fires
    interval: 15s
    input_series:
      - {series: 'estoque_applied_position{job="estoque",instance="n1"}', values: '20000x80'}
      - {series: 'estoque_feed_position{job="estoque",instance="n1"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueFeedBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "the change feed of n1 is 20k positions behind"
              action: "The node's reader threads or HTTP threads are overloaded: check its CPU. Clients see the delay in the feed's bookmarks."

  - name: EstoqueClientsCutOff fires
    interval: 15s
    input_series:
      - {series: 'estoque_http_connections_cut_off_total{job="estoque",instance="n1"}', values: '0+1x80'}
      - {series: 'estoque_http_connections_cut_off_total{job="estoque",instance="n2"}', values: '0x80'}
      - {series: 'estoque_rpc_connections_cut_off_total{job="estoque",instance="n2"}', values: '0+1x80'}
    alert_rule_test:
      - alertname: EstoqueClientsCutOff
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 closes the connections of clients that send or read too slowly"
              action: "Put a buffering proxy in front of its HTTP port, or raise --buffer-memory if the machine has memory to spare."
          - exp_labels: {job: estoque, severity: warning, instance: n2}
            exp_annotations:
              summary: "n2 closes the connections of clients that send or read too slowly"
              action: "Put a buffering proxy in front of its HTTP port, or raise --buffer-memory if the machine has memory to spare."

  - name: EstoqueConnectionsReplaced fires
    interval: 15s
    input_series:
      - {series: 'estoque_rpc_connections_replaced_total{job="estoque",instance="n1"}', values: '0+1x80'}
      - {series: 'estoque_rpc_connections_replaced_total{job="estoque",instance="n2"}', values: '7x80'}
    alert_rule_test:
      - alertname: EstoqueConnectionsReplaced
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 is at its limit of gRPC connections, and closes idle ones"
              action: "Look for a program that opens a channel for each call (ss -tn shows its address). If all connections are needed, raise --connections-max."

  - name: EstoqueFeedFull fires
    interval: 15s
    input_series:
      - {series: 'estoque_feed_watchers_rejected_total{job="estoque",instance="n1"}', values: '0+1x80'}
    alert_rule_test:
      - alertname: EstoqueFeedFull
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 rejects new subscribers of its change feed"
              action: "Add a learner, or raise --watchers-max if the machine has memory to spare."

  - name: EstoqueFeedResets fires
    interval: 15s
    input_series:
      - {series: 'estoque_feed_resets_total{job="estoque",instance="n1",reason="slow"}', values: '0+30x80'}
    alert_rule_test:
      - alertname: EstoqueFeedResets
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 resets 2 change streams a second"
              action: "See the label `reason` of estoque_feed_resets_total: clients are too slow, their cursors are ahead of the node, or the feed has dropped changes that they need."

  - name: EstoqueStoreSilent fires
    interval: 15s
    input_series:
      - {series: 'estoque_store_silent{job="estoque",instance="n1"}', values: '2x80'}
      - {series: 'estoque_store_silent{job="estoque",instance="n2"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueStoreSilent
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning}
            exp_annotations:
              summary: "2 stores of estoque have stopped reporting"
              action: "`/ops` names them. Check each store's link and agent; its allotted units can't be reserved online until it is back. See docs/runbooks.md#a-store-is-silent."

  - name: EstoqueStoreForked fires at once, and for forks alone
    interval: 15s
    input_series:
      - {series: 'estoque_store_conflicts{job="estoque",instance="n1",kind="fork"}', values: '0x10 1x10'}
      - {series: 'estoque_store_conflicts{job="estoque",instance="n1",kind="oversold"}', values: '7x80'}
    alert_rule_test:
      - alertname: EstoqueStoreForked
        eval_time: 2m
        exp_alerts: []
      - alertname: EstoqueStoreForked
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: estoque, severity: critical}
            exp_annotations:
              summary: "a store of estoque is frozen, because two databases have reported for it"
              action: "A copy or an old backup of the store's database was started. Choose the machine that stays, and run `estoque store reprovision` there. See docs/runbooks.md#a-store-is-frozen."

  - name: EstoqueConflictsOpen fires, and counts each conflict once
    interval: 15s
    input_series:
      - {series: 'estoque_store_conflicts{job="estoque",instance="n1",kind="oversold"}', values: '2x80'}
      - {series: 'estoque_store_conflicts{job="estoque",instance="n2",kind="oversold"}', values: '2x80'}
      - {series: 'estoque_store_conflicts{job="estoque",instance="n1",kind="fact"}', values: '4x80'}
      - {series: 'estoque_store_conflicts{job="estoque",instance="n1",kind="fork"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueConflictsOpen
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning}
            exp_annotations:
              summary: "6 conflicts are open in estoque"
              action: "`estoque conflict list` shows them. Stock figures may be wrong until each is resolved. See docs/runbooks.md#conflicts-are-open."

  - name: EstoqueStoreQuarantine fires
    interval: 15s
    input_series:
      - {series: 'estoque_store_quarantined{job="estoque",instance="n1"}', values: '3x80'}
    alert_rule_test:
      - alertname: EstoqueStoreQuarantine
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning}
            exp_annotations:
              summary: "3 facts from stores of estoque are in quarantine"
              action: "The nodes couldn't book these facts, or they were salvaged from an old database. Upgrade the nodes if the agents are newer, then use `estoque store quarantine list` and `replay`."

  - name: EstoqueFactsRefused fires when it goes on
    interval: 15s
    input_series:
      - {series: 'estoque_fact_submissions_refused_total{job="estoque",instance="n1"}', values: '0+3x120'}
      - {series: 'estoque_fact_submissions_refused_total{job="other",instance="n1"}', values: '0+3x4 12x116'}
    alert_rule_test:
      - alertname: EstoqueFactsRefused
        eval_time: 10m
        exp_alerts: []
      - alertname: EstoqueFactsRefused
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning}
            exp_annotations:
              summary: "stores of estoque send facts faster than the cluster books them"
              action: "After a long outage this ends by itself; nothing is lost, and sales only arrive later. If it lasts, the nodes are too slow: raise --facts-share, or see docs/sizing.md."

  - name: EstoqueCertificateEnds fires two weeks before
    interval: 15s
    input_series:
      - {series: 'estoque_certificate_expiry_timestamp_seconds{job="estoque",instance="n1"}', values: '864900x80'}
      - {series: 'estoque_certificate_expiry_timestamp_seconds{job="estoque",instance="n2"}', values: '8640000x80'}
    alert_rule_test:
      - alertname: EstoqueCertificateEnds
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: critical, instance: n1}
            exp_annotations:
              summary: "the certificate of n1 expires in 10d 0h 0m 0s"
              action: "Put a new certificate into its `--certificates` folder; the node loads it within ten seconds. After the expiry, nobody can connect to the node."

  - name: EstoqueCertificateRejected fires
    interval: 15s
    input_series:
      - {series: 'estoque_certificate_renewal_rejected{job="estoque",instance="n1"}', values: '1x80'}
      - {series: 'estoque_certificate_renewal_rejected{job="estoque",instance="n2"}', values: '0x55 1x25'}
    alert_rule_test:
      - alertname: EstoqueCertificateRejected
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 has rejected the new files in its certificate folder"
              action: "Its log gives the cause and the remedy. The previous certificate stays in use, but correct the files before the node is restarted."

  - name: EstoqueGrantsUnenforced fires
    interval: 15s
    input_series:
      - {series: 'estoque_access_grants_unenforced{job="estoque",instance="n1"}', values: '3x80'}
      - {series: 'estoque_access_grants_unenforced{job="estoque",instance="n2"}', values: '0x80'}
    alert_rule_test:
      - alertname: EstoqueGrantsUnenforced
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: critical, instance: n1}
            exp_annotations:
              summary: "n1 serves a ledger that has grants without enforcing them"
              action: "Anyone who reaches its ports can read and change everything. Restart it with `--access roles`."

  - name: EstoqueBackupOld fires
    interval: 15s
    input_series:
      - {series: 'estoque_backup_timestamp_seconds{job="estoque",instance="n1"}', values: '-100000x80'}
      - {series: 'estoque_backup_timestamp_seconds{job="estoque",instance="n2"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueBackupOld
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "the last verified backup of n1 is older than a day"
              action: "`journalctl -u estoque-backup` says why; `systemctl start estoque-backup` takes one."

  - name: EstoqueBackupLacksVolumes fires
    interval: 15s
    input_series:
      - {series: 'estoque_backup_volumes_missing{job="node",instance="n1"}', values: '2x80'}
      - {series: 'estoque_backup_volumes_missing{job="node",instance="n2"}', values: '0x80'}
    alert_rule_test:
      - alertname: EstoqueBackupLacksVolumes
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: node, severity: warning, instance: n1}
            exp_annotations:
              summary: "the last backup of n1 lacks 2 volumes"
              action: "A restore from it would lack old history. `journalctl -u estoque-backup` says which volumes are missing: put them back on a node, then take a backup."

  - name: EstoqueArchiveBehind fires
    interval: 15s
    input_series:
      - {series: 'estoque_archive_lag_seconds{job="estoque",instance="n1"}', values: '0+15x80'}
      - {series: 'estoque_archive_lag_seconds{job="estoque",instance="n2"}', values: '4x80'}
    alert_rule_test:
      - alertname: EstoqueArchiveBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 has archived nothing for five minutes"
              action: "Its log says why. Once that is fixed, the archive catches up by itself, if the node still has the entries."

  - name: EstoqueArchiveGap fires
    interval: 15s
    input_series:
      - {series: 'estoque_archive_gaps_total{job="estoque",instance="n1"}', values: '0x20 1x60'}
      - {series: 'estoque_archive_gaps_total{job="estoque",instance="n2"}', values: '0x80'}
    alert_rule_test:
      - alertname: EstoqueArchiveGap
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "the archive of n1 lacks entries"
              action: "Take a backup now. A restore stops at the gap, unless another node has archived the missing entries."

  - name: EstoqueVolumesFailing fires
    interval: 15s
    input_series:
      - {series: 'estoque_volumes_failing{job="estoque",instance="n1"}', values: '1x80'}
      - {series: 'estoque_volumes_failing{job="estoque",instance="n2"}', values: '1x20 0x60'}
    alert_rule_test:
      - alertname: EstoqueVolumesFailing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 can't read or write its volumes"
              action: "Its log says why. Meanwhile old rows stay in the database, so the database grows."

  - name: EstoqueVolumesMissing fires
    interval: 15s
    input_series:
      - {series: 'estoque_volumes_missing{job="estoque",instance="n1"}', values: '2x80'}
      - {series: 'estoque_volumes_missing{job="estoque",instance="n2"}', values: '900-10x80'}
    alert_rule_test:
      - alertname: EstoqueVolumesMissing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 lacks volumes, and can't fetch them from another node"
              action: "Copy them back from a backup, or give up that history with --volumes-days."

  - name: EstoqueDatabaseDamaged fires
    interval: 15s
    input_series:
      - {series: 'estoque_store_damages_total{job="estoque",instance="n1"}', values: '0x20 1x60'}
      - {series: 'estoque_store_damages_total{job="estoque",instance="n2"}', values: '0x80'}
    alert_rule_test:
      - alertname: EstoqueDatabaseDamaged
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 has found damage in its database"
              action: "The node repairs itself with a snapshot from the leader. Check its disk and memory."

  - name: EstoqueClockWrong fires
    interval: 15s
    input_series:
      - {series: 'estoque_clock_seconds_ahead{job="estoque",instance="n1"}', values: '-90x80'}
    alert_rule_test:
      - alertname: EstoqueClockWrong
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "the clock of n1 is 1m 30s off"
              action: "Correct the clock, and keep it synchronized (chrony, `timedatectl set-ntp true`). Holds are not affected, because they follow the majority's clocks."

  - name: EstoqueClocksDisputed fires
    interval: 15s
    input_series:
      - {series: 'estoque_clocks_disputed{job="estoque",instance="n1"}', values: '1x80'}
    alert_rule_test:
      - alertname: EstoqueClocksDisputed
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning}
            exp_annotations:
              summary: "no majority of the clocks of estoque agrees"
              action: "Correct the clocks soon. Meanwhile the ledger keeps time by itself, and its time stops while all nodes are down."

  - name: EstoqueLedgerTimeAhead fires
    interval: 15s
    input_series:
      - {series: 'estoque_ledger_time_seconds_ahead{job="estoque",instance="n1"}', values: '3600x80'}
    alert_rule_test:
      - alertname: EstoqueLedgerTimeAhead
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: info}
            exp_annotations:
              summary: "the ledger's time of estoque is 1h 0m 0s ahead"
              action: "Most clocks were ahead at the same time. The ledger's time corrects itself, which takes ten times the error. Meanwhile holds last 11% longer."
