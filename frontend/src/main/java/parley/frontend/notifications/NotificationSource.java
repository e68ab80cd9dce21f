package parley.frontend.notifications;

import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import parley.log.Command;
import parley.log.More;
import parley.log.PostingKind;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.v1.Post;

/**
 * The entries that cause a kind of notification.
 *
 * @param matches takes an entry and the notified user
 * @param list the user's list in which replicas keep them; empty if they are read from elsewhere
 */
public record NotificationSource(BiPredicate<Entry, String> matches, Optional<PostingKind> list) {
  /** An entry among a user's notifications. */
  public interface Entry {
    long index();

    Command command();

    Optional<Post> post();

    /** Returns whether it was read because the user wants alerts for its author's posts. */
    boolean isPostAlert();
  }

  static final NotificationSource QUOTE =
      new NotificationSource(
          (entry, user) ->
              entry.command() instanceof Command.Post post
                  && More.decode(post.more()).onlyQuotes(user),
          Optional.of(PostingKind.QUOTE_NOTICES));
  static final NotificationSource POST_ALERT =
      new NotificationSource(
          (entry, user) ->
              entry.isPostAlert() && entry.post().filter(post -> addresses(post, user)).isEmpty(),
          Optional.empty());
  static final NotificationSource REPLY =
      new NotificationSource(
          (entry, user) ->
              entry.post().filter(post -> post.getReplyToAuthor().equals(user)).isPresent(),
          Optional.of(PostingKind.REPLY_NOTICES));
  static final NotificationSource ANY_POST =
      new NotificationSource(
          (entry, user) -> entry.post().isPresent(), Optional.of(PostingKind.NOTICES));

  static NotificationSource command(Class<? extends Command> type) {
    return command(type, any -> true);
  }

  static <C extends Command> NotificationSource command(Class<C> type, Predicate<C> test) {
    return new NotificationSource(
        (entry, user) -> type.isInstance(entry.command()) && test.test(type.cast(entry.command())),
        Optional.of(PostingKind.OTHER_NOTICES));
  }

  static NotificationSource sheetStep(KindCase kind) {
    return command(Command.Step.class, step -> step.is(kind));
  }

  NotificationSource in(PostingKind ownList) {
    return new NotificationSource(matches, Optional.of(ownList));
  }

  NotificationSource readApart() {
    return new NotificationSource(matches, Optional.empty());
  }

  private static boolean addresses(Post post, String user) {
    return post.getReplyToAuthor().equals(user) || post.getMentionsList().contains(user);
  }
}
