package parley.frontend.i18n;

import java.util.regex.Pattern;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.Sheet.Names;

/** Words, adds and removes the sentence that tells who sees the answers on a sheet. Stateless. */
public final class SheetNotice {
  private static final String SEPARATOR = "\n\n";

  private SheetNotice() {}

  /** Returns the sentence in the language of a post. */
  public static String of(Names names, String language) {
    Text notice =
        switch (names) {
          case READERS, NAMES_UNSPECIFIED, UNRECOGNIZED ->
              Text.of(
                  "Not anonymous: signed-in readers of this post see your name and your answer.");
          case ORGANIZERS ->
              Text.of(
                  "Not anonymous: the author and the group’s managers see your name and your"
                      + " answer.");
          case AUTHOR ->
              Text.of("Not anonymous: the author of this post sees your name and your answer.");
        };
    return notice.in(Language.accepted(language));
  }

  /** Appends a sheet's notice, because clients that know only polls can answer too. */
  public static void addTo(Post.Builder post) {
    if (post.getPoll().hasSheet()) {
      post.setText(post.getText() + SEPARATOR + post.getPoll().getSheet().getNotice());
    }
  }

  /** Returns the text of any post as its author wrote it, without a sheet's notice. */
  public static String written(Post post) {
    String text = post.getText();
    int notice =
        post.getPoll().hasSheet()
            ? text.lastIndexOf(SEPARATOR + post.getPoll().getSheet().getNotice())
            : -1;
    return notice < 0 ? text : text.substring(0, notice);
  }

  /**
   * Cleans a text that a client sends back. It may have moved the notice, or changed line breaks.
   */
  public static String removeFromDraft(String text, Poll poll) {
    return poll.hasSheet()
        ? text.replaceAll("(\r?\n){0,2}" + Pattern.quote(poll.getSheet().getNotice()), "")
        : text;
  }
}
