package parley.frontend.app;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.function.Consumer;
import parley.common.config.Settings;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.presence.LocalPresence;
import parley.frontend.replicas.CommandProducer;
import parley.frontend.replicas.EventDecoder;
import parley.frontend.replicas.OlderPosts;
import parley.frontend.replicas.PostJournal;
import parley.frontend.replicas.PrimaryLink;
import parley.frontend.replicas.ReadIndex;
import parley.frontend.replicas.ReplicaChannels;
import parley.frontend.replicas.ReplicaReader;
import parley.frontend.replicas.Replicas;
import parley.frontend.replicas.TailBacklog;
import parley.frontend.replicas.TimelineTail;
import parley.frontend.v1.timelines.HomeTimelineMessages;

/** The parts of a frontend that call the timeline services. All are owned by the loop. */
record ClusterLinks(
    Replicas replicas,
    AppliedTimeline timeline,
    TimelineTail tail,
    ReadIndex reads,
    ReplicaReader reader,
    CommandProducer producer,
    PostJournal journal,
    LocalPresence presence,
    PrimaryLink primary) {
  private static final int RETRY_MS = 250;
  private static final int OLDER_EVENTS_MS = 30_000;

  static ClusterLinks create(
      FrontendLoop loop,
      int host,
      ReplicaChannels channels,
      Settings settings,
      ByteBuffer journalFile,
      Consumer<String> onFenced) {
    long producerId = new SecureRandom().longs().filter(id -> id != 0).findFirst().orElseThrow();
    int silentMs = settings.primarySilentMs();
    Replicas replicas = new Replicas(loop, host, channels.byHost(), silentMs);
    EventDecoder decoder = new EventDecoder(new HomeTimelineMessages());
    AppliedTimeline timeline = new AppliedTimeline(new TailBacklog(loop, replicas, decoder));
    PostJournal journal = new PostJournal(journalFile, producerId);
    CommandProducer producer =
        new CommandProducer(producerId, settings.batchBytesMax(), loop::after, journal::onIssued);

    TimelineTail tail = new TimelineTail(loop, replicas, decoder, timeline);
    LocalPresence presence = new LocalPresence();
    ReadIndex reads = new ReadIndex(timeline);
    ReplicaReader reader = new ReplicaReader(loop, replicas, tail, timeline, reads);
    timeline.fanout().fetchBoostedPostsFrom(new OlderPosts(reader));

    PrimaryLink primary =
        new PrimaryLink(
            loop, replicas, producerId, silentMs, producer, journal, reads, presence, onFenced);
    loop.every(RETRY_MS, channels::retryBroken);
    return new ClusterLinks(
        replicas, timeline, tail, reads, reader, producer, journal, presence, primary);
  }

  void start(FrontendLoop loop) {
    replicas.start();
    tail.start();
    primary.start();
    loop.addWork(timeline.fanout()::turn);
    loop.every(OLDER_EVENTS_MS, timeline::dropOlderEvents);
  }

  boolean hasPrimary() {
    return timeline.isStarted() && primary.isOpen();
  }
}
