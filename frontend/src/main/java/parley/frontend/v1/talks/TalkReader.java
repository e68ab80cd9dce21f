package parley.frontend.v1.talks;

import com.google.common.collect.Maps;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.FoundTalks;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.ReplicaReader;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.proto.v1.TalkMessage;

/**
 * Opens a user's talks to a caller who has a token of this user, and asks replicas for them. Each
 * answer is at least as new as this frontend's timeline. Owned by the loop.
 */
public final class TalkReader {
  private final FrontendServices services;
  private final ReadBarrier readings;

  /**
   * Commands of talks as one reader sees them.
   *
   * @param messages by the index of the command
   * @param deletedPeople the people in these commands whose accounts were deleted
   * @param hiddenPeople how many people of these commands and their talks a block hides
   */
  record Shown(Map<Long, TalkMessage> messages, List<String> deletedPeople, int hiddenPeople) {}

  public TalkReader(FrontendServices services, ReadBarrier readings) {
    this.services = services;
    this.readings = readings;
  }

  /**
   * Continues when this frontend is up to date, if the caller has a token of this user.
   *
   * @param then takes the user as a reader of messages, with the user's mutes
   */
  public void whenProven(PendingCall call, NamedUser user, Consumer<Reader> then) {
    readings.whenCurrent(
        call,
        () -> readings.whenAdmitted(call, user, account -> ifProven(call, user, account, then)));
  }

  /** Does the same for a call that {@link ReadBarrier#whenAdmitted} has given this account. */
  public void ifProven(
      PendingCall call, NamedUser user, PrivateAccount account, Consumer<Reader> then) {
    if (isProven(call, user, account)) {
      then.accept(withMessages(call.readerAs(user.name())));
    } else if (account.hasPassword()) {
      call.refuse(
          Status.PERMISSION_DENIED.withDescription(
              "an operator's key opens no messages: sign in as " + InputRules.shown(user.name())));
    } else {
      CallError.noPasswordForMessages(user).end(call);
    }
  }

  private static boolean isProven(PendingCall call, NamedUser user, PrivateAccount account) {
    return call.caller().proves(user.name()) && account.hasPassword();
  }

  /** Adds the messages and the mutes of a user who is proven. */
  static Reader withMessages(Reader user) {
    return user.withoutMutedBy(user.caller()).withMessages();
  }

  /**
   * Reads messages that were sent to a user, for a report. It reads as the host, because neither a
   * block nor leaving the talk may prevent a report. So the user must not see their content. A
   * caller without a token of this user gets none, and no error.
   *
   * @param account as in {@link #ifProven}
   * @param lookup selects the messages
   */
  public void readForReport(
      PendingCall call,
      NamedUser user,
      PrivateAccount account,
      Lookup lookup,
      Consumer<Map<Long, Command.TalkMessage>> then) {
    if (!isProven(call, user, account)) {
      then.accept(Map.of());
      return;
    }
    Consumer<FoundTalks> answer =
        found ->
            then.accept(
                Maps.filterValues(
                    only(Command.TalkMessage.class, found.commands()),
                    message -> message.others().contains(user.name())));
    ask(Reader.HOST.withMessages(), lookup, call.callback(answer));
  }

  /**
   * Reads the selected messages that a user may read. A caller without a token of this user gets
   * none, and no error.
   *
   * @param account as in {@link #ifProven}
   */
  public void readIfProven(
      PendingCall call,
      NamedUser user,
      PrivateAccount account,
      Lookup lookup,
      Consumer<Collection<Command.TalkMessage>> then) {
    if (!isProven(call, user, account)) {
      then.accept(List.of());
      return;
    }
    Consumer<FoundTalks> answer =
        found -> then.accept(only(Command.TalkMessage.class, found.commands()).values());
    ask(withMessages(call.readerAs(user.name())), lookup, call.callback(answer));
  }

  /** Reads those messages at some indexes that the reader may read. */
  void read(
      PendingCall call,
      Reader reader,
      List<Long> indexes,
      Consumer<Map<Long, Command.TalkMessage>> then) {
    Lookup lookup = lookup();
    indexes.forEach(lookup::command);
    ask(
        reader,
        lookup,
        call.callback(found -> then.accept(only(Command.TalkMessage.class, found.commands()))));
  }

  /** Returns the commands of one kind, by index. */
  static <T> Map<Long, T> only(Class<T> kind, Map<Long, Command> commands) {
    return Map.copyOf(
        Maps.transformValues(Maps.filterValues(commands, kind::isInstance), kind::cast));
  }

  /** Begins a question about the newest state that this frontend has applied. */
  Lookup lookup() {
    return new Lookup(services.timeline().appliedIndex());
  }

  /** Asks for talks and messages. There are none until all hosts know them. */
  void ask(Reader reader, Lookup lookup, ReplicaCallback<FoundTalks> callback) {
    if (services.knows(EntryCodec.TALK_FORMAT)) {
      services.replicas().as(reader).talks(lookup, callback);
    } else {
      callback.onAnswer().accept(FoundTalks.NONE);
    }
  }

  /**
   * Finds one talk of the reader. Ends the call if there is none.
   *
   * @param index the id of the talk, or the index of one of its commands
   * @param then takes an answer with exactly this talk
   */
  void find(PendingCall call, Reader reader, long index, Consumer<FoundTalks> then) {
    Consumer<FoundTalks> answer =
        found -> {
          if (!found.talks().isEmpty()) {
            then.accept(found);
          } else if (found.commands().get(index) instanceof Command.InTalk named
              && named.talkAt(index) != index) {
            findById(call, reader, named.talk(), index, then);
          } else {
            CallError.noTalk(index).end(call);
          }
        };
    ask(reader, lookup().talk(index).command(index), call.callback(answer));
  }

  /**
   * Continues with the id of the talk that has a command at this index. If the reader sees none
   * there, the index itself counts as the id, because the first message may be deleted.
   */
  public void findId(PendingCall call, Reader reader, long index, LongConsumer then) {
    Consumer<FoundTalks> answer =
        found ->
            then.accept(
                found.commands().get(index) instanceof Command.InTalk named
                    ? named.talkAt(index)
                    : index);
    ask(reader, lookup().command(index), call.callback(answer));
  }

  /** The error repeats the index of the request. Administrators read deeds in talks of others. */
  private void findById(
      PendingCall call, Reader reader, long id, long index, Consumer<FoundTalks> then) {
    Consumer<FoundTalks> answer =
        found -> {
          if (found.talks().isEmpty()) {
            CallError.noTalk(index).end(call);
          } else {
            then.accept(found);
          }
        };
    ask(reader, lookup().talk(id), call.callback(answer));
  }

  /**
   * Converts commands of talks for a reader. They may name people who have no seat any more. Only
   * those cost further questions, because the talks tell whom else a block hides.
   */
  void show(
      PendingCall call,
      Reader reader,
      List<FoundTalks.Talk> talks,
      Map<Long, Command> commands,
      Consumer<Shown> then) {
    Map<Long, Command.InTalk> inTalks = only(Command.InTalk.class, commands);
    Set<String> gone = new TreeSet<>();
    inTalks.values().forEach(command -> gone.addAll(command.others()));
    gone.remove(reader.caller());
    Set<String> hidden = new HashSet<>();
    for (FoundTalks.Talk talk : talks) {
      talk.others().forEach(gone::remove);
      hidden.addAll(talk.hidden());
    }
    hidden.addAll(gone);
    List<String> asked = gone.stream().limit(ReplicaReader.PROFILES_MAX).toList();
    sortOut(
        call,
        reader,
        asked,
        (known, deleted) -> {
          known.forEach(hidden::remove);
          deleted.forEach(hidden::remove);
          Map<Long, TalkMessage> messages = new HashMap<>();
          inTalks.forEach(
              (index, command) ->
                  messages.put(index, TalkMapping.encode(index, command, hidden::contains)));
          then.accept(new Shown(messages, deleted, hidden.size()));
        });
  }

  /**
   * @param then takes those users whom the reader sees, and those who were deleted. A block hides
   *     the rest
   */
  private void sortOut(
      PendingCall call,
      Reader reader,
      List<String> names,
      BiConsumer<List<String>, List<String>> then) {
    BiConsumer<List<PublicProfile>, List<PublicProfile>> answer =
        (known, existing) -> {
          List<String> deleted = new ArrayList<>(names);
          existing.forEach(user -> deleted.remove(user.name()));
          Stream<PublicProfile> seen = known.stream().filter(user -> !user.blockedByViewer());
          then.accept(seen.map(PublicProfile::name).toList(), deleted);
        };
    profiles(
        call,
        reader,
        names,
        known -> profiles(call, Reader.HOST, names, existing -> answer.accept(known, existing)));
  }

  /** Reads those of some users who exist for the reader. */
  void profiles(
      PendingCall call, Reader reader, List<String> names, Consumer<List<PublicProfile>> then) {
    if (names.isEmpty()) {
      then.accept(List.of());
      return;
    }
    long asOf = services.timeline().appliedIndex();
    services
        .replicas()
        .as(reader)
        .profiles(names, List.of(), reader.muting(), asOf, call.callback(then));
  }
}
