package parley.frontend.v1.talks;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Query;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command;
import parley.proto.v1.TalkMessage;

/** Finds what is new in a user's talks, for notifications and inboxes. Owned by the loop. */
public record TalkNews(TalkReader talks) {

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

  /**
   * Reads the messages for a page of notifications. Ends the call unless the caller has a token of
   * this user.
   *
   * @param account as in {@link TalkReader#ifProven}
   * @param size the size that the request wants
   */
  public Query<Page> read(
      PendingCall call, NamedUser user, PrivateAccount account, Stretch stretch, int size) {
    return talks.ifProven(call, user, account, read(user.name(), stretch, size));
  }

  /** Does the same without waiting, while the account is still being read. */
  public Supplier<Page> begin(
      Call call, NamedUser user, Supplier<PrivateAccount> account, Stretch stretch, int size) {
    return talks.begin(call, user, account, read(user.name(), stretch, size));
  }

  private Query<Page> read(String user, Stretch stretch, int size) {
    int most = Math.min(size, TalkMethods.AT_ONCE);
    return new Lookup()
        .talksWithNews()
        .part(stretch.behind(), stretch.upTo(), stretch.oldest(), most + 1)
        .flatMap(found -> {
          int room = found.reply().getTalksCount() > most ? most : size;
          return talks
              .show(user, found.reply().getTalksList(), found.commands())
              .map(shown -> new Page(room, found.commands(), shown.messages()));
        });
  }

  /**
   * Finds which of the newest talks with news between two indexes are unread, and returns their
   * ids. Ends the call unless the caller is signed in as this user.
   */
  public Query<List<Long>> findUnread(
      PendingCall call, NamedUser user, PrivateAccount account, long after, long upTo) {
    Lookup lookup = new Lookup().talksWithNews().part(after, upTo, false, TalkMethods.AT_ONCE);
    return talks
        .ifProven(call, user, account, lookup)
        .map(found ->
            found.reply().getTalksList().stream()
                .filter(talk -> talk.getNewsIndex() > talk.getReadIndex())
                .map(parley.proto.store.Talk::getTalk)
                .toList());
  }

  /**
   * Counts the reader's unread talks, up to 100. Only streams that have proved this user may get
   * the number.
   */
  public static Query<Integer> countUnread() {
    return new Lookup()
        .unreadTalks()
        .as(TalkReader::withMessages)
        .map(found -> found.reply().getUnreadTalks());
  }
}
