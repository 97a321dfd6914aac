# Prometheus alert rules. They expect one scrape job for each cluster, with a name that begins with "quorate".
# See docs/reference/monitoring.md.
groups:
  - name: quorate
    rules:
      - alert: QuorateNoLeader
        # With `up`, a cluster in which no replica answers counts too.
        expr: count by (job) (up{job=~"quorate.*"}) unless on (job) (quorate_is_leader == 1)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The cluster has no leader, so writes and linearizable reads fail. Start a majority of the replicas.
      - alert: QuorateDiverged
        expr: quorate_diverged == 1
        labels: { severity: critical }
        annotations:
          summary: Two replicas have different states after the same log entries. Follow "The alarm" in docs/reference/failures.md.
      - alert: QuorateStateFault
        expr: quorate_state_fault == 1
        labels: { severity: critical }
        annotations:
          summary: The custom state machine has a bug, so its log may grow or its deadlines may not pass. "quorate status" names the value or the error.
      - alert: QuorateDiskFull
        expr: quorate_space_low == 1
        labels: { severity: critical }
        annotations:
          summary: The disk is full, and the replica runs on its reserve. Free some space, or delete keys and compact.
      - alert: QuorateWritesRefused
        expr: quorate_writes_refused == 1
        labels: { severity: critical }
        annotations:
          summary: No majority has disk space, so writes are refused. Reads and deletions work. Free some space, or delete keys and compact.
      - alert: QuorateBehindForSpace
        expr: quorate_behind_for_space == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The replica has no disk space to follow the leader, so it counts as failed. Free some space, or replace it.
      - alert: QuorateRepairStuck
        expr: quorate_repairing == 1
        for: 30m
        labels: { severity: critical }
        annotations:
          summary: The replica has a damaged disk, and its repair has not finished. Follow "When a replica needs you" in the guide on disks.
      - alert: QuorateDiskDamaged
        # Not increase(): damage that a start finds is counted before the first scrape.
        expr: quorate_damage_found_total > 0
        labels: { severity: warning }
        annotations:
          summary: The replica has found damage on its disk since its process started. Its stderr names the file. Check the hardware.
      - alert: QuorateReplicaDown
        expr: up{job=~"quorate.*"} == 0
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: The replica does not answer. Start it, or replace it if its disk is lost.
      - alert: QuorateReplicaCutOff
        expr: quorate_has_leader == 0 and on (job) quorate_is_leader == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The replica runs but does not follow the leader, so it counts as failed. Stop no other replica. "quorate status" names the cause.
      - alert: QuoratePeerUnreachable
        expr: quorate_sessions_open < on (job) group_left count by (job) (quorate_sessions_open) - 1
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: The replica has no connection to another running replica. Check the peer ports and the certificates.
      - alert: QuorateFrequentElections
        expr: max by (job) (changes(quorate_term[15m])) > 4
        labels: { severity: warning }
        annotations:
          summary: The cluster keeps electing leaders. Look for a bad link, a slow disk or too little CPU.
      - alert: QuorateApplyBacklog
        expr: quorate_commit_index - quorate_applied_index > 5000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The replica applies commands more slowly than they arrive. Give it more CPU, or reduce the load.
      - alert: QuorateFollowerLags
        expr: max by (job) (quorate_applied_index) - on (job) group_right quorate_applied_index > 50000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The replica stays far behind the others. Check its disk and its network.
      - alert: QuorateOverloaded
        expr: quorate_commands_waiting > 1000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Many commands wait to be applied. Reduce the load.
      - alert: QuorateRequestsFailing
        # "not leader" only redirects a client.
        expr: >-
          sum without (code) (rate(quorate_requests_total{code!~"ok|not leader"}[5m]))
          > 0.05 * sum without (code) (rate(quorate_requests_total[5m]))
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: More than 5 % of the requests fail. The label "code" of quorate_requests_total gives the reason.
      - alert: QuorateRequestsSlow
        expr: histogram_quantile(0.99, rate(quorate_request_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: More than 1 % of the requests take over 0.5 seconds. Check the disk, the network and the load.
      - alert: QuorateSlowDisk
        expr: quorate_sync_pending_seconds > 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Writes to the log take more than a second. Use a faster disk, or raise electionTimeoutMs.
      - alert: QuorateEventLoopStalled
        # A maximum stays until it is reset, so only a new one counts.
        expr: quorate_event_loop_delay_max_seconds > 0.3 and delta(quorate_event_loop_delay_max_seconds[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: The replica did not respond for more than 0.3 seconds. Give it more CPU, or look for a slow command.
      - alert: QuorateDiskFillingUp
        expr: quorate_disk_free_bytes < 2 * (quorate_log_bytes + quorate_files_bytes)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The free disk space is less than twice the data directory. Enlarge the volume.
      - alert: QuorateQuotaNearlyUsed
        expr: quorate_store_bytes > 0.8 * quorate_store_quota_bytes
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The store has used 80 % of its quota. Delete keys, or raise quotaBytes. With retention off, compact.
      - alert: QuorateCertificateExpiring
        expr: quorate_certificate_expires_seconds - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: The replica's certificate or its authority expires within 30 days. Renew it.
      - alert: QuorateBackupMissing
        # A replica forgets the last backup when it restarts, so earlier samples count too. A cluster that has been
        # monitored for less than 26 hours has not missed a backup yet.
        expr: >-
          count by (job) (up{job=~"quorate.*"})
          and on (job) count_over_time(up[1d] offset 26h)
          unless on (job) max_over_time(quorate_backup_verified_seconds[26h]) > time() - 26 * 3600
        labels: { severity: warning }
        annotations:
          summary: No backup of "quorate snapshot save --keep" has succeeded for 26 hours. Read the log of quorate-backup, or schedule backups.
      - alert: QuorateConnectionsRefused
        expr: rate(quorate_clients_refused_total[5m]) + rate(quorate_connections_refused_total[5m]) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The replica keeps refusing connections. Its stderr gives the reason.
      - alert: QuorateMixedVersions
        expr: count by (job) (count by (job, version) (quorate_build_info)) > 1
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: The replicas have run different releases for a day. Complete the upgrade.
