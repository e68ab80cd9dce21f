package parley.frontend.notifications;

import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import parley.frontend.i18n.HealthText;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.proto.v1.Notification;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;

/**
 * Decides whether and how Mastodon apps show a kind of notification.
 *
 * @param type Mastodon's name; empty if it has none, or needs an account that has acted
 * @param explanation adds what apps cannot tell from the type
 */
record MastodonForm(
    Optional<String> type, BiFunction<Language, Notification, Notification> explanation) {
  static final MastodonForm NOT_IN_APPS =
      new MastodonForm(Optional.empty(), (language, same) -> same);

  static MastodonForm inAppsAs(String type) {
    return new MastodonForm(Optional.of(type), NOT_IN_APPS.explanation);
  }

  /** Returns a direct status by the notification's user, for a kind that has no post. */
  static MastodonForm inAppsAsMessage(BiFunction<Language, Notification, Text> text) {
    return inAppsAs("mention")
        .then((language, it) ->
            it.toBuilder()
                .setMessage(
                    TalkMessage.newBuilder()
                        .setIndex(it.getIndex())
                        .setAuthor(it.getUser())
                        .setCreateTime(it.getTime())
                        .setText(text.apply(language, it).in(language)))
                .build());
  }

  static Text healthReport(Language language, Notification notification) {
    String title = HealthText.title(notification).in(language);
    return Text.verbatim((title + "\n\n" + HealthText.details(notification, language)).strip());
  }

  /** Names the organizer who has acted, instead of the sheet's author. */
  MastodonForm fromOrganizer() {
    return then((language, it) ->
        it.getAbout().isEmpty() ? it : it.toBuilder().setUser(it.getAbout()).build());
  }

  /** Puts a hint before the text of the post. */
  MastodonForm withHint(Function<Notification, Text> hint) {
    return then((language, it) -> hinted(language, it, hint.apply(it)));
  }

  /** Apps show a reminder as a bare mention, and some show a refused vote as cast. */
  MastodonForm withHintIfFull() {
    Text hint = Text.of("You are not signed up. An answer with a full option is not saved.");
    return then(
        (language, it) -> mayBeRefused(it.getPost().getPoll()) ? hinted(language, it, hint) : it);
  }

  private MastodonForm then(BiFunction<Language, Notification, Notification> next) {
    return new MastodonForm(
        type, (language, it) -> next.apply(language, explanation.apply(language, it)));
  }

  private static boolean mayBeRefused(Poll poll) {
    return !poll.getEnded()
        && poll.getOwnChoicesCount() == 0
        && poll.getOptionsList().stream().anyMatch(SheetText::isFull);
  }

  private static Notification hinted(Language language, Notification notification, Text hint) {
    Post post = notification.getPost();
    return notification.toBuilder()
        .setPost(post.toBuilder().setText(hint.in(language) + "\n\n" + post.getText()))
        .build();
  }
}
