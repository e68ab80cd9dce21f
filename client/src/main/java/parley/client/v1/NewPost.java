package parley.client.v1;

import java.time.Instant;
import java.util.Objects;

/** A post to be added to an {@link Outbox}. */
public final class NewPost {
  private final String text;
  private final Instant time;
  private final long replyTo;
  private final String warning;
  private final boolean sensitive;
  private final boolean unlisted;
  private final String language;

  private NewPost(
      String text,
      Instant time,
      long replyTo,
      String warning,
      boolean sensitive,
      boolean unlisted,
      String language) {
    this.text = Objects.requireNonNull(text);
    this.time = Objects.requireNonNull(time);
    this.replyTo = replyTo;
    this.warning = Objects.requireNonNull(warning);
    this.sensitive = sensitive;
    this.unlisted = unlisted;
    this.language = Objects.requireNonNull(language);
  }

  /** Returns a post with this machine's time that answers no other one. */
  public static NewPost of(String text) {
    return new NewPost(text, Instant.now(), 0, "", false, false, "");
  }

  /** Returns the same post with another time. Readers see it as the time of the post. */
  public NewPost at(Instant otherTime) {
    return new NewPost(text, otherTime, replyTo, warning, sensitive, unlisted, language);
  }

  /** Returns the same post as an answer to the post at this index. */
  public NewPost inReplyTo(long index) {
    return new NewPost(text, time, index, warning, sensitive, unlisted, language);
  }

  /**
   * Returns the same post with a warning. Readers see it in place of the text until they ask for
   * the text.
   */
  public NewPost withWarning(String otherWarning) {
    return new NewPost(text, time, replyTo, otherWarning, sensitive, unlisted, language);
  }

  /** Returns the same post with pictures that readers see only when they ask for them. */
  public NewPost asSensitive() {
    return new NewPost(text, time, replyTo, warning, true, unlisted, language);
  }

  /**
   * Returns the same post as one that stays out of public timelines, lists of tags, and searches by
   * other users.
   */
  public NewPost asUnlisted() {
    return new NewPost(text, time, replyTo, warning, sensitive, true, language);
  }

  /** Returns the same post with the language of its text, such as "de" (ISO 639). */
  public NewPost inLanguage(String otherLanguage) {
    return new NewPost(text, time, replyTo, warning, sensitive, unlisted, otherLanguage);
  }

  public String text() {
    return text;
  }

  public Instant time() {
    return time;
  }

  /** Returns the index of the answered post; 0 if this post answers none. */
  public long replyTo() {
    return replyTo;
  }

  /** Returns the warning; empty if there is none. */
  public String warning() {
    return warning;
  }

  /** Returns whether readers see the pictures only when they ask for them. */
  public boolean isSensitive() {
    return sensitive;
  }

  /** See {@link #asUnlisted}. */
  public boolean isUnlisted() {
    return unlisted;
  }

  /** Returns the language of the text; empty if unknown. */
  public String language() {
    return language;
  }
}
