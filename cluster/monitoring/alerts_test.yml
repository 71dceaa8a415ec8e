# Tried by `promtool test rules`: each alert with what makes it fire, and what doesn't.
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: a healthy cluster alerts of nothing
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

  - name: a cluster that is down is critical, though its nodes tell nothing any more
    interval: 15s
    input_series:
      - {series: 'up{job="estoque",instance="n1"}', values: '1x20 0x60'}
      - {series: 'up{job="estoque",instance="n2"}', values: '1x20 0x60'}
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n1"}', values: '1x20 stale'}
      - {series: 'estoque_raft_is_leader{job="estoque",instance="n2"}', values: '0x20 stale'}
      # Another cluster's leader leads that one.
      - {series: 'up{job="other-estoque",instance="m1"}', values: '1x80'}
      - {series: 'estoque_raft_is_leader{job="other-estoque",instance="m1"}', values: '1x80'}
    alert_rule_test:
      - {alertname: EstoqueNoLeader, eval_time: 5m}
      - alertname: EstoqueNoLeader
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: estoque, severity: critical}
            exp_annotations:
              summary: "no node of estoque leads: nothing can be written"
              action: "See with `estoque cluster status` which nodes run and reach each other; a majority of voters must."
      - alertname: EstoqueNodeDown
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: estoque, severity: warning, instance: n1}
            exp_annotations:
              summary: "n1 does not answer"
              action: "Look at its process and its log. With a majority of nodes the cluster goes on; a lost disk needs `estoque cluster replace`."
          - exp_labels: {job: estoque, severity: warning, instance: n2}
            exp_annotations:
              summary: "n2 does not answer"
              action: "Look at its process and its log. With a majority of nodes the cluster goes on; a lost disk needs `estoque cluster replace`."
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
              summary: "Prometheus has no Estoque node to scrape: no other alert can fire"
              action: "Look at its targets. Is the job there, with `estoque` in its name? Does what finds the nodes still find them?"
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
              action: "Look at its process and its log. With a majority of nodes the cluster goes on; a lost disk needs `estoque cluster replace`."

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
              summary: "no node of estoque leads: nothing can be written"
              action: "See with `estoque cluster status` which nodes run and reach each other; a majority of voters must."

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
              summary: "several nodes of estoque say that they lead"
              action: "A leader without its quorum steps down within an election timeout. Is one job scraping two clusters?"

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
              summary: "the leader of estoque changes again and again"
              action: "Look for slow disks (EstoqueLogSyncSlow), paused processes and a network that loses packets."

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
              summary: "what n1 shows may be +Inf old"
              action: "It is cut off from the leader, or doesn't keep up. Readers that ask for a bound are refused there."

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
              action: "Usually its database can't be written fast enough: see EstoqueStoreBehind."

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
              action: "At 65536 apply waits, and then writes do. Is the disk slow or nearly full?"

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
              summary: "n1 refuses writes: a disk is full"
              action: "Make room; `/readyz/write` names the disk. Reads go on."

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
              summary: "the disk of low has 90B left: less than a tenth, or than a week takes"
              action: "Give it more room, or keep fewer days: `estoque retention keep`."
          - exp_labels: {job: estoque, severity: warning, instance: filling}
            exp_annotations:
              summary: "the disk of filling has 400B left: less than a tenth, or than a week takes"
              action: "Give it more room, or keep fewer days: `estoque retention keep`."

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
              summary: "n1 needs 100ms to make its log durable"
              action: "Every write waits for that on a majority of nodes. Move the log to a faster disk."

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
              action: "It is kept for what the database or a peer has not got: see EstoqueStoreBehind and EstoquePeerDisconnected."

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
              action: "`estoque cluster status` says why."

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
              summary: "n1 can't tell what became of 1 requests a second"
              action: "Their clients ask again with the same id. It comes with changes of the leader, or too many requests."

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
              summary: "n1 turns away 10% of the requests"
              action: "There is no leader, a disk is full, or there is more to do than the cluster can."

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
              summary: "one request in a hundred takes more than 990ms in estoque"
              action: "See EstoqueLogSyncSlow, and the load."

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
              action: "503 is told when a read can't be had at its level, or there is too much of something: the problem's type says what."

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
              summary: "the stream of changes of n1 is 20k positions behind"
              action: "Its bookmarks say so too. The node's readers' threads or its HTTP loops have no time."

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
              summary: "n1 cuts off clients that are slow to take its answers or to finish their requests"
              action: "Put a proxy that buffers before its HTTP port, or raise --buffer-memory if there is memory."
          - exp_labels: {job: estoque, severity: warning, instance: n2}
            exp_annotations:
              summary: "n2 cuts off clients that are slow to take its answers or to finish their requests"
              action: "Put a proxy that buffers before its HTTP port, or raise --buffer-memory if there is memory."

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
              summary: "n1 has more gRPC connections than places, and closes idle ones"
              action: "Look for a program that opens a channel for each call (ss -tn shows its address); if all are meant, raise --connections-max."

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
              summary: "n1 turns away those who want to follow its changes"
              action: "Add a learner, or raise --watchers-max if there is memory."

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
              summary: "n1 resets 2 streams a second"
              action: "By the label `reason`: slow clients, cursors that wait in vain, or a feed that lost what it kept."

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
              summary: "2 stores of estoque are not heard of"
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
              summary: "two databases speak for one store of estoque: the store is frozen"
              action: "A copy or an old backup of its database has spoken. Find out which one is true, and let that agent take over with a new epoch. See docs/runbooks.md#a-store-is-frozen."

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
              summary: "3 facts of stores of estoque are put aside"
              action: "They are of a kind or version that the nodes don't know, or were salvaged. Bring the nodes up to date, then replay them."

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
              summary: "stores of estoque tell more than is taken in"
              action: "After a long outage this ends by itself, and nothing is lost meanwhile: what stores have sold is known later. If it doesn't end, the nodes are too slow for what happens in the stores."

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
              summary: "n1 has no valid certificate in 10d 0h 0m 0s"
              action: "Put a new one into its `--certificates` folder: it is taken within ten seconds. Without one nobody connects to the node any more."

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
              summary: "the last proven backup of n1 is older than a day"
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
              action: "Its log says why. It catches up by itself while its log still has the entries."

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
              action: "Take a backup now: a restore stops at the gap, unless another node has archived them."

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
              summary: "n1 can't keep its volumes"
              action: "Its log says why. Old rows stay in its database meanwhile, which grows."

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
              summary: "n1 lacks volumes, and gets none from the other nodes"
              action: "Put them back from a copy, or give them up with --volumes-days."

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
              summary: "n1 has found its database damaged"
              action: "It takes a copy from the leader by itself. Check its disk and memory."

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
              action: "Set it right, and have it kept right (chrony, `timedatectl set-ntp true`). Holds go by the clocks of the majority."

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
              action: "Set them right soon: the ledger's time runs on without them, and stands still while no node runs."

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
              action: "Clocks were wrong together. It comes back by itself, in ten times as long; holds last a ninth longer meanwhile."
