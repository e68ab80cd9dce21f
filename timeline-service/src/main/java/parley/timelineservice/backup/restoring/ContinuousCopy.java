package parley.timelineservice.backup.restoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import parley.common.config.BackupSettings;
import parley.common.host.BackupControl;
import parley.common.host.BackupCopy;
import parley.common.host.BackupLag;
import parley.common.host.ConfigurationArchive;
import parley.coordinator.supervision.HostArguments;
import parley.proto.store.BackupBase;
import parley.proto.store.BackupHeader;
import parley.proto.store.BackupProgress;
import parley.timelineservice.backup.file.BackupChain;
import parley.timelineservice.backup.file.FullBackup;

/**
 * Recognizes the newest state of a continuous copy, whose sign-ins a restore may keep. Only a
 * host's own backup folder and a destination are continuous. Any other copy of a folder may be
 * months old, and so is each state that lacks the evidence.
 */
record ContinuousCopy(HostArguments host, BackupSettings settings) {

  boolean endsWith(BackupChain chain) throws IOException {
    BackupControl control = new BackupControl(host.folder().path());
    BackupProgress progress = BackupLag.read(control.host()).progress();
    if (!settings.isOn()
        || settings.incrementSeconds() == 0
        || chain.gap().isPresent()
        || control.isRequested()
        || progress.containsWarnings(BackupLag.INCREMENTS)
        || progress.getSavedSlot() > chain.header().getLastSlot()) {
      return false;
    }
    Optional<BackupBase> base = control.base();
    if (base.isPresent()) {
      return isTip(chain, FullBackup.of(base.get()), base.get().getHeader());
    }
    // The host's folder is lost, so the backups must speak for themselves.
    Path folder = chain.name().toAbsolutePath().getParent();
    Path own = settings.folderOf(host.data(), host.hostId());
    List<FullBackup> all = FullBackup.newestFirst(folder);
    if (Files.exists(own) && Files.isSameFile(own, folder)) {
      Optional<BackupHeader> newest = all.get(0).anyHeader();
      return newest.isPresent() && isTip(chain, all.get(0), newest.get());
    }
    Path fetched = folder.resolve("..");
    Optional<BackupCopy> copy = BackupCopy.read(folder);
    return (copy.isPresent() ? copy : BackupCopy.read(fetched))
            .filter(it -> it.history().equals(BackupCopy.historyName(chain.header().getCluster())))
            .filter(it -> it.slot() <= chain.header().getLastSlot())
            .isPresent()
        // Without its settings, only increments show that the lost machine wrote any.
        && (Files.exists(fetched.resolve(ConfigurationArchive.NAME))
            || all.stream().anyMatch(backup -> Files.exists(backup.increment(1))));
  }

  private static boolean isTip(BackupChain chain, FullBackup backup, BackupHeader header)
      throws IOException {
    return backup.tip(header).filter(tip -> tip.getId() == chain.header().getId()).isPresent();
  }
}
