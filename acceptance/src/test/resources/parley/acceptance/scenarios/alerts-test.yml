# For promtool, beside alerts.yml.
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: a cluster that is well wakes nobody
    interval: 15s
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: '1x480'}
      - {series: 'parley_primary{instance="a"}', values: '1x480'}
      - {series: 'parley_primary{instance="b"}', values: '0x480'}
      - {series: 'parley_up{instance="a", process="frontend"}', values: '1x480'}
      - {series: 'parley_disk_free_bytes{instance="a"}', values: '80000000000x480'}
      - {series: 'parley_process_starts_total{instance="a", process="frontend"}', values: '3x480'}
      - {series: 'parley_release{instance="a", version="1"}', values: '1x480'}
      - {series: 'parley_release{instance="b", version="1"}', values: '1x480'}
    alert_rule_test:
      - {eval_time: 110m, alertname: ParleyNoPrimary}
      - {eval_time: 110m, alertname: ParleyHostSilent}
      - {eval_time: 110m, alertname: ParleyProcessDown}
      - {eval_time: 110m, alertname: ParleyDiskNearlyFull}
      - {eval_time: 110m, alertname: ParleyRestarts}
      - {eval_time: 110m, alertname: ParleyReleasesDiffer}

  - name: without a primary somebody is woken, but not for an election
    interval: 15s
    input_series:
      - {series: 'parley_primary{instance="a"}', values: '1x8 0x1 1x8 0x20'}
      - {series: 'parley_primary{instance="b"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 150s, alertname: ParleyNoPrimary}
      - eval_time: 6m
        alertname: ParleyNoPrimary
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "There is no primary: posts wait. `parley status` says why."

  - name: hosts that are all silent have no primary either
    interval: 15s
    input_series:
      - {series: 'up{job="parley", instance="a"}', values: '0x40'}
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleyNoPrimary
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "There is no primary: posts wait. `parley status` says why."

  - name: a disk that fills is told of days before
    interval: 1m
    input_series:
      - {series: 'parley_disk_free_bytes{instance="a"}', values: '80000000000-20000000x600'}
    alert_rule_test:
      - eval_time: 7h
        alertname: ParleyDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The disk of a has 66.68GiB left, or will be full within three days.

  - name: an old backup and lost files alert, but a host without backups does not
    interval: 1m
    input_series:
      - {series: 'parley_backup_age_seconds{instance="a"}', values: '129000+60x40'}
      - {series: 'parley_backup_age_seconds{instance="b"}', values: '86000+60x40'}
      - {series: 'parley_backup_age_seconds{instance="c"}', values: 'NaN+0x40'}
      - {series: 'parley_pictures_lost{instance="a"}', values: '2x40'}
    alert_rule_test:
      - {eval_time: 20m, alertname: ParleyBackupTooOld}
      - eval_time: 30m
        alertname: ParleyBackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a has completed no backup for more than 36 hours. `parley status` says why."
      - eval_time: 30m
        alertname: ParleyFilesLost
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: No host has the files of 2 pictures or documents. Copy them from a backup.

  - name: a late copy alerts, unless it catches up soon
    interval: 1m
    input_series:
      - {series: 'parley_backup_copy_overdue{instance="a"}', values: '1x10'}
      - {series: 'parley_backup_copy_overdue{instance="b"}', values: '1x3 0x6'}
    alert_rule_test:
      - {eval_time: 3m, alertname: ParleyBackupCopyLate}
      - eval_time: 6m
        alertname: ParleyBackupCopyLate
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a is late in copying its backups off the machine. `parley status` says why."

  - name: a damaged copy alerts, unless the host cures it soon
    interval: 1m
    input_series:
      - {series: 'parley_backup_copy_faulty{instance="a"}', values: '1x20'}
      - {series: 'parley_backup_copy_faulty{instance="b"}', values: '1x5 0x14'}
    alert_rule_test:
      - eval_time: 16m
        alertname: ParleyBackupCopyFaulty
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The copy of the backups of a is damaged, or keeps deleted content. `parley status` says why."

  - name: backups that have ended alert until an operator confirms it
    interval: 1m
    input_series:
      - {series: 'parley_backups_ended{instance="a"}', values: '1x20 0x10'}
    alert_rule_test:
      - eval_time: 20m
        alertname: ParleyBackupsEnded
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "No host makes daily backups any more. Set backup.folder on a voter, or run `parley backup --confirm-off`."
      - {eval_time: 25m, alertname: ParleyBackupsEnded}

  - name: what dies again and again
    interval: 1m
    input_series:
      - {series: 'parley_process_starts_total{instance="a", process="coordinator"}', values: '1+1x20'}
    alert_rule_test:
      - eval_time: 20m
        alertname: ParleyRestarts
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, process: coordinator}
            exp_annotations:
              summary: The coordinator of a dies again and again. The coordinator's log says by what.

  - name: the threshold follows the certificate's lifetime
    interval: 1m
    input_series:
      - {series: 'parley_certificate_expiry_timestamp_seconds{instance="fresh"}', values: '518400+0x120'}
      - {series: 'parley_certificate_warning_seconds{instance="fresh"}', values: '129600+0x120'}
      - {series: 'parley_certificate_expiry_timestamp_seconds{instance="overdue"}', values: '93600+0x120'}
      - {series: 'parley_certificate_warning_seconds{instance="overdue"}', values: '129600+0x120'}
    alert_rule_test:
      - eval_time: 2h
        alertname: ParleyCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, instance: overdue}
            exp_annotations:
              summary: "The certificate of overdue expires in 1d 0h 0m 0s. Then browsers and apps refuse it: renew it."

  - name: slow and failed calls wake somebody if they last, but not for one failover
    interval: 15s
    input_series:
      - {series: 'parley_slow_calls_total{instance="a", cause="commit"}', values: '0+5x80'}
      - {series: 'parley_slow_calls_total{instance="b", cause="primary"}', values: '0x10 900x70'}
      - {series: 'parley_call_seconds_count{instance="a", outcome="failed"}', values: '0+5x80'}
      - {series: 'parley_call_seconds_count{instance="b", outcome="refused"}', values: '0+5x80'}
    alert_rule_test:
      - eval_time: 14m
        alertname: ParleySlowCalls
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, cause: commit}
            exp_annotations:
              summary: "Calls at a are slow, and the cause is commit. `parley status --history` says more."
      - eval_time: 14m
        alertname: ParleyCallsFail
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a cannot answer calls. `parley status` says why."
