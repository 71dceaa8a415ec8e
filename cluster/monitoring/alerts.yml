# Alert rules for Prometheus 2. Test them with `promtool test rules alerts_test.yml`.
# Scrape the nodes in one job for each cluster. The job's name must contain `estoque`, and the rules tell
# clusters apart by the label `job`.
groups:
  - name: estoque
    rules:
      - alert: EstoqueNodeDown
        expr: up{job=~".*estoque.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          action: "Check its process and its log. The cluster keeps running while a majority is up. If the disk is lost, use `estoque cluster replace`."
      - alert: EstoqueNotWatched
        expr: absent(up{job=~".*estoque.*"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus scrapes no Estoque node, so no other alert can fire"
          action: "Check Prometheus's targets and its service discovery. The job's name must contain `estoque`."
      - alert: EstoqueNoLeader
        # `0 * up` counts an unreachable node as 0. Otherwise a cluster that is down would have no sum, and no alert.
        expr: sum by (job) (estoque_raft_is_leader or 0 * up{job=~".*estoque.*"}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader, and accepts no writes"
          action: "Run `estoque cluster status`. A majority of the voters must be running and able to reach each other."
      - alert: EstoqueTwoLeaders
        expr: sum by (job) (estoque_raft_is_leader) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "several nodes of {{ $labels.job }} report that they are the leader"
          action: "Check whether one job scrapes two clusters. Within one cluster, a leader without a quorum steps down after an election timeout."
      - alert: EstoqueLeadershipUnstable
        expr: max by (job) (increase(estoque_raft_leader_changes_total[15m])) > 6
        labels: {severity: warning}
        annotations:
          summary: "the leader of {{ $labels.job }} keeps changing"
          action: "Look for slow disks (EstoqueLogSyncSlow), paused processes and packet loss."
      - alert: EstoqueStale
        expr: estoque_staleness_bound_seconds > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "reads at {{ $labels.instance }} may be {{ $value | humanizeDuration }} out of date"
          action: "The node is cut off from the leader, or can't keep up. It refuses reads with a tighter staleness bound. Run `estoque cluster status`."
      - alert: EstoqueApplyBehind
        expr: estoque_raft_commit_index - estoque_applied_position > 10000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize }} committed entries to apply"
          action: "Usually the node can't write its database fast enough: see EstoqueStoreBehind."
      - alert: EstoqueStoreBehind
        expr: estoque_applied_position - estoque_stored_position > 49152
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the database of {{ $labels.instance }} is {{ $value | humanize }} entries behind"
          action: "Check whether the disk is slow or nearly full. At 65536 entries the node stops applying, and writes then wait."
      - alert: EstoqueWritesRefused
        expr: estoque_writes_refused == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes, because a disk is full, locked or stalled"
          action: "`/readyz/write` names the disk and the cause. If the disk is full, free some space. Reads go on."
      # All nodes store the same data, so their disks fill on the same day. `for` ignores the short-lived space of a snapshot.
      - alert: EstoqueDiskFills
        expr: >-
          estoque_disk_free_bytes < estoque_disk_size_bytes / 10
          or estoque_disk_free_bytes < estoque_disk_size_bytes / 2 and predict_linear(estoque_disk_free_bytes[1d], 7 * 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B free: under 10%, or full within a week"
          action: "Enlarge the disk, or keep fewer days with `estoque retention keep`."
      - alert: EstoqueLogSyncSlow
        expr: rate(estoque_log_sync_seconds_total[5m]) / rate(estoque_log_syncs_total[5m]) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} to sync its log"
          action: "Every write waits for this sync on a majority of the nodes. Move the data directory to a faster disk."
      - alert: EstoqueLogGrows
        expr: estoque_log_bytes > 2147483648
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the log of {{ $labels.instance }} takes {{ $value | humanize1024 }}B"
          action: "The node retains entries that its database or a peer still lacks: see EstoqueStoreBehind and EstoquePeerDisconnected."
      - alert: EstoquePeerDisconnected
        expr: estoque_peer_connected == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no connection to {{ $labels.peer }}"
          action: "`estoque cluster status` shows the cause."
      - alert: EstoqueOutcomesUnknown
        expr: rate(estoque_requests_unknown_total[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} requests a second at {{ $labels.instance }} end with an unknown outcome"
          action: "Look for leader changes or overload. Clients must retry those requests with the same request id."
      - alert: EstoqueTurnedAway
        expr: rate(estoque_requests_turned_away_total[5m]) / (rate(estoque_requests_total[5m]) > 0) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects {{ $value | humanizePercentage }} of its requests before they reach the log"
          action: "Check for a missing leader, a full disk, or more load than the cluster can handle."
      - alert: EstoqueRequestsSlow
        expr: histogram_quantile(0.99, sum by (job, le) (rate(estoque_request_duration_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the 99th percentile of request latency in {{ $labels.job }} is {{ $value | humanizeDuration }}"
          action: "Check the load, and the time of log syncs (EstoqueLogSyncSlow)."
      - alert: EstoqueHTTPErrors
        expr: |
          sum by (job, instance) (rate(estoque_http_requests_total{class="5xx"}[5m]))
            / (sum by (job, instance) (rate(estoque_http_requests_total[5m])) > 0) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the HTTP requests at {{ $labels.instance }} fail"
          action: "A 503 means that the node can't provide a read's consistency level, or has reached a limit. The `reason` in the response says which."
      - alert: EstoqueFeedBehind
        expr: estoque_applied_position - estoque_feed_position > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the change feed of {{ $labels.instance }} is {{ $value | humanize }} positions behind"
          action: "The node's reader threads or HTTP threads are overloaded: check its CPU. Clients see the delay in the feed's bookmarks."
      - alert: EstoqueClientsCutOff
        expr: rate(estoque_http_connections_cut_off_total[5m]) > 0 or rate(estoque_rpc_connections_cut_off_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} closes the connections of clients that send or read too slowly"
          action: "Put a buffering proxy in front of its HTTP port, or raise --buffer-memory if the machine has memory to spare."
      - alert: EstoqueConnectionsReplaced
        expr: rate(estoque_rpc_connections_replaced_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is at its limit of gRPC connections, and closes idle ones"
          action: "Look for a program that opens a channel for each call (ss -tn shows its address). If all connections are needed, raise --connections-max."
      - alert: EstoqueFeedFull
        expr: rate(estoque_feed_watchers_rejected_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects new subscribers of its change feed"
          action: "Add a learner, or raise --watchers-max if the machine has memory to spare."
      - alert: EstoqueFeedResets
        expr: sum by (job, instance) (rate(estoque_feed_resets_total[5m])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} resets {{ $value | humanize }} change streams a second"
          action: "See the label `reason` of estoque_feed_resets_total: clients are too slow, their cursors are ahead of the node, or the feed has dropped changes that they need."
      - alert: EstoqueStoreSilent
        expr: max by (job) (estoque_store_silent) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} stores of {{ $labels.job }} have stopped reporting"
          action: "`/ops` names them. Check each store's link and agent; its allotted units can't be reserved online until it is back. See docs/runbooks.md#a-store-is-silent."
      - alert: EstoqueStoreForked
        expr: max by (job) (estoque_store_conflicts{kind="fork"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "a store of {{ $labels.job }} is frozen, because two databases have reported for it"
          action: "A copy or an old backup of the store's database was started. Choose the machine that stays, and run `estoque store reprovision` there. See docs/runbooks.md#a-store-is-frozen."
      - alert: EstoqueConflictsOpen
        # Every node reports the same conflicts. Forks have an alert of their own.
        expr: sum by (job) (max by (job, kind) (estoque_store_conflicts{kind!="fork"})) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} conflicts are open in {{ $labels.job }}"
          action: "`estoque conflict list` shows them. Stock figures may be wrong until each is resolved. See docs/runbooks.md#conflicts-are-open."
      - alert: EstoqueStoreQuarantine
        expr: max by (job) (estoque_store_quarantined) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} facts from stores of {{ $labels.job }} are in quarantine"
          action: "The nodes couldn't book these facts, or they were salvaged from an old database. Upgrade the nodes if the agents are newer, then use `estoque store quarantine list` and `replay`."
      - alert: EstoqueFactsRefused
        expr: sum by (job) (rate(estoque_fact_submissions_refused_total[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "stores of {{ $labels.job }} send facts faster than the cluster books them"
          action: "After a long outage this ends by itself; nothing is lost, and sales only arrive later. If it lasts, the nodes are too slow: raise --facts-share, or see docs/sizing.md."
      - alert: EstoqueCertificateEnds
        expr: estoque_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: critical}
        annotations:
          summary: "the certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          action: "Put a new certificate into its `--certificates` folder; the node loads it within ten seconds. After the expiry, nobody can connect to the node."
      - alert: EstoqueCertificateRejected
        expr: estoque_certificate_renewal_rejected == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has rejected the new files in its certificate folder"
          action: "Its log gives the cause and the remedy. The previous certificate stays in use, but correct the files before the node is restarted."
      - alert: EstoqueGrantsUnenforced
        expr: estoque_access_grants_unenforced > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} serves a ledger that has grants without enforcing them"
          action: "Anyone who reaches its ports can read and change everything. Restart it with `--access roles`."
      - alert: EstoqueBackupOld
        expr: time() - estoque_backup_timestamp_seconds > 26 * 3600
        labels: {severity: warning}
        annotations:
          summary: "the last verified backup of {{ $labels.instance }} is older than a day"
          action: "`journalctl -u estoque-backup` says why; `systemctl start estoque-backup` takes one."
      - alert: EstoqueBackupLacksVolumes
        expr: estoque_backup_volumes_missing > 0
        labels: {severity: warning}
        annotations:
          summary: "the last backup of {{ $labels.instance }} lacks {{ $value }} volumes"
          action: "A restore from it would lack old history. `journalctl -u estoque-backup` says which volumes are missing: put them back on a node, then take a backup."
      - alert: EstoqueArchiveBehind
        expr: estoque_archive_lag_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has archived nothing for five minutes"
          action: "Its log says why. Once that is fixed, the archive catches up by itself, if the node still has the entries."
      - alert: EstoqueArchiveGap
        expr: increase(estoque_archive_gaps_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "the archive of {{ $labels.instance }} lacks entries"
          action: "Take a backup now. A restore stops at the gap, unless another node has archived the missing entries."
      - alert: EstoqueVolumesFailing
        expr: estoque_volumes_failing == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't read or write its volumes"
          action: "Its log says why. Meanwhile old rows stay in the database, so the database grows."
      - alert: EstoqueVolumesMissing
        expr: estoque_volumes_missing > 0 and delta(estoque_volumes_missing[10m]) >= 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks volumes, and can't fetch them from another node"
          action: "Copy them back from a backup, or give up that history with --volumes-days."
      - alert: EstoqueDatabaseDamaged
        # The second condition catches damage that was found at startup, before the first scrape.
        expr: increase(estoque_store_damages_total[1h]) > 0 or (estoque_store_damages_total > 0 unless estoque_store_damages_total offset 1h)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damage in its database"
          action: "The node repairs itself with a snapshot from the leader. Check its disk and memory."
      - alert: EstoqueClockWrong
        expr: abs(estoque_clock_seconds_ahead) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off"
          action: "Correct the clock, and keep it synchronized (chrony, `timedatectl set-ntp true`). Holds are not affected, because they follow the majority's clocks."
      - alert: EstoqueClocksDisputed
        expr: max by (job) (estoque_clocks_disputed) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "no majority of the clocks of {{ $labels.job }} agrees"
          action: "Correct the clocks soon. Meanwhile the ledger keeps time by itself, and its time stops while all nodes are down."
      - alert: EstoqueLedgerTimeAhead
        expr: max by (job) (estoque_ledger_time_seconds_ahead) > 60
        for: 5m
        labels: {severity: info}
        annotations:
          summary: "the ledger's time of {{ $labels.job }} is {{ $value | humanizeDuration }} ahead"
          action: "Most clocks were ahead at the same time. The ledger's time corrects itself, which takes ten times the error. Meanwhile holds last 11% longer."
