# Alert rules for Prometheus 2; `promtool test rules alerts_test.yml` tries them.
# Scrape each node's HTTP port in one job a cluster: the rules tell clusters apart by `job`, and know them by
# `estoque` in its name.
groups:
  - name: estoque
    rules:
      - alert: EstoqueNodeDown
        expr: up{job=~".*estoque.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          action: "Look at its process and its log. With a majority of nodes the cluster goes on; a lost disk needs `estoque cluster replace`."
      - alert: EstoqueNotWatched
        expr: absent(up{job=~".*estoque.*"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus has no Estoque node to scrape: no other alert can fire"
          action: "Look at its targets. Is the job there, with `estoque` in its name? Does what finds the nodes still find them?"
      - alert: EstoqueNoLeader
        # A node that tells nothing leads nobody: without that, a cluster that is down has no sum.
        expr: sum by (job) (estoque_raft_is_leader or 0 * up{job=~".*estoque.*"}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "no node of {{ $labels.job }} leads: nothing can be written"
          action: "See with `estoque cluster status` which nodes run and reach each other; a majority of voters must."
      - alert: EstoqueTwoLeaders
        expr: sum by (job) (estoque_raft_is_leader) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "several nodes of {{ $labels.job }} say that they lead"
          action: "A leader without its quorum steps down within an election timeout. Is one job scraping two clusters?"
      - alert: EstoqueLeadershipUnstable
        expr: max by (job) (increase(estoque_raft_leader_changes_total[15m])) > 6
        labels: {severity: warning}
        annotations:
          summary: "the leader of {{ $labels.job }} changes again and again"
          action: "Look for slow disks (EstoqueLogSyncSlow), paused processes and a network that loses packets."
      - alert: EstoqueStale
        expr: estoque_staleness_bound_seconds > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "what {{ $labels.instance }} shows may be {{ $value | humanizeDuration }} old"
          action: "It is cut off from the leader, or doesn't keep up. Readers that ask for a bound are refused there."
      - alert: EstoqueApplyBehind
        expr: estoque_raft_commit_index - estoque_applied_position > 10000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize }} committed entries to apply"
          action: "Usually its database can't be written fast enough: see EstoqueStoreBehind."
      - alert: EstoqueStoreBehind
        expr: estoque_applied_position - estoque_stored_position > 49152
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the database of {{ $labels.instance }} is {{ $value | humanize }} entries behind"
          action: "At 65536 apply waits, and then writes do. Is the disk slow or nearly full?"
      - alert: EstoqueWritesRefused
        expr: estoque_writes_refused == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes: a disk is full"
          action: "Make room; `/readyz/write` names the disk. Reads go on."
      # All nodes keep the same, so their disks are full on the same day. A copy of the state takes room for a while only.
      - alert: EstoqueDiskFills
        expr: >-
          estoque_disk_free_bytes < estoque_disk_size_bytes / 10
          or estoque_disk_free_bytes < estoque_disk_size_bytes / 2 and predict_linear(estoque_disk_free_bytes[1d], 7 * 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left: less than a tenth, or than a week takes"
          action: "Give it more room, or keep fewer days: `estoque retention keep`."
      - alert: EstoqueLogSyncSlow
        expr: rate(estoque_log_sync_seconds_total[5m]) / rate(estoque_log_syncs_total[5m]) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} needs {{ $value | humanizeDuration }} to make its log durable"
          action: "Every write waits for that on a majority of nodes. Move the log to a faster disk."
      - alert: EstoqueLogGrows
        expr: estoque_log_bytes > 2147483648
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the log of {{ $labels.instance }} takes {{ $value | humanize1024 }}B"
          action: "It is kept for what the database or a peer has not got: see EstoqueStoreBehind and EstoquePeerDisconnected."
      - alert: EstoquePeerDisconnected
        expr: estoque_peer_connected == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no connection to {{ $labels.peer }}"
          action: "`estoque cluster status` says why."
      - alert: EstoqueOutcomesUnknown
        expr: rate(estoque_requests_unknown_total[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't tell what became of {{ $value | humanize }} requests a second"
          action: "Their clients ask again with the same id. It comes with changes of the leader, or too many requests."
      - alert: EstoqueTurnedAway
        expr: rate(estoque_requests_turned_away_total[5m]) / (rate(estoque_requests_total[5m]) > 0) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} turns away {{ $value | humanizePercentage }} of the requests"
          action: "There is no leader, a disk is full, or there is more to do than the cluster can."
      - alert: EstoqueRequestsSlow
        expr: histogram_quantile(0.99, sum by (job, le) (rate(estoque_request_duration_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "one request in a hundred takes more than {{ $value | humanizeDuration }} in {{ $labels.job }}"
          action: "See EstoqueLogSyncSlow, and the load."
      - alert: EstoqueHTTPErrors
        expr: |
          sum by (job, instance) (rate(estoque_http_requests_total{class="5xx"}[5m]))
            / (sum by (job, instance) (rate(estoque_http_requests_total[5m])) > 0) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the HTTP requests at {{ $labels.instance }} fail"
          action: "503 is told when a read can't be had at its level, or there is too much of something: the problem's type says what."
      - alert: EstoqueFeedBehind
        expr: estoque_applied_position - estoque_feed_position > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the stream of changes of {{ $labels.instance }} is {{ $value | humanize }} positions behind"
          action: "Its bookmarks say so too. The node's readers' threads or its HTTP loops have no time."
      - alert: EstoqueClientsCutOff
        expr: rate(estoque_http_connections_cut_off_total[5m]) > 0 or rate(estoque_rpc_connections_cut_off_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cuts off clients that are slow to take its answers or to finish their requests"
          action: "Put a proxy that buffers before its HTTP port, or raise --buffer-memory if there is memory."
      - alert: EstoqueConnectionsReplaced
        expr: rate(estoque_rpc_connections_replaced_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has more gRPC connections than places, and closes idle ones"
          action: "Look for a program that opens a channel for each call (ss -tn shows its address); if all are meant, raise --connections-max."
      - alert: EstoqueFeedFull
        expr: rate(estoque_feed_watchers_rejected_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} turns away those who want to follow its changes"
          action: "Add a learner, or raise --watchers-max if there is memory."
      - alert: EstoqueFeedResets
        expr: sum by (job, instance) (rate(estoque_feed_resets_total[5m])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} resets {{ $value | humanize }} streams a second"
          action: "By the label `reason`: slow clients, cursors that wait in vain, or a feed that lost what it kept."
      - alert: EstoqueStoreSilent
        expr: max by (job) (estoque_store_silent) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} stores of {{ $labels.job }} are not heard of"
          action: "`/ops` names them. Check each store's link and agent; its allotted units can't be reserved online until it is back. See docs/runbooks.md#a-store-is-silent."
      - alert: EstoqueStoreForked
        expr: max by (job) (estoque_store_conflicts{kind="fork"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "two databases speak for one store of {{ $labels.job }}: the store is frozen"
          action: "A copy or an old backup of its database has spoken. Find out which one is true, and let that agent take over with a new epoch. See docs/runbooks.md#a-store-is-frozen."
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
          summary: "{{ $value | humanize }} facts of stores of {{ $labels.job }} are put aside"
          action: "They are of a kind or version that the nodes don't know, or were salvaged. Bring the nodes up to date, then replay them."
      - alert: EstoqueFactsRefused
        expr: sum by (job) (rate(estoque_fact_submissions_refused_total[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "stores of {{ $labels.job }} tell more than is taken in"
          action: "After a long outage this ends by itself, and nothing is lost meanwhile: what stores have sold is known later. If it doesn't end, the nodes are too slow for what happens in the stores."
      - alert: EstoqueCertificateEnds
        expr: estoque_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no valid certificate in {{ $value | humanizeDuration }}"
          action: "Put a new one into its `--certificates` folder: it is taken within ten seconds. Without one nobody connects to the node any more."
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
          summary: "the last proven backup of {{ $labels.instance }} is older than a day"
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
          action: "Its log says why. It catches up by itself while its log still has the entries."
      - alert: EstoqueArchiveGap
        expr: increase(estoque_archive_gaps_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "the archive of {{ $labels.instance }} lacks entries"
          action: "Take a backup now: a restore stops at the gap, unless another node has archived them."
      - alert: EstoqueVolumesFailing
        expr: estoque_volumes_failing == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't keep its volumes"
          action: "Its log says why. Old rows stay in its database meanwhile, which grows."
      - alert: EstoqueVolumesMissing
        expr: estoque_volumes_missing > 0 and delta(estoque_volumes_missing[10m]) >= 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks volumes, and gets none from the other nodes"
          action: "Put them back from a copy, or give them up with --volumes-days."
      - alert: EstoqueDatabaseDamaged
        # The last part is for damage that was found at a start, before the first scrape.
        expr: increase(estoque_store_damages_total[1h]) > 0 or (estoque_store_damages_total > 0 unless estoque_store_damages_total offset 1h)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found its database damaged"
          action: "It takes a copy from the leader by itself. Check its disk and memory."
      - alert: EstoqueClockWrong
        expr: abs(estoque_clock_seconds_ahead) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off"
          action: "Set it right, and have it kept right (chrony, `timedatectl set-ntp true`). Holds go by the clocks of the majority."
      - alert: EstoqueClocksDisputed
        expr: max by (job) (estoque_clocks_disputed) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "no majority of the clocks of {{ $labels.job }} agrees"
          action: "Set them right soon: the ledger's time runs on without them, and stands still while no node runs."
      - alert: EstoqueLedgerTimeAhead
        expr: max by (job) (estoque_ledger_time_seconds_ahead) > 60
        for: 5m
        labels: {severity: info}
        annotations:
          summary: "the ledger's time of {{ $labels.job }} is {{ $value | humanizeDuration }} ahead"
          action: "Clocks were wrong together. It comes back by itself, in ten times as long; holds last a ninth longer meanwhile."
