# Alerts for Prometheus. In prometheus.yml:
#
#   rule_files: [alerts.yml]
#   scrape_configs:
#     - job_name: parley
#       static_configs:
#         - targets: ['host1:8055', 'host2:8055', 'host3:8055']
#       # With tls.certificate in parley.conf; the targets then need the names that the certificate has:
#       # scheme: https
#
# design/operators/monitoring.md says what each name means and what to do.
groups:
  - name: parley
    rules:
      - alert: ParleyNoPrimary
        expr: (sum(parley_primary) or vector(0)) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "There is no primary: posts wait. `parley status` says why."

      - alert: ParleyHostSilent
        expr: up{job="parley"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} gives no answer. The others go on; one more, and nothing can be committed."

      - alert: ParleyProcessDown
        expr: parley_up == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.process }} of {{ $labels.instance }} does not answer. `parley status` says why."

      - alert: ParleyRestarts
        expr: increase(parley_process_starts_total[15m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.process }} of {{ $labels.instance }} dies again and again. The coordinator's log says by what."

      - alert: ParleyStorageDamaged
        expr: parley_storage_damaged == 1
        labels: {severity: critical}
        annotations:
          summary: "The data of {{ $labels.instance }} is damaged, or differs from its log. `parley status` says what to do."

      - alert: ParleyStorageRepaired
        expr: increase(parley_storage_repairs_total[1d]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has repaired its data. Read the timeline service's log, and check the disk and memory."

      - alert: ParleyElections
        expr: sum(increase(parley_elections_total[1h])) > 5
        labels: {severity: warning}
        annotations:
          summary: The primary changes often. The labels of parley_elections_total say why.

      - alert: ParleyDiskNearlyFull
        expr: >-
          parley_disk_free_bytes < 2e9
          or parley_disk_free_bytes and predict_linear(parley_disk_free_bytes[6h], 3 * 86400) < 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left, or will be full within three days."

      - alert: ParleySlowDisk
        expr: histogram_quantile(0.99, rate(parley_log_sync_seconds_bucket[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Writes to the log of {{ $labels.instance }} take {{ $value | humanizeDuration }}. Every post waits for two of three disks."

      - alert: ParleySlowCommits
        expr: histogram_quantile(0.99, rate(parley_commit_seconds_bucket[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Of 100 batches one takes longer than {{ $value | humanizeDuration }} to be committed."

      - alert: ParleySlowCalls
        expr: rate(parley_slow_calls_total[5m]) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Calls at {{ $labels.instance }} are slow, and the cause is {{ $labels.cause }}. `parley status --history` says more."

      - alert: ParleyCallsFail
        expr: sum by (instance) (rate(parley_call_seconds_count{outcome="failed"}[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot answer calls. `parley status` says why."

      - alert: ParleyLag
        expr: parley_lag_commands > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} commands behind the primary and does not catch up."

      - alert: ParleyMemoryForUsers
        expr: parley_graph_memory_ratio > 0.8
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} will soon refuse new users and follows. Raise timeline.memory.mb on all hosts."

      - alert: ParleyClientMemory
        expr: parley_client_memory_bytes > 0.8 * parley_client_memory_limit_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clients of {{ $labels.instance }} read too slowly; soon those that hold most are disconnected."

      - alert: ParleyCertificateExpires
        expr: parley_certificate_expiry_timestamp_seconds - time() < parley_certificate_warning_seconds
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}. Then browsers and apps refuse it: renew it."

      - alert: ParleyBackupTooOld
        expr: parley_backup_age_seconds > 36 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has completed no backup for more than 36 hours. `parley status` says why."

      - alert: ParleyBackupCopyLate
        expr: parley_backup_copy_overdue > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is late in copying its backups off the machine. `parley status` says why."

      - alert: ParleyBackupCopyFaulty
        expr: parley_backup_copy_faulty > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The copy of the backups of {{ $labels.instance }} is damaged, or keeps deleted content. `parley status` says why."

      - alert: ParleyBackupsEnded
        expr: max(parley_backups_ended) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "No host makes daily backups any more. Set backup.folder on a voter, or run `parley backup --confirm-off`."

      - alert: ParleyInternalErrors
        expr: increase(parley_internal_errors_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A bug has failed a call or a background job at {{ $labels.instance }}. `parley report` collects the logs for a bug report."

      - alert: ParleyMailOutage
        expr: max(parley_mail_outage) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The mail server takes no mail, so password resets do not arrive. `parley status` says why."

      - alert: ParleyFilesLost
        expr: max(parley_pictures_lost) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "No host has the files of {{ $value }} pictures or documents. Copy them from a backup."

      - alert: ParleyReleasesDiffer
        expr: count(count by (version) (parley_release)) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The hosts run different releases. Finish the upgrade, or go back.
