package parley.frontend.v1.talks;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.call.StreamCall;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.TalkMessage;

/**
 * Opens a user's talks to a caller who has a token of this user, and asks replicas for them. Each
 * answer is at least as new as this frontend's timeline. Owned by the loop.
 */
public record TalkReader(PersonalRulesCache personal) {

  /**
   * Commands of talks as one reader sees them.
   *
   * @param messages by the index of the command
   * @param deletedPeople the people in these commands whose accounts were deleted
   * @param hiddenPeople how many people of these commands and their talks a block hides
   */
  record Shown(Map<Long, TalkMessage> messages, List<String> deletedPeople, int hiddenPeople) {}

  /** Waits until this frontend is up to date, and returns the {@link #reader}. */
  public Reader currentReader(Call call, NamedUser user) {
    call.sync();
    return reader(call, user);
  }

  /**
   * Returns the user as a reader of messages, with the user's mutes. Fails unless the caller has a
   * token of this user.
   */
  Reader reader(Call call, NamedUser user) {
    return reader(call, user, call.actAs(user));
  }

  /** Does the same for an account that the call has read. */
  public Reader reader(Call call, NamedUser user, PrivateAccount account) {
    return call.await(then -> ifProven(call, user, account, then));
  }

  /** Does the same for a call that {@link ReadBarrier#whenAdmitted} has given this account. */
  public void ifProven(
      PendingCall call, NamedUser user, PrivateAccount account, Consumer<Reader> then) {
    if (isProven(call, user, account)) {
      then.accept(withMessages(call.readerAs(user.name())));
    } else if (account.isProtected()) {
      call.refuse(
          new ApiError(
                  ErrorReason.WRONG_USER,
                  "an operator's key opens no messages: sign in as '{name}'",
                  user.name())
              .status());
    } else {
      String text = "Messages need a password, because anybody can use the name {name} now.";
      call.fail(CallError.unmet(ErrorReason.MESSAGES_NEED_PASSWORD, text, user));
    }
  }

  /** Runs a query with the user's messages. Ends the call instead, unless it is proven. */
  public <T> Query<T> ifProven(
      PendingCall call, NamedUser user, PrivateAccount account, Query<T> query) {
    return Query.<Reader>step((requester, then) -> ifProven(call, user, account, then))
        .flatMap(proven -> query.as(reader -> proven));
  }

  /** Does the same while the account is still being read. The answer waits for the check. */
  public <T> Supplier<T> begin(
      Call call, NamedUser user, Supplier<PrivateAccount> account, Query<T> query) {
    Supplier<T> answer =
        call.caller().proves(user.name())
            ? call.begin(withMessages(call.readerAs(user.name())), query)
            : null;
    return () -> {
      reader(call, user, account.get());
      return answer.get();
    };
  }

  private static boolean isProven(PendingCall call, NamedUser user, PrivateAccount account) {
    return call.caller().proves(user.name()) && account.isProtected();
  }

  /** Returns the caller of a stream as a reader. Only a user's token adds messages. */
  public static Reader withOwnMessages(StreamCall<?, ?> call) {
    return call.caller() instanceof Principal.SignedIn
        ? call.reader().withMessages()
        : call.reader();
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
  public Map<Long, Command.TalkMessage> readForReport(
      Call call, NamedUser user, PrivateAccount account, Lookup lookup) {
    return isProven(call, user, account)
        ? Maps.filterValues(
            messages(call, Reader.HOST.withMessages(), lookup),
            message -> message.others().contains(user.name()))
        : Map.of();
  }

  /**
   * Reads the selected messages that a user may read. A caller without a token of this user gets
   * none, and no error.
   *
   * @param account as in {@link #ifProven}
   */
  public Collection<Command.TalkMessage> readIfProven(
      Call call, NamedUser user, PrivateAccount account, Lookup lookup) {
    return isProven(call, user, account)
        ? messages(call, withMessages(call.readerAs(user.name())), lookup).values()
        : List.of();
  }

  /** Reads the selected messages that the reader may read, by index. */
  Map<Long, Command.TalkMessage> messages(Call call, Reader reader, Lookup lookup) {
    return only(Command.TalkMessage.class, call.ask(reader, lookup).commands());
  }

  /** Returns the commands of one kind, by index. */
  static <T> Map<Long, T> only(Class<T> kind, Map<Long, Command> commands) {
    return Map.copyOf(
        Maps.transformValues(Maps.filterValues(commands, kind::isInstance), kind::cast));
  }

  /**
   * Returns an answer with exactly one talk of the reader. The error does not tell whether the talk
   * exists, nor its id.
   *
   * @param index the id of the talk, or the index of one of its commands
   */
  Lookup.Found find(Call call, Reader reader, long index) {
    Lookup.Found found = call.ask(reader, new Lookup().talk(index).command(index));
    if (found.reply().getTalksList().isEmpty()
        && found.commands().get(index) instanceof Command.InTalk named
        && named.talkAt(index) != index) {
      found = call.ask(reader, new Lookup().talk(named.talk()));
    }
    if (found.reply().getTalksList().isEmpty()) {
      throw new ApiError(
              ErrorReason.TALK_NOT_FOUND, "you have no conversation at index {index}", index)
          .at("talk");
    }
    return found;
  }

  /**
   * Returns the id of the talk that has a command at this index. If the reader sees none there, the
   * index itself counts as the id, because the first message may be deleted.
   */
  public long findId(Call call, Reader reader, long index) {
    Command found = call.ask(reader, new Lookup().command(index)).commands().get(index);
    return found instanceof Command.InTalk named ? named.talkAt(index) : index;
  }

  /**
   * Converts commands of talks for a reader. They may name people who have no seat any more. Only
   * those cost further questions, because the talks tell whom else a block hides.
   */
  Query<Shown> show(String user, List<parley.proto.store.Talk> talks, Map<Long, Command> commands) {
    Map<Long, Command.InTalk> inTalks = only(Command.InTalk.class, commands);
    Set<String> gone = new TreeSet<>();
    inTalks.values().forEach(command -> gone.addAll(command.others()));
    gone.remove(user);
    Set<String> hidden = new HashSet<>();
    for (parley.proto.store.Talk talk : talks) {
      talk.getOthersList().forEach(gone::remove);
      hidden.addAll(talk.getHiddenList());
    }
    hidden.addAll(gone);
    List<String> asked = gone.stream().limit(Queries.PROFILES_MAX).toList();
    // A block hides those who exist for the host, but whom the reader does not see.
    Query<List<String>> deletedPeople =
        Queries.profiles(asked, user)
            .and(
                Queries.profiles(asked, "").as(reader -> Reader.HOST),
                (known, existing) -> {
                  List<String> deleted = new ArrayList<>(asked);
                  existing.forEach(one -> deleted.remove(one.getName()));
                  known.stream()
                      .filter(one -> !one.getBlockedByViewer())
                      .forEach(seen -> hidden.remove(seen.getName()));
                  deleted.forEach(hidden::remove);
                  return deleted;
                });
    return deletedPeople.and(
        personal.of(user),
        (deleted, rules) -> {
          Map<Long, TalkMessage> messages = new HashMap<>();
          inTalks.forEach((index, command) ->
              messages.put(
                  index, rules.mark(TalkMapping.encode(index, command, hidden::contains))));
          return new Shown(messages, deleted, hidden.size());
        });
  }
}
