package parley.timelineservice.rpc;

import com.google.common.base.Enums;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import parley.log.EntryCodec;
import parley.proto.replication.Identity.Backup;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Envelope;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Message;
import parley.timelineservice.replica.FormatAgreement;
import parley.timelineservice.replica.Identity;
import parley.timelineservice.state.PeerCheckStorage;

/**
 * Converts the replicas' messages to protobuf and back, so that the core does not know it. The
 * bytes of batches are wrapped on the way out, and copied once on the way in.
 */
final class MessageCodec {

  /** Far more slots than any pipeline has. An accepted slot does not stay uncommitted for long. */
  private static final int ACCEPTED_SLOTS_MAX = 65_536;

  private MessageCodec() {}

  static parley.proto.replication.Identity toProto(Identity identity) {
    return parley.proto.replication.Identity.newBuilder()
        .setHost(identity.host())
        .setIncarnation(identity.incarnation())
        .addAllVoters(identity.voters())
        .setCluster(identity.cluster())
        .setFormat(identity.offer().format())
        .setBackup(Backup.valueOf(identity.offer().backup().name()))
        .setDurableRecords(identity.fingerprint().durableRecords())
        .setAppliedIndex(identity.fingerprint().appliedIndex())
        .setDigest(identity.fingerprint().digest())
        .build();
  }

  static Identity fromProto(parley.proto.replication.Identity proto) {
    return new Identity(
        proto.getHost(),
        proto.getIncarnation(),
        new TreeSet<>(proto.getVotersList()),
        proto.getCluster(),
        new FormatAgreement.Offer(
            proto.getFormat(),
            Enums.getIfPresent(FormatAgreement.Backup.class, proto.getBackup().name())
                .or(FormatAgreement.Backup.NONE)),
        new PeerCheckStorage.LogFingerprint(
            proto.getDurableRecords(), proto.getAppliedIndex(), proto.getDigest()));
  }

  /**
   * @param durableRecords how many of the sender's records are durable
   * @param cluster the digest of its founders' record, or 0
   */
  static parley.proto.replication.Envelope toProto(
      Envelope envelope, long durableRecords, long cluster) {
    parley.proto.replication.Envelope.Builder proto =
        parley.proto.replication.Envelope.newBuilder()
            .setFrom(envelope.from())
            .setIncarnation(envelope.incarnation())
            .setDurableRecords(durableRecords)
            .setCluster(cluster);
    Message message = envelope.message();
    switch (message) {
      case Message.Hello hello -> proto.setHello(hello(hello));
      case Message.Prepare prepare -> proto.getPrepareBuilder().setEpoch(epoch(prepare.epoch()));
      case Message.Promise promise ->
          proto
              .getPromiseBuilder()
              .setEpoch(epoch(promise.epoch()))
              .setCommittedSlot(promise.committedSlot())
              .addAllAccepted(batches(promise.accepted()));
      case Message.Nack nack ->
          proto
              .getNackBuilder()
              .setRefused(epoch(nack.refused()))
              .setPromised(epoch(nack.promised()));
      case Message.Accept accept ->
          proto
              .getAcceptBuilder()
              .setEpoch(epoch(accept.epoch()))
              .setSlot(accept.slot())
              .setCount(accept.batch().count())
              .setEntries(wrap(accept.batch()))
              .setCommittedSlot(accept.committedSlot());
      case Message.Ack ack ->
          proto
              .getAckBuilder()
              .setEpoch(epoch(ack.epoch()))
              .setDurableSlot(ack.durableSlot())
              .setRound(ack.round())
              .setWantedSlot(ack.wantedSlot());
      case Message.Heartbeat heartbeat ->
          proto
              .getHeartbeatBuilder()
              .setEpoch(epoch(heartbeat.epoch()))
              .setLastSlot(heartbeat.lastSlot())
              .setCommittedSlot(heartbeat.committedSlot())
              .setRound(heartbeat.round())
              .setHasCommittedReproposals(heartbeat.hasCommittedReproposals());
      case Message.Fetch fetch -> proto.getFetchBuilder().setFromSlot(fetch.fromSlot());
      case Message.Chunk chunk ->
          proto
              .getChunkBuilder()
              .addAllSlots(batches(chunk.slots()))
              .setCommittedSlot(chunk.committedSlot());
    }
    return proto.build();
  }

  /**
   * Converts a message that has arrived. Refuses any message that could stop a replica, now or when
   * its batch is applied.
   *
   * @throws IllegalArgumentException for a message that no replica of this release sends
   */
  static Envelope fromProto(parley.proto.replication.Envelope proto) {
    Envelope envelope = new Envelope(proto.getFrom(), proto.getIncarnation(), message(proto));
    Message message = envelope.message();
    if (message instanceof Message.Prepare prepare) {
      requireOwn(prepare.epoch(), envelope);
    } else if (message instanceof Message.Accept accept) {
      requireOwn(accept.epoch(), envelope);
    } else if (message instanceof Message.Heartbeat heartbeat) {
      requireOwn(heartbeat.epoch(), envelope);
    } else if (message instanceof Message.Fetch fetch) {
      require(fetch.fromSlot() >= 1, "slots begin at 1");
    } else if (message instanceof Message.Promise promise) {
      for (AcceptedBatch accepted : promise.accepted()) {
        long above = accepted.slot() - promise.committedSlot();
        require(above >= 1 && above <= ACCEPTED_SLOTS_MAX, "accepted far from what is committed");
      }
    }
    return envelope;
  }

  /** Refuses a message about an epoch that its sender does not lead. */
  private static void requireOwn(Epoch epoch, Envelope envelope) {
    require(
        epoch.host() == envelope.from() && epoch.incarnation() == envelope.incarnation(),
        "epoch " + epoch + " is led by another host");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException("this is no message of a replica: " + otherwise);
    }
  }

  /** Refuses a number that is too high. Slots and numbers are unsigned on the wire. */
  private static long positive(long number) {
    require(number >= 0, "a number beyond all bounds");
    return number;
  }

  private static Message message(parley.proto.replication.Envelope proto) {
    return switch (proto.getMessageCase()) {
      case HELLO -> hello(proto.getHello());
      case PREPARE -> new Message.Prepare(epoch(proto.getPrepare().getEpoch()));
      case PROMISE ->
          new Message.Promise(
              epoch(proto.getPromise().getEpoch()),
              positive(proto.getPromise().getCommittedSlot()),
              accepted(proto.getPromise().getAcceptedList()));
      case NACK ->
          new Message.Nack(
              epoch(proto.getNack().getRefused()), epoch(proto.getNack().getPromised()));
      case ACCEPT ->
          new Message.Accept(
              epoch(proto.getAccept().getEpoch()),
              positive(proto.getAccept().getSlot()),
              batch(proto.getAccept().getCount(), proto.getAccept().getEntries()),
              positive(proto.getAccept().getCommittedSlot()));
      case ACK ->
          new Message.Ack(
              epoch(proto.getAck().getEpoch()),
              positive(proto.getAck().getDurableSlot()),
              positive(proto.getAck().getRound()),
              positive(proto.getAck().getWantedSlot()));
      case HEARTBEAT ->
          new Message.Heartbeat(
              epoch(proto.getHeartbeat().getEpoch()),
              positive(proto.getHeartbeat().getLastSlot()),
              positive(proto.getHeartbeat().getCommittedSlot()),
              positive(proto.getHeartbeat().getRound()),
              proto.getHeartbeat().getHasCommittedReproposals());
      case FETCH -> new Message.Fetch(positive(proto.getFetch().getFromSlot()));
      case CHUNK ->
          new Message.Chunk(
              accepted(proto.getChunk().getSlotsList()),
              positive(proto.getChunk().getCommittedSlot()));
      case MESSAGE_NOT_SET ->
          throw new IllegalArgumentException(
              "Host " + proto.getFrom() + " sent a message of a kind that is not known here");
    };
  }

  private static parley.proto.replication.Hello hello(Message.Hello hello) {
    return parley.proto.replication.Hello.newBuilder()
        .setState(
            switch (hello.memberState()) {
              case EMPTY -> parley.proto.replication.Hello.MemberState.EMPTY;
              case NEWCOMER -> parley.proto.replication.Hello.MemberState.NEWCOMER;
              case VOTER -> parley.proto.replication.Hello.MemberState.VOTER;
            })
        .setPromised(epoch(hello.promised()))
        .setCommittedSlot(hello.committedSlot())
        .setHeardIncarnation(hello.heardIncarnation())
        .putAllFounders(hello.founders())
        .setBackup(hello.backup())
        .build();
  }

  private static Message.Hello hello(parley.proto.replication.Hello proto) {
    Message.MemberState memberState =
        switch (proto.getState()) {
          case EMPTY -> Message.MemberState.EMPTY;
          case NEWCOMER -> Message.MemberState.NEWCOMER;
          case VOTER -> Message.MemberState.VOTER;
          case UNRECOGNIZED ->
              throw new IllegalArgumentException(
                  "Member state " + proto.getStateValue() + " is not known here");
        };
    Map<Integer, Long> founders = new LinkedHashMap<>(proto.getFoundersMap());
    return new Message.Hello(
        memberState,
        epoch(proto.getPromised()),
        positive(proto.getCommittedSlot()),
        proto.getHeardIncarnation(),
        founders,
        proto.getBackup());
  }

  private static parley.proto.replication.Epoch epoch(Epoch epoch) {
    return parley.proto.replication.Epoch.newBuilder()
        .setNumber(epoch.number())
        .setHost(epoch.host())
        .setIncarnation(epoch.incarnation())
        .build();
  }

  private static Epoch epoch(parley.proto.replication.Epoch proto) {
    return new Epoch(positive(proto.getNumber()), proto.getHost(), proto.getIncarnation());
  }

  private static List<parley.proto.replication.AcceptedBatch> batches(List<AcceptedBatch> batches) {
    List<parley.proto.replication.AcceptedBatch> protos = new ArrayList<>(batches.size());
    for (AcceptedBatch accepted : batches) {
      protos.add(
          parley.proto.replication.AcceptedBatch.newBuilder()
              .setSlot(accepted.slot())
              .setEpoch(epoch(accepted.epoch()))
              .setCount(accepted.batch().count())
              .setEntries(wrap(accepted.batch()))
              .build());
    }
    return protos;
  }

  private static List<AcceptedBatch> accepted(List<parley.proto.replication.AcceptedBatch> protos) {
    List<AcceptedBatch> batches = new ArrayList<>(protos.size());
    for (parley.proto.replication.AcceptedBatch proto : protos) {
      batches.add(
          new AcceptedBatch(
              positive(proto.getSlot()),
              epoch(proto.getEpoch()),
              batch(proto.getCount(), proto.getEntries())));
    }
    return List.copyOf(batches);
  }

  private static ByteString wrap(Batch batch) {
    return UnsafeByteOperations.unsafeWrap(batch.bytes());
  }

  /** Refuses a batch that cannot be decoded. It would stop every replica that applies it. */
  private static Batch batch(int count, ByteString entries) {
    byte[] bytes = entries.toByteArray();
    require(EntryCodec.decode(bytes).size() == count, "a batch does not hold what it says");
    return new Batch(count, bytes);
  }
}
