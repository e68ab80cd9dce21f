package parley.frontend.v1.talks;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command;
import parley.proto.v1.TalkMessage;

/** Finds what is new in a user's talks, for notifications and inboxes. Owned by the loop. */
public final class TalkNews {
  private final TalkReader talks;

  /**
   * The messages for one page of notifications: the newest one by somebody else in each talk.
   *
   * @param size the most notifications that the page may have. Either the messages reach beyond so
   *     many, or there are no more
   * @param commands the messages by index
   * @param messages the same for the reader
   */
  public record Page(int size, Map<Long, Command> commands, Map<Long, TalkMessage> messages) {
    /** Returns a page without messages. */
    public static Page empty(int size) {
      return new Page(size, Map.of(), Map.of());
    }
  }

  public TalkNews(TalkReader talks) {
    this.talks = talks;
  }

  /**
   * Reads the messages for a page of notifications. Ends the call unless the caller has a token of
   * this user.
   *
   * @param account as in {@link TalkReader#ifProven}
   * @param size the size that the request wants
   */
  public void read(
      PendingCall call,
      NamedUser user,
      PrivateAccount account,
      Stretch stretch,
      int size,
      Consumer<Page> then) {
    talks.ifProven(call, user, account, reader -> read(call, reader, stretch, size, then));
  }

  /** Does the same without waiting, while the account is still being read. */
  public Supplier<Page> begin(
      Call call, NamedUser user, Supplier<PrivateAccount> account, Stretch stretch, int size) {
    Supplier<Page> page =
        call.caller().proves(user.name())
            ? call.begin(
                then ->
                    read(
                        call,
                        TalkReader.withMessages(call.readerAs(user.name())),
                        stretch,
                        size,
                        then))
            : () -> Page.empty(size);
    return () -> {
      PrivateAccount known = account.get();
      call.<Reader>await(then -> talks.ifProven(call, user, known, then));
      return page.get();
    };
  }

  private void read(
      PendingCall call, Reader reader, Stretch stretch, int size, Consumer<Page> then) {
    int most = Math.min(size, TalkMethods.AT_ONCE);
    Lookup lookup =
        new Lookup()
            .talksWithNews()
            .part(stretch.behind(), stretch.upTo(), stretch.oldest(), most + 1);
    Consumer<Lookup.Found> answer =
        found -> {
          int room = found.reply().getTalksList().size() > most ? most : size;
          talks.show(
              call,
              reader,
              found.reply().getTalksList(),
              found.commands(),
              shown -> then.accept(new Page(room, found.commands(), shown.messages())));
        };
    talks.ask(reader, lookup, call::isPending, answer);
  }

  /**
   * Finds which of the newest talks with news between two indexes are unread, and returns their
   * ids. Ends the call unless the caller is signed in as this user.
   */
  public void findUnread(
      PendingCall call,
      NamedUser user,
      PrivateAccount account,
      long after,
      long upTo,
      Consumer<List<Long>> then) {
    Lookup lookup = new Lookup().talksWithNews().part(after, upTo, false, TalkMethods.AT_ONCE);
    Consumer<Lookup.Found> answer =
        found ->
            then.accept(
                found.reply().getTalksList().stream()
                    .filter(talk -> talk.getNewsIndex() > talk.getReadIndex())
                    .map(parley.proto.store.Talk::getTalk)
                    .toList());
    talks.ifProven(
        call, user, account, reader -> talks.ask(reader, lookup, call::isPending, answer));
  }

  /**
   * Counts a user's unread talks, up to 100. Only streams that have proved this user may get the
   * number. Never answers if the user is out: all streams in this name end then.
   */
  public void countUnread(String user, BooleanSupplier isWanted, IntConsumer then) {
    talks.ask(
        TalkReader.withMessages(Reader.of(user, () -> {})),
        new Lookup().unreadTalks(),
        isWanted,
        found -> then.accept(found.reply().getUnreadTalks()));
  }
}
