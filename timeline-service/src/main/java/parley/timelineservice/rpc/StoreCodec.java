package parley.timelineservice.rpc;

import com.google.protobuf.UnsafeByteOperations;
import java.util.Map;
import parley.log.EntryCodec;
import parley.proto.store.Applied;
import parley.proto.store.Claimed;
import parley.proto.store.FrontendMessage;
import parley.proto.store.IsHeld;
import parley.proto.store.LogSlot;
import parley.proto.store.PrimaryMessage;
import parley.proto.store.ReadConfirmed;
import parley.proto.store.Registered;
import parley.proto.store.Released;
import parley.proto.store.Submit;
import parley.proto.store.Submitted;
import parley.timelineservice.primary.FromFrontend;
import parley.timelineservice.primary.PrimaryService;
import parley.timelineservice.primary.ToFrontend;
import parley.timelineservice.replica.ReplicaStatus;
import parley.timelineservice.state.reads.TimelineReads;

/** Converts the messages between frontends and replicas to protobuf and back. */
final class StoreCodec {

  /** The most names that one Hello has. */
  private static final int MAX_NAMES = 1_000;

  private StoreCodec() {}

  /**
   * Converts a frontend's message.
   *
   * @param clock tells the time that is written into commands
   * @throws IllegalArgumentException for a message that no frontend of this release sends
   */
  static FromFrontend fromProto(FrontendMessage proto, ClusterClock clock) {
    int names = proto.getHello().getNamesCount();
    int bytes = proto.getSubmit().getEntries().size();
    if (names > MAX_NAMES || bytes > PrimaryService.SUBMISSION_BYTES_MAX) {
      throw new IllegalArgumentException(
          "%d names or %d bytes of commands are more than a frontend sends at once"
              .formatted(names, bytes));
    }
    return switch (proto.getKindCase()) {
      case HELLO ->
          new FromFrontend.Hello(
              proto.getHello().getHost(),
              proto.getHello().getProducerId(),
              proto.getHello().getNamesList().stream().map(StoreCodec::name).toList(),
              proto.getHello().getComplete(),
              proto.getHello().getRegister(),
              proto.getHello().getReplaces(),
              proto.getHello().getPredecessor());
      case SUBMIT -> submit(proto.getSubmit(), clock.ms());
      case CONFIRM_READ -> new FromFrontend.ConfirmRead(proto.getConfirmRead().getId());
      case CLAIM ->
          new FromFrontend.Claim(
              proto.getClaim().getId(),
              name(proto.getClaim().getName()),
              proto.getClaim().getJoin());
      case RELEASE ->
          new FromFrontend.Release(proto.getRelease().getId(), proto.getRelease().getName());
      case HELD -> new FromFrontend.Held(proto.getHeld().getId(), proto.getHeld().getHeld());
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("A message of a kind that is not known here");
    };
  }

  /**
   * Checks the entries. Any that cannot be decoded would stop every replica once it is in the log.
   */
  private static FromFrontend.Submit submit(Submit proto, long timeMs) {
    byte[] entries = proto.getEntries().toByteArray();
    EntryCodec.check(entries, proto.getProducerId(), proto.getFirstSequence(), proto.getCount());
    EntryCodec.writeTimes(entries, timeMs);
    return new FromFrontend.Submit(
        proto.getProducerId(), proto.getFirstSequence(), proto.getCount(), entries, timeMs);
  }

  private static String name(String text) {
    if (text.length() > EntryCodec.NAME_CHARS_MAX) {
      throw new IllegalArgumentException("A name of " + text.length() + " characters is no user's");
    }
    return text;
  }

  static PrimaryMessage toProto(ToFrontend message) {
    PrimaryMessage.Builder proto = PrimaryMessage.newBuilder();
    switch (message) {
      case ToFrontend.Registered registered ->
          proto.setRegistered(
              Registered.newBuilder()
                  .setProducerId(registered.current())
                  .putAllLastSequences(registered.lastSequences()));
      case ToFrontend.Submitted submitted -> {
        Submitted.Builder builder =
            Submitted.newBuilder()
                .setFirstSequence(submitted.firstSequence())
                .setFirstIndex(submitted.firstIndex())
                .setTimeMs(submitted.timeMs());
        submitted.outcomes().forEach(outcome -> builder.addOutcomesValue(outcome.number()));
        proto.setSubmitted(builder);
      }
      case ToFrontend.Resend resend ->
          proto.setSubmitted(
              Submitted.newBuilder()
                  .setFirstSequence(resend.firstSequence())
                  .setResendFromSequence(resend.fromSequence()));
      case ToFrontend.ProducerFenced unknown ->
          proto.setSubmitted(
              Submitted.newBuilder()
                  .setFirstSequence(unknown.firstSequence())
                  .setProducerFenced(true));
      case ToFrontend.ReadConfirmed confirmed ->
          proto.setReadConfirmed(
              ReadConfirmed.newBuilder()
                  .setId(confirmed.id())
                  .setIndex(confirmed.index())
                  .setFormat(confirmed.format()));
      case ToFrontend.Claimed claimed ->
          proto.setClaimed(Claimed.newBuilder().setId(claimed.id()).setGranted(claimed.granted()));
      case ToFrontend.Released released ->
          proto.setReleased(Released.newBuilder().setId(released.id()));
      case ToFrontend.IsHeld isHeld ->
          proto.setIsHeld(IsHeld.newBuilder().setId(isHeld.id()).setName(isHeld.name()));
    }
    return proto.build();
  }

  /** Converts a status. {@code addresses} has the primary's address. */
  static parley.proto.store.StatusUpdate toProto(
      ReplicaStatus status, Map<Integer, String> addresses, boolean full, long timeMs) {
    return parley.proto.store.StatusUpdate.newBuilder()
        .setKnownFormat(EntryCodec.FORMAT)
        .setHost(status.host())
        .setEpoch(status.epoch())
        .setPrimaryHost(status.primaryHost())
        .setPrimaryAddress(addresses.getOrDefault(status.primaryHost(), ""))
        .setServing(status.serving())
        .setAppliedIndex(status.appliedIndex())
        .setAppliedSlot(status.appliedSlot())
        .setCommittedSlot(status.committedSlot())
        .setPrimarySilentMs(status.primarySilentMs())
        .setCluster(status.cluster())
        .setFull(full)
        .setTimeMs(timeMs)
        .setFormat(status.logFormat())
        .build();
  }

  static Applied toProto(TimelineReads.Run run) {
    return Applied.newBuilder()
        .setFirstIndex(run.firstIndex())
        .setCount(run.count())
        .setEntries(UnsafeByteOperations.unsafeWrap(run.entries()))
        .addAllUsers(run.users())
        .build();
  }

  static LogSlot toProto(TimelineReads.Slot slot) {
    return LogSlot.newBuilder()
        .setSlot(slot.slot())
        .setEpoch(slot.epoch())
        .setCount(slot.count())
        .setRestored(slot.restored())
        .setEntries(UnsafeByteOperations.unsafeWrap(slot.entries()))
        .build();
  }
}
