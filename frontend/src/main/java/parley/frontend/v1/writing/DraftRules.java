package parley.frontend.v1.writing;

import com.google.common.base.CharMatcher;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pictures.Documents;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.RequestIds;
import parley.log.Command;
import parley.log.More;
import parley.proto.v1.ErrorReason;

/** The checks of a {@link Draft} that need no read. Each throws {@link InvalidInput}. */
public final class DraftRules {
  private DraftRules() {}

  /** Returns a draft if all its fields are valid. */
  public static Draft validate(InputRules rules, Draft draft) {
    String path = draft.path();
    More more = draft.more();
    rules.checkAsked("author", draft.author());
    rules.checkPost(path, draft.text(), more.warning());
    draft.origin().requestId().ifPresent(RequestIds::check);
    InputRules.checkIndexIfAny(path + "reply_to", more.replyTo());
    InputRules.checkIndexIfAny(path + "quote_of", more.quoteOf());
    // Detaching would erase the announcement's correction, and with it the newer read receipts.
    if (more.isQuote() && draft.audience().announce()) {
      throw new InvalidInput(
          "quote_of", "an announcement can't quote: write the post's address into its text");
    }
    checkPlainFields(path, more);
    draft
        .origin()
        .time()
        .ifPresent(time -> checkTime(path + "author_time", time, draft.barePost()));
    draft.attachments().poll().ifPresent(poll -> PollMapping.check(path + "poll", poll));
    UploadedPictures.checkShown(draft.attachments().pictures());
    Documents.check(draft.attachments().documents());
    return draft;
  }

  /** Refuses values that no post can have. */
  public static void checkPlainFields(String path, More more) {
    More.Flaw flaw = more.flaw().orElse(null);
    if (flaw != null) {
      String field = path + flaw.field();
      throw new InvalidInput(
          field, "the %s %s %s".formatted(field, ApiError.quote(flaw.value()), flaw.reason()));
    }
  }

  /** Refuses an edit that leaves nothing to show. New posts may be empty, as in {@code hw2}. */
  public static void checkNotEmpty(String text, More more, String advice) {
    if (CharMatcher.whitespace().matchesAllOf(text)
        && more.pictures().isEmpty()
        && more.documents().isEmpty()
        && !more.isQuote()) {
      throw new InvalidInput("text", ErrorReason.FIELD_EMPTY, "the post would be empty: " + advice);
    }
  }

  private static void checkTime(String field, Timestamp time, Command.Post post) {
    if (post.seconds() != time.getSeconds() || post.nanos() != time.getNanos()) {
      Instant nearest = Instant.ofEpochSecond(post.seconds(), post.nanos());
      throw new InvalidInput(
          field,
          "the %s of %d seconds and %d nanos is out of range; the nearest valid time is %s"
              .formatted(field, time.getSeconds(), time.getNanos(), nearest));
    }
  }
}
