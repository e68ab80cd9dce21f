package parley.frontend.v1.talks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Query;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command;
import parley.proto.v1.TalkMessage;

/** Finds what is new in a user's talks, for notifications and inboxes. Owned by the loop. */
public record TalkNews(TalkReader talks) {

  /** Converts the messages among the entries of a page {@link PostingPage#withTalkNews}. */
  public Query<Map<Long, TalkMessage>> messages(
      String user, PostingPage page, List<Posting> entries) {
    List<parley.proto.store.Talk> named = new ArrayList<>();
    Map<Long, Command> commands = new HashMap<>();
    for (Posting entry : entries) {
      page.talk(entry)
          .ifPresent(talk -> {
            named.add(talk);
            commands.put(entry.index(), entry.command());
          });
    }
    return named.isEmpty()
        ? Query.answered(Map.of())
        : talks.show(user, named, commands).map(TalkReader.Shown::messages);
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
