package parley.frontend.hw2;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.grpc.Metadata;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Refusals;
import parley.frontend.call.UnaryCall;
import parley.frontend.error.Requester;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.proto.hw2.ListReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.UsersRequest;

/**
 * Answers List: first the users whom the caller follows, then all users from the oldest on, as many
 * as fit. The second part is the same for all callers, and is kept here in encoded form.
 *
 * <p>The host reads the second part, because no block may hide a user from all callers. The caller
 * reads the first part afterwards, so a replica refuses a caller who is out by then.
 *
 * <p>An answer may take some megabytes while it is made. So answers are made one after the other.
 * Owned by the loop.
 */
final class ListMethod {
  /** The default limit of gRPC's clients for one message. */
  static final int BYTES_MAX = 4 << 20;

  /** Reports that names are missing, because the fixed reply has no field for that. */
  static final Metadata.Key<String> TRUNCATED =
      Metadata.Key.of("parley-truncated", Metadata.ASCII_STRING_MARSHALLER);

  /** Names are added in portions of this size, completely or not at all. */
  static final int PORTION = 100;

  /** With less room than this, no further names are read. */
  private static final int NAME_BYTES_MAX = 1_024;

  private record Question(UnaryCall<?, byte[]> call, String caller) {}

  /**
   * The encoded names of the first users. Each portion but the last has {@link #PORTION} of them.
   */
  private final List<ByteString> portions = new ArrayList<>();

  private int users;
  private long bytes;

  /** The lowest user id that is not in {@link #portions} yet. */
  private long nextId;

  /** How many users had changed when {@link #portions} was read. */
  private int changedUsers;

  private final FrontendServices services;
  private final ArrayDeque<Question> waiting = new ArrayDeque<>();
  private boolean busy;

  ListMethod(FrontendServices services) {
    this.services = services;
  }

  /**
   * @param caller a user who exists
   */
  void answer(UnaryCall<?, byte[]> call, String caller) {
    waiting.add(new Question(call, caller));
    answerNext();
  }

  private void answerNext() {
    while (!busy && !waiting.isEmpty()) {
      Question question = waiting.poll();
      if (question.call.isPending()) {
        busy = true;
        addAll(question);
      }
    }
  }

  private void addJoined(Question question, ByteString before, long from) {
    Runnable refuse =
        () -> {
          question.call.refuse(Refusals.notMember(question.call.caller()));
          onAnswered();
        };
    services.ask(
        question.call.caller().reader(refuse),
        Queries.followees(
            FolloweesRequest.newBuilder()
                .setUser(question.caller)
                .setWithNames(true)
                .setBehindIndex(from)
                .setLimit(Queries.NAMES_MAX)),
        requester(question),
        page -> {
          int field = ListReply.JOINED_ROOMS_FIELD_NUMBER;
          ByteString joined =
              before.concat(encode(field, page.getNamesList(), BYTES_MAX - before.size()));
          if (!page.getMore() || joined.size() > BYTES_MAX - NAME_BYTES_MAX) {
            reply(question, joined);
          } else {
            addJoined(question, joined, Iterables.getLast(page.getSinceList()));
          }
        });
  }

  /**
   * Reads the users who were created since the last List, unless the first ones already fill an
   * answer.
   */
  private void addAll(Question question) {
    if (changedUsers != services.timeline().changedUsers()) {
      changedUsers = services.timeline().changedUsers();
      portions.clear();
      users = 0;
      bytes = 0;
      nextId = 0;
    }
    if (bytes > BYTES_MAX) {
      addJoined(question, ByteString.EMPTY, 0);
      return;
    }
    services.ask(
        Reader.HOST,
        Queries.users(
            UsersRequest.newBuilder().setFrom(Math.toIntExact(nextId)).setLimit(Queries.NAMES_MAX)),
        requester(question),
        page -> {
          add(page.getNamesList());
          nextId = page.getNext();
          if (page.getMore()) {
            addAll(question);
          } else {
            addJoined(question, ByteString.EMPTY, 0);
          }
        });
  }

  private void add(List<String> names) {
    int from = 0;
    while (from < names.size()) {
      int to = Math.min(names.size(), from + PORTION - users % PORTION);
      addToPortion(names.subList(from, to));
      from = to;
    }
  }

  private void addToPortion(List<String> names) {
    ByteString encoded = encode(ListReply.ALL_ROOMS_FIELD_NUMBER, names, BYTES_MAX);
    int last = users / PORTION;
    if (last == portions.size()) {
      portions.add(encoded);
    } else {
      portions.set(last, ByteString.copyFrom(portions.get(last).concat(encoded).toByteArray()));
    }
    users += names.size();
    bytes += encoded.size();
  }

  private void reply(Question question, ByteString joined) {
    ByteString reply = joined;
    Metadata headers = new Metadata();
    for (ByteString portion : portions) {
      if (reply.size() + portion.size() > BYTES_MAX) {
        headers.put(TRUNCATED, "the list exceeds 4 MB: use parley.v1.Parley/ListUsers");
        break;
      }
      reply = reply.concat(portion);
    }
    question.call.reply(reply.toByteArray(), headers);
    onAnswered();
  }

  /** Always waits, because the next question begins only after this one. */
  private Requester requester(Question question) {
    return Requester.of(
        () -> true,
        why -> {
          question.call.abort(why);
          onAnswered();
        },
        question.call.timer());
  }

  private void onAnswered() {
    busy = false;
    answerNext();
  }

  /** Encodes names as a repeated field, as many as fit. */
  private static ByteString encode(int field, List<String> names, int bytesMax) {
    ByteString.Output encoded = ByteString.newOutput();
    CodedOutputStream out = CodedOutputStream.newInstance(encoded);
    try {
      for (String name : names) {
        if (out.getTotalBytesWritten() + CodedOutputStream.computeStringSize(field, name)
            > bytesMax) {
          break;
        }
        out.writeString(field, name);
      }
      out.flush();
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    return encoded.toByteString();
  }
}
