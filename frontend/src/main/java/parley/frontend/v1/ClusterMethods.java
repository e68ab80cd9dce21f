package parley.frontend.v1;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import parley.common.host.JoinProgress;
import parley.frontend.call.AccessControl;
import parley.frontend.call.Audience;
import parley.frontend.call.UnaryCall;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.ClusterHistory;
import parley.frontend.replicas.ClusterWatch;
import parley.frontend.v1.community.RestoreWorker;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.store.BackupStatus;
import parley.proto.store.RestoreStatus;
import parley.proto.store.StatusReply;
import parley.proto.v1.Cluster;
import parley.proto.v1.GetClusterRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers GetCluster. It needs no primary, because people ask most when there is none.
 *
 * @param ownHost the host that answers
 * @param addresses the addresses of all hosts, as {@code zoo.cfg} names them at present
 * @param pages the addresses of the hosts' pages
 * @param serviceNotice tells whether this host holds the service address
 */
public record ClusterMethods(
    FrontendLoop loop,
    ClusterWatch watch,
    ClusterHistory history,
    AccessControl access,
    int ownHost,
    Map<Integer, String> addresses,
    Map<Integer, String> pages,
    Supplier<String> serviceNotice) {
  public static final List<Rpc<ClusterMethods>> CALLS =
      List.of(
          Rpc.onLoop(ParleyGrpc.getGetClusterMethod(), "GET /v1/cluster", ClusterMethods::get)
              .needs(TokenScope.ANY)
              .allow(Audience.ANYBODY)
              .forMonitoring());

  /** A frontend that has just started learns within this time who may read. */
  private static final long SETTINGS_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final int LOOK_MS = 50;

  private static final long RESTORE_NOTICE_MS = TimeUnit.DAYS.toMillis(7);

  void get(UnaryCall<GetClusterRequest, Cluster> call, GetClusterRequest request) {
    call.timer().excuse();
    if (request.getWithHistory()) {
      history.ask(past -> call.guard(() -> ask(call, Optional.of(past))));
    } else {
      ask(call, Optional.empty());
    }
  }

  private void ask(UnaryCall<?, Cluster> call, Optional<ClusterHistory.Merged> past) {
    watch.ask(view -> call.guard(() -> answer(call, view, past)));
  }

  private void answer(
      UnaryCall<?, Cluster> call, ClusterWatch.View view, Optional<ClusterHistory.Merged> past) {
    // If no replica has ever answered, this frontend knows nothing about members.
    boolean hasNoSecrets =
        !access.knowsSettings() && view.hosts().stream().noneMatch(ClusterWatch.Host::answers);
    if (hasNoSecrets || access.mayRead(call.caller())) {
      // An older view cannot vouch for a write that the caller has just seen acknowledged.
      if (view.askedNanos() - call.startedNanos() < 0
          && view.hosts().stream().anyMatch(host -> hasCopiedAll(host.reply().getBackups()))) {
        call.after(LOOK_MS, () -> ask(call, past));
      } else {
        Cluster.Builder cluster = withKeyNotice(call, message(view)).toBuilder();
        past.map(ClusterMethods::history).ifPresent(cluster::setHistory);
        call.reply(cluster.build());
      }
    } else if (access.knowsSettings() || loop.nanoTime() - call.startedNanos() > SETTINGS_NANOS) {
      call.reply(withKeyNotice(call, forStrangers(message(view))));
    } else {
      call.after(LOOK_MS, () -> answer(call, view, past));
    }
  }

  private static Cluster withKeyNotice(UnaryCall<?, ?> call, Cluster cluster) {
    return cluster.toBuilder().setKeyNotice(call.services().thisHost().keyMode().notice()).build();
  }

  /** Keeps what a page needs to change hosts, and a monitor to warn. No number tells of members. */
  private static Cluster forStrangers(Cluster whole) {
    Cluster.Builder cluster =
        Cluster.newBuilder()
            .setAnsweringHost(whole.getAnsweringHost())
            .setServiceNotice(whole.getServiceNotice());
    if (whole.hasJoining()) {
      cluster.setJoining(whole.getJoining());
    }
    for (Cluster.Host host : whole.getHostsList()) {
      cluster
          .addHostsBuilder()
          .setId(host.getId())
          .setAddress(host.getAddress())
          .setRole(host.getRole())
          .setServing(host.getServing())
          .setEpoch(host.getEpoch())
          .setWebAddress(host.getWebAddress())
          .setProblem(host.getProblem());
    }
    return cluster.build();
  }

  private Cluster message(ClusterWatch.View view) {
    Cluster.Builder cluster =
        Cluster.newBuilder()
            .setUsers(view.users())
            .setPosts(view.posts())
            .setPostsPerSecond(view.postsPerSecond())
            .setAnsweringHost(ownHost)
            .setServiceNotice(serviceNotice.get());
    view.own().joining().map(ClusterMethods::joining).ifPresent(cluster::setJoining);
    view.hosts().stream()
        .map(ClusterWatch.Host::reply)
        .filter(ClusterMethods::hasRecentRestore)
        // Other hosts may lag, or still have the previous history.
        .max(Comparator.comparing(reply -> reply.getStatus().getServing()))
        .ifPresent(reply -> cluster.setRestore(restore(reply.getRestore())));
    if (view.lastChange() != null) {
      cluster.setLastChange(event(view.lastChange()));
    }
    for (ClusterWatch.Host host : view.hosts()) {
      Cluster.Host.Builder added = cluster.addHostsBuilder();
      StatusReply reply = host.reply();
      cluster.setLogFormat(Math.max(cluster.getLogFormat(), reply.getStatus().getFormat()));
      if (reply.hasBackups()) {
        added.setBackups(backups(reply.getBackups(), isCurrent(host, view)));
      }
      added
          .setId(host.id())
          .setAddress(addresses.getOrDefault(host.id(), ""))
          .setRole(reply.getRole())
          .setLag(host.lag())
          .setMemoryPercent(reply.getMemoryPercent())
          .setWebAddress(pages.getOrDefault(host.id(), ""))
          .setProblem(host.problem())
          .setVersion(reply.getVersion())
          .setServing(host.serves())
          .setEpoch(reply.getStatus().getEpoch())
          .setAppliedIndex(reply.getStatus().getAppliedIndex())
          .setCommittedSlot(reply.getStatus().getCommittedSlot())
          .setSessions(reply.getSessions())
          .setDataBytes(reply.getDataBytes())
          .setDiskFreeBytes(host.diskFreeBytes())
          .setSyncUs(reply.getSyncUs())
          .setZooKeeper(host.zooKeeper())
          .setPicturesToCopy(reply.getPicturesToCopy())
          .setSearchNotice(reply.getSearchNotice());
    }
    view.events().forEach(event -> cluster.addEvents(event(event)));
    return cluster.build();
  }

  private static Cluster.Joining joining(JoinProgress progress) {
    Cluster.Joining.Builder joining =
        Cluster.Joining.newBuilder().setStep(progress.step()).setPercent(progress.percent());
    progress.left().ifPresent(left -> joining.setSecondsLeft(left.toSeconds()));
    return joining.build();
  }

  private static boolean hasRecentRestore(StatusReply reply) {
    long ageMs = reply.getStatus().getTimeMs() - reply.getRestore().getTimeMs();
    return reply.hasRestore() && (reply.getRestore().getIndex() == 0 || ageMs < RESTORE_NOTICE_MS);
  }

  private static Cluster.Restore restore(RestoreStatus status) {
    Cluster.Restore.Builder restore =
        Cluster.Restore.newBuilder()
            .setSigningOut(RestoreWorker.isSigningOut(status))
            .setSignedOut(status.getSignOut().getFinished());
    PostMapping.timeIfAny(status.getNote().getMomentMs()).ifPresent(restore::setRestoredTime);
    return restore.build();
  }

  private static boolean hasCopiedAll(BackupStatus backups) {
    return backups.hasUncopiedSeconds() && backups.getUncopiedSeconds() == 0;
  }

  /** Without a primary's answer, nothing shows that a host has all acknowledged changes. */
  private static boolean isCurrent(ClusterWatch.Host host, ClusterWatch.View view) {
    return host.lag() == 0
        && (view.hosts().stream().allMatch(ClusterWatch.Host::answers)
            || view.hosts().stream().anyMatch(each -> each.reply().getStatus().getServing()));
  }

  /** A host that is not current cannot have copied the newest changes, whatever it believes. */
  private static Cluster.Backups backups(BackupStatus backups, boolean isCurrent) {
    Cluster.Backups.Builder message = Cluster.Backups.newBuilder();
    if (backups.hasUncopiedSeconds()) {
      message.setUncopiedSeconds(Math.max(isCurrent ? 0 : 1, backups.getUncopiedSeconds()));
    }
    return message
        .setDays(backups.getDays())
        .setExists(backups.getExists())
        .setAgeSeconds(backups.getAgeSeconds())
        .setOverdue(backups.getOverdue())
        .setHasCommand(backups.getHasCommand())
        .setIncrementSeconds(backups.getIncrementSeconds())
        .setHasDestination(backups.getHasDestination())
        .setCopyOverdue(backups.getCopyOverdue())
        .setNotice(backups.getNotice())
        .build();
  }

  private static Cluster.History history(ClusterHistory.Merged past) {
    Cluster.History.Builder message =
        Cluster.History.newBuilder().addAllSilentHosts(past.silentHosts());
    for (ClusterHistory.Entry entry : past.entries()) {
      message
          .addEventsBuilder()
          .setKindValue(entry.event().getKindValue())
          .setTime(PostMapping.time(Math.max(0, entry.event().getTimeMs())))
          .setText(entry.event().getText())
          .setHost(entry.host());
    }
    return message.build();
  }

  private static Cluster.Event event(ClusterWatch.Event event) {
    Cluster.Event.Builder told = Cluster.Event.newBuilder().setText(event.text());
    if (event.timeMs() > 0) {
      told.setTime(PostMapping.time(event.timeMs()));
    }
    return told.build();
  }
}
