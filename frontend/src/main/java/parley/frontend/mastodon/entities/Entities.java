package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;
import static parley.frontend.mastodon.entities.Json.object;
import static parley.frontend.mastodon.entities.Json.time;

import com.google.common.collect.Lists;
import com.google.gson.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.proto.v1.Filter;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.Reaction;
import parley.proto.v1.User;

/**
 * Converts posts into Mastodon's objects, and provides the converters for accounts, media and
 * messages. All objects have every field, because many apps refuse a whole page if one is missing.
 *
 * @param origin the address of this host's page, such as {@code http://host1:8055}
 * @param users the users in the posts, by name
 * @param knowsBlur whether the app accepts the filter action "blur". If not, it gets "warn"
 */
public record Entities(
    String origin, Map<String, User> users, boolean knowsBlur, StatusRenderer renderer) {

  /** The visibility of group posts. Apps then offer no boost, and keep replies private. */
  public static final String PRIVATE = "private";

  public AccountEntities accounts() {
    return new AccountEntities(origin, renderer);
  }

  public MediaEntities media() {
    return new MediaEntities(origin);
  }

  public MessageEntities messages() {
    return new MessageEntities(this);
  }

  /** Converts a filter, with its keywords and statuses. */
  public JsonObject filter(Filter filter) {
    return FilterEntities.filter(filter, knowsBlur);
  }

  /** Returns the names of all users in some posts, and in those that they quote. */
  public static Stream<String> names(List<Post> posts) {
    List<String> names = new ArrayList<>();
    for (Post post : posts) {
      addNames(post, names);
      if (post.hasQuote()) {
        addNames(post.getQuote().getPost(), names);
      }
    }
    return names.stream().filter(name -> !name.isEmpty());
  }

  private static void addNames(Post post, List<String> names) {
    Collections.addAll(names, post.getAuthor(), post.getBoost().getUser(), post.getReplyToAuthor());
    names.addAll(post.getMentionsList());
  }

  /** Returns the user whom a name means, whichever of its letters are capitals. */
  Optional<String> user(String name) {
    return users.containsKey(name)
        ? Optional.of(name)
        : users.keySet().stream().filter(name::equalsIgnoreCase).findFirst();
  }

  /** Returns the index of a post in a list, which may be that of its boost. */
  public static long index(Post post) {
    return post.hasBoost() ? post.getBoost().getIndex() : post.getIndex();
  }

  /** Returns the user who brings a post into a list: its author, or the user who boosts it. */
  public static String bringer(Post post) {
    return post.hasBoost() ? post.getBoost().getUser() : post.getAuthor();
  }

  /** Converts posts, and leaves out those whose users are unknown. */
  public List<JsonText> statuses(List<Post> posts) {
    return posts.stream().filter(this::isKnown).map(this::status).toList();
  }

  /** Returns whether the users who write and boost a post are known. */
  public boolean isKnown(Post post) {
    return users.containsKey(post.getAuthor()) && users.containsKey(bringer(post));
  }

  /**
   * Converts a post into a Status. A boost is a Status without a text, with the boosted one in it.
   *
   * @param changes names and values that replace fields of the outer Status
   */
  public JsonText status(Post post, Object... changes) {
    return post.hasBoost()
        ? renderer.status(this, boost(post), renderer.status(this, post, JsonText.NULL), changes)
        : renderer.status(this, post, JsonText.NULL, changes);
  }

  /** Returns the empty post that stands for the boost of a post. */
  private static Post boost(Post post) {
    Post.Builder boost = Post.newBuilder().setQuotePolicy(post.getQuotePolicy());
    if (post.hasViewerMayQuote()) {
      boost.setViewerMayQuote(post.getViewerMayQuote());
    }
    return boost
        .setIndex(index(post))
        .setAuthor(bringer(post))
        .setCreateTime(post.getBoost().getTime())
        .addAllViewerReactions(post.getViewerReactionsList())
        .addAllFiltered(post.getFilteredList())
        .setThreadMuted(post.getThreadMuted())
        .build();
  }

  String url(Post post) {
    return origin + "/@" + post.getAuthor() + "/" + post.getIndex();
  }

  /**
   * Returns the names and values of a Status, without {@code account} and {@code reblog}. Except
   * for a quote, they depend only on the post, the origin, {@link #knowsBlur}, and the ids of the
   * answered and mentioned users.
   */
  Object[] statusFields(Post post) {
    String url = url(post);
    String text = AddressPrefix.withGroup(post, SheetNotice.written(post));
    List<User> group =
        post.getGroup().isEmpty()
            ? List.of()
            : List.of(User.newBuilder().setId(post.getGroupId()).setName(post.getGroup()).build());
    List<User> mentioned =
        Stream.concat(group.stream(), post.getMentionsList().stream().map(users::get))
            .filter(Objects::nonNull)
            .toList();
    User answered = users.get(post.getReplyToAuthor());
    // The answered author is told of the post, so apps expect a mention, and begin answers with it.
    Set<User> toldOf = new LinkedHashSet<>(group);
    if (answered != null && !answered.getName().equals(post.getAuthor())) {
      toldOf.add(answered);
    }
    toldOf.addAll(mentioned);
    DocumentLinks documents = new DocumentLinks(origin, post);
    QuoteEntities quote = new QuoteEntities(this, post);
    return new Object[] {
      "id",
      id(post.getIndex()),
      "created_at",
      time(post.getCreateTime()),
      "content",
      cancellationHtml(post)
          + quote.fallbackHtml()
          + Html.of(
              text,
              origin,
              name ->
                  mentioned.stream().map(User::getName).filter(name::equalsIgnoreCase).findFirst())
          + documents.html()
          + sheetHtml(post),
      "text",
      text,
      "visibility",
      visibility(post),
      "url",
      url,
      "uri",
      url,
      "sensitive",
      post.getSensitive() || !post.getWarning().isEmpty(),
      "spoiler_text",
      post.getWarning(),
      "media_attachments",
      Lists.transform(post.getPicturesList(), media()::attachment),
      "mentions",
      Lists.transform(List.copyOf(toldOf), accounts()::mention),
      "tags",
      Lists.transform(post.getTagsList(), this::tag),
      "emojis",
      List.of(),
      "reblogs_count",
      post.getBoostCount(),
      "favourites_count",
      post.getLikeCount(),
      "replies_count",
      post.getReplyCount(),
      "quotes_count",
      post.getQuoteCount(),
      "quote",
      quote.quote(),
      "quote_approval",
      quote.approval(),
      "in_reply_to_id",
      post.getReplyTo() == 0 ? null : id(post.getReplyTo()),
      "in_reply_to_account_id",
      answered == null ? null : id(answered.getId()),
      "poll",
      post.hasPoll() ? poll(post.getIndex(), post.getPoll()) : null,
      "card",
      post.hasLinkPreview() ? PreviewCard.of(post.getLinkPreview(), media()) : documents.card(),
      "application",
      null,
      "language",
      post.getLanguage().isEmpty() ? null : post.getLanguage(),
      "edited_at",
      post.hasEditTime() ? time(post.getEditTime()) : null,
      "favourited",
      post.getViewerReactionsList().contains(Reaction.LIKE),
      "reblogged",
      post.getViewerReactionsList().contains(Reaction.BOOST),
      "bookmarked",
      post.getViewerReactionsList().contains(Reaction.BOOKMARK),
      "pinned",
      post.getPinned(),
      "muted",
      post.getThreadMuted(),
      "filtered",
      Lists.transform(
          post.getFilteredList(), match -> FilterEntities.result(match, post.getIndex(), knowsBlur))
    };
  }

  /** Returns the mark of a cancelled sheet. It goes first, because apps fold long posts. */
  static String cancellationHtml(Post post) {
    if (!post.getPoll().getSheet().getCancelled()) {
      return "";
    }
    return SheetText.cancellation(post, Language.accepted(post.getLanguage()))
        .map(line -> "<p><strong>" + Html.escape(line) + "</strong></p>")
        .orElse("");
  }

  /**
   * Describes what a Poll lacks. The options keep their titles, because an edit sends them back.
   * The link is not the post's own address, which apps would open themselves.
   */
  private String sheetHtml(Post post) {
    if (!post.getPoll().hasSheet()) {
      return "";
    }
    Language language = Language.accepted(post.getLanguage());
    List<String> lines = new ArrayList<>(SheetText.currentDetails(post.getPoll(), language));
    lines.addAll(SheetText.changes(post.getPoll(), language));
    lines.add(post.getPoll().getSheet().getNotice());
    lines.replaceAll(Html::escape);
    String location = post.getPoll().getSheet().getEvent().getLocation();
    if (location.contains("://")) {
      String linked =
          Arrays.stream(location.split(" "))
              .map(word -> SheetText.isWebAddress(word) ? Html.link(word, word) : Html.escape(word))
              .collect(Collectors.joining(" "));
      lines.replaceAll(line -> line.replace(Html.escape(location), linked));
    }
    Text label = Text.of("Open the sign-up to see more or to change your answer");
    lines.add(Html.link(origin + "/posts/" + post.getIndex() + "/sheet", label.in(language)));
    return "<p>" + String.join("<br />", lines) + "</p>";
  }

  /**
   * Converts the poll of the post at an index. While its totals are hidden, each voter counts as
   * one vote.
   */
  public static JsonObject poll(long index, Poll poll) {
    boolean isHidden = poll.getTotalsHidden();
    int votes = poll.getOptionsList().stream().mapToInt(Poll.Option::getVoteCount).sum();
    return object(
        "id",
        id(index),
        "expires_at",
        time(poll.getEndTime()),
        "expired",
        poll.getEnded(),
        "multiple",
        poll.getMultiple(),
        "votes_count",
        isHidden ? poll.getVoterCount() : votes,
        "voters_count",
        poll.hasSheet() ? peopleWithPlace(poll, votes) : poll.getVoterCount(),
        "voted",
        poll.getOwnChoicesCount() > 0,
        "own_votes",
        poll.getOwnChoicesList(),
        "options",
        Lists.transform(
            poll.getOptionsList(),
            option ->
                object(
                    "title",
                    option.getText(),
                    "votes_count",
                    isHidden ? null : option.getVoteCount())),
        "emojis",
        List.of());
  }

  /**
   * Apps divide an option's votes by this, whereas a sheet counts members. With several choices it
   * is an estimate, because the totals do not show which choices are one person's.
   */
  private static int peopleWithPlace(Poll poll, int votes) {
    int most = poll.getOptionsList().stream().mapToInt(Poll.Option::getVoteCount).max().orElse(0);
    int waiting = poll.getOptionsList().stream().mapToInt(Poll.Option::getWaitingCount).sum();
    return poll.getMultiple()
        ? Math.max(most, Math.min(votes, poll.getVoterCount() - waiting))
        : votes;
  }

  public static String visibility(Post post) {
    if (!post.getGroup().isEmpty() || !post.getFollowersOf().isEmpty()) {
      return PRIVATE;
    }
    return post.getUnlisted() ? "unlisted" : "public";
  }

  /** Returns the fields of the boosted Status, or of this one if it is no boost. */
  public static JsonObject unboosted(JsonText found) {
    JsonObject status = found.tree().getAsJsonObject();
    return status.get("reblog") instanceof JsonObject boosted ? boosted : status;
  }

  /** Converts a Status that is no boost into the StatusEdit for its present version. */
  public static JsonObject version(JsonObject status) {
    JsonObject version =
        Json.part(
            status,
            "content",
            "spoiler_text",
            "sensitive",
            "account",
            "media_attachments",
            "emojis");
    boolean isEdited = !status.get("edited_at").isJsonNull();
    version.add("created_at", status.get(isEdited ? "edited_at" : "created_at"));
    if (status.get("poll") instanceof JsonObject poll) {
      version.add("poll", poll);
    }
    if (status.get("quote") instanceof JsonObject quote) {
      version.add("quote", quote);
    }
    return version;
  }

  /**
   * Converts a hashtag into a Tag that is the same for all readers, and so lacks {@code following}.
   */
  public JsonObject tag(String name) {
    return object(
        "name",
        name,
        "url",
        origin + "/tags/" + URLEncoder.encode(name, StandardCharsets.UTF_8),
        "history",
        List.of());
  }
}
