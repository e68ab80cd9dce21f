package parley.client.cli.shared;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import parley.client.v1.ConversationListener;
import parley.client.v1.Conversations;
import parley.client.v1.ParleyException;
import parley.client.v1.Picture;
import parley.client.v1.PostDetails;
import parley.client.v1.PostDetails.Boost;
import parley.common.terminal.Printable;

/** Writes posts for people. For one thread at a time. */
public final class PostPrinter {

  private static final String NO_TIME = "no time";
  private static final int REMEMBERED_MAX = 10_000;

  private final DateTimeFormatter timeFormat;
  private final Style style;
  private final boolean showsIndexes;

  /** The line to write if a shown post or boost is deleted, by index. Only for the newest ones. */
  private final NavigableMap<Long, String> farewells = new TreeMap<>();

  /** The groups of the newest group posts that were shown, by index. */
  private final NavigableMap<Long, String> groups = new ConcurrentSkipListMap<>();

  /**
   * @param showsIndexes also shows what people need to answer a post: its index, and the author
   *     that it answers
   */
  public PostPrinter(ZoneId zone, Style style, boolean showsIndexes) {
    this.timeFormat = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(zone);
    this.style = style;
    this.showsIndexes = showsIndexes;
  }

  /**
   * Creates a printer with this machine's time zone, and with colours if standard output is a
   * terminal.
   */
  static PostPrinter here(boolean showsIndexes) {
    return new PostPrinter(ZoneId.systemDefault(), Style.ofOut(), showsIndexes);
  }

  /** Reads a whole thread, and writes it with indexes. */
  public static void showThread(Conversations conversations, long post, Consumer<String> lines)
      throws InterruptedException, ParleyException {
    PostPrinter printer = here(true);
    Pages.thread(
        conversations,
        post,
        above -> lines.accept(printer.format(above)),
        asked -> lines.accept(printer.format(asked, printer.whole(asked))),
        reply -> lines.accept("  " + printer.format(reply)));
  }

  /**
   * Writes the events of a home timeline. Reports an edited or deleted post only if it was shown.
   *
   * @param conversations reads the new texts of edited posts
   */
  public ConversationListener writingTo(Consumer<String> lines, Conversations conversations) {
    return new ConversationListener() {
      @Override
      public void onPost(PostDetails post) {
        lines.accept(format(post));
      }

      @Override
      public void onPostRemoved(String author, long index) {
        String farewell = farewells.remove(index);
        if (farewell != null) {
          lines.accept(style.faint(farewell));
        }
      }

      @Override
      public void onPostEdited(String author, long index) {
        if (farewells.containsKey(index)) {
          String who = Printable.of(author) + " edited this post";
          EditedPosts.read(conversations, index)
              .ifPresent(post ->
                  lines.accept(line(post.post().time(), index, who + audience(post), text(post))));
        }
      }

      @Override
      public void onAuthorRemoved(String author) {
        lines.accept(style.faint(Printable.of(author) + " was deleted, with all posts"));
      }
    };
  }

  /** Returns the group of a post that this printer has shown. Any thread may call it. */
  public Optional<String> groupOf(long index) {
    return Optional.ofNullable(groups.get(index));
  }

  /** Writes a post as one line. */
  public String format(PostDetails post) {
    return format(post, text(post));
  }

  private String text(PostDetails post) {
    // Without indexes, a line shows the text even if it has a warning.
    return showsIndexes ? teaser(post) : content(post);
  }

  /** Returns the warning with the text behind it, for a reader who has asked for that text. */
  String whole(PostDetails post) {
    return (post.warning().isEmpty() ? "" : post.warning() + ": ") + content(post);
  }

  private String format(PostDetails post, String text) {
    Optional<Boost> boost = post.boost();
    Optional<Instant> time = boost.isPresent() ? boost.get().time() : post.post().time();
    String author = Printable.of(post.post().author());
    remember(post.post().index(), time, author + " deleted this post");
    StringBuilder who = new StringBuilder(author);
    if (showsIndexes && !post.replyToAuthor().isEmpty()) {
      who.append(", to ").append(Printable.of(post.replyToAuthor()));
    }
    if (boost.isPresent()) {
      String user = Printable.of(boost.get().user());
      who.append(", boosted by ").append(user);
      remember(boost.get().index(), time, user + " no longer boosts this post");
    }
    return line(time, post, who.toString(), text);
  }

  /** Writes that something was done, and to which post. */
  String format(Optional<Instant> time, String what, Optional<PostDetails> post) {
    return post.map(about -> line(time, about, what, teaser(about)))
        .orElseGet(() -> style.faint(shown(time)) + " " + style.strong(what));
  }

  /** Writes something that happened, and that has no text. */
  String remark(Optional<Instant> time, String what) {
    return style.faint((time.isPresent() ? shown(time) + " " : "") + Printable.of(what));
  }

  private String line(Optional<Instant> time, PostDetails post, String who, String text) {
    if (!post.group().isEmpty()) {
      keepNewest(groups, post.post().index(), post.group());
    }
    // The mark comes last, so that scripts find the author and the text at their places.
    return line(time, post.post().index(), who + audience(post), text)
        + (post.edited().isPresent() ? " " + style.faint("(edited)") : "");
  }

  /**
   * Writes a text.
   *
   * @param who must be printable already
   */
  String line(Optional<Instant> time, long index, String who, String text) {
    return style.faint(shown(time))
        + " "
        + (showsIndexes ? index + " " : "")
        + style.strong(who + ":")
        + " "
        + Printable.of(text);
  }

  private static String audience(PostDetails post) {
    if (!post.followersOf().isEmpty()) {
      return ", to followers of " + Printable.of(post.followersOf());
    }
    return post.group().isEmpty() ? "" : ", in " + Printable.of(post.group());
  }

  /** Returns the text, followed by the pictures, documents, poll and quote in brackets. */
  private String content(PostDetails post) {
    StringJoiner content = new StringJoiner(" ");
    if (post.isCancelled()) {
      content.add("[cancelled]");
    }
    String text = written(post);
    if (!text.isEmpty()) {
      content.add(text);
    }
    for (Picture picture : post.pictures()) {
      String what = picture.clip().map(clip -> clip(clip) + " " + picture.path()).orElse("picture");
      content.add(
          "[" + what + (picture.description().isEmpty() ? "" : ": " + picture.description()) + "]");
    }
    post.documents().forEach(document -> content.add("[document: " + document.name() + "]"));
    post.poll()
        .map(poll -> post.sheet().map(it -> sheet(poll, it)).orElseGet(() -> poll(poll)))
        .ifPresent(content::add);
    if (post.isQuoteHidden()) {
      content.add("[quote: not shown]");
    } else if (post.quoteOf() != 0) {
      content.add(
          "[quote: post " + post.quoteOf() + post.quoted().map(this::quoted).orElse("") + "]");
    }
    return content.toString();
  }

  private static String clip(Picture.Clip clip) {
    long seconds = Math.max(1, Math.round(clip.durationMs() / 1_000.0));
    return String.format(
        Locale.ROOT,
        "%s %d:%02d",
        clip.soundOnly() ? "sound" : "video",
        seconds / 60,
        seconds % 60);
  }

  private String quoted(PostDetails post) {
    return " by " + post.post().author() + ": " + teaser(post);
  }

  private static String poll(PostDetails.Poll poll) {
    boolean hasCounts = poll.voterCount() > 0 && !poll.totalsHidden();
    return poll.options().stream()
        .map(option -> option.text() + (hasCounts ? " (" + option.voteCount() + ")" : ""))
        .collect(Collectors.joining(" | ", poll.ended() ? "[ended poll: " : "[poll: ", "]"));
  }

  private String sheet(PostDetails.Poll poll, PostDetails.Sheet sheet) {
    StringJoiner options = new StringJoiner(" | ");
    for (int i = 0; i < poll.options().size(); i++) {
      PostDetails.Poll.Option option = poll.options().get(i);
      int places = sheet.places().get(i);
      options.add(
          option.text()
              + (poll.voterCount() == 0 ? "" : " (" + option.voteCount() + ")")
              + (places == 0 ? "" : ", at most " + places));
    }
    StringJoiner parts = new StringJoiner("] [", "[", "]");
    parts.add((poll.ended() ? "ended sign-up: " : "sign-up: ") + options);
    String until = sheet.endTime().map(end -> " to " + shown(end)).orElse("");
    sheet.startTime().ifPresent(start -> parts.add("when: " + shown(start) + until));
    if (!sheet.location().isEmpty()) {
      parts.add("where: " + sheet.location());
    }
    return parts.add(sheet.notice()).toString();
  }

  /** Returns a post's text as its author wrote it. */
  public static String written(PostDetails post) {
    String text = post.post().text();
    return post.sheet().map(sheet -> sheet.withoutNotice(text)).orElse(text);
  }

  private String teaser(PostDetails post) {
    return post.warning().isEmpty()
        ? content(post)
        : "%s [thread %d shows the text]".formatted(post.warning(), post.post().index());
  }

  private void remember(long index, Optional<Instant> time, String farewell) {
    keepNewest(farewells, index, shown(time) + " " + farewell);
  }

  private static void keepNewest(NavigableMap<Long, String> byIndex, long index, String value) {
    byIndex.put(index, value);
    if (byIndex.size() > REMEMBERED_MAX) {
      byIndex.pollFirstEntry();
    }
  }

  private String shown(Optional<Instant> time) {
    return "[" + time.map(this::shown).orElse(NO_TIME) + "]";
  }

  private String shown(Instant time) {
    try {
      return timeFormat.format(time);
    } catch (DateTimeException beyondTheCalendar) {
      return NO_TIME;
    }
  }
}
