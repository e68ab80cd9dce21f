package parley.frontend.v1.pages;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import java.util.Optional;
import parley.frontend.i18n.SheetNotice;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.v1.pictures.Documents;
import parley.frontend.v1.pictures.PictureMethods;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.TextLinks;
import parley.proto.store.IndexedPost;
import parley.proto.store.PolicyChange;
import parley.proto.v1.Boost;
import parley.proto.v1.LinkPreview;
import parley.proto.v1.Post;
import parley.proto.v1.Quote;

/** Converts posts between {@code parley.v1} and the log. */
public final class PostMapping {
  private PostMapping() {}

  /**
   * Converts a time of the log.
   *
   * @param ms since 1970; at least 0
   */
  public static Timestamp time(long ms) {
    return Timestamp.newBuilder()
        .setSeconds(ms / 1_000)
        .setNanos((int) (ms % 1_000) * 1_000_000)
        .build();
  }

  /** Does the same for a field in which 0 stands for no time. */
  public static Optional<Timestamp> timeIfAny(long ms) {
    return ms == 0 ? Optional.empty() : Optional.of(time(ms));
  }

  private static Post.Builder builder(LoggedPost logged) {
    Command.Post post = logged.post();
    Post.Builder encoded =
        Post.newBuilder().setIndex(logged.index()).setAuthor(post.author()).setText(post.text());
    TextLinks.tags(post.text()).forEach(encoded::addTags);
    timeIfAny(post.timeMs()).ifPresent(encoded::setCreateTime);
    timeIfAny(post.editedMs()).ifPresent(encoded::setEditTime);
    if (post.hasTime()) {
      encoded.setAuthorTime(
          Timestamp.newBuilder().setSeconds(post.seconds()).setNanos(post.nanos()));
    }
    GroupRef group = logged.group();
    if (group.isFollowers()) {
      encoded.setFollowersOf(group.followersOf());
    } else if (!group.isNone()) {
      encoded.setGroup(group.name()).setGroupId(group.id() + 1L);
    }
    if (!post.more().isEmpty()) {
      addMore(More.decode(post.more()), encoded);
    }
    return encoded;
  }

  private static void addMore(More more, Post.Builder encoded) {
    more.copyPlainFieldsTo(encoded);
    more.pictures().forEach(picture -> encoded.addPictures(PictureMethods.encode(picture)));
    more.documents().forEach(document -> encoded.addDocuments(Documents.encode(document)));
    if (more.isQuoteDetached()) {
      encoded.getQuoteBuilder().setState(Quote.State.DETACHED);
    }
    more.poll().map(poll -> PollMapping.encode(poll, more.language())).ifPresent(encoded::setPoll);
    SheetNotice.addTo(encoded);
    more.linkPreview().map(PostMapping::encode).ifPresent(encoded::setLinkPreview);
  }

  private static LinkPreview encode(parley.log.LinkPreview preview) {
    LinkPreview.Builder encoded =
        LinkPreview.newBuilder()
            .setUrl(preview.url())
            .setTitle(preview.title())
            .setDescription(preview.description());
    preview.picture().map(PictureMethods::encode).ifPresent(encoded::setPicture);
    return encoded.build();
  }

  /** Converts a post of the log, live or fetched, without the {@link PostDetails}. */
  public static Post encode(LoggedPost logged) {
    return builder(logged).build();
  }

  /** Converts a post of a replica's page, with its counts and its boost. */
  static Post decode(ByteString encoded) {
    IndexedPost found = LoggedPost.parse(IndexedPost.parser(), encoded);
    Post.Builder post =
        builder(LoggedPost.of(found))
            .setReplyCount(found.getReplies())
            .setLikeCount(found.getLikes())
            .setBoostCount(found.getBoosts())
            .setQuoteCount(found.getQuotes());
    addReactions(found.getViewerReactions(), post);
    addRules(found, post);
    if (found.hasBoost()) {
      Command.React boost = EntryCodec.react(found.getBoost());
      post.setBoost(boost(boost.name(), found.getIndex(), boost.timeMs()));
    }
    return post.build();
  }

  private static void addRules(IndexedPost found, Post.Builder post) {
    PolicyChange change = found.getPolicyChange();
    if (change.hasReplyPolicy()) {
      post.setReplyPolicyValue(change.getReplyPolicyValue());
    }
    if (change.hasQuotePolicy()) {
      post.setQuotePolicyValue(change.getQuotePolicyValue());
    }
    if (found.hasViewerMayQuote()) {
      post.setViewerMayQuote(found.getViewerMayQuote());
    }
    post.setThreadClosed(found.getThreadClosed());
  }

  /** Adds the viewer's reactions, which a replica sends as bits. */
  static void addReactions(int reactions, Post.Builder post) {
    for (int bits = reactions; bits != 0; bits &= bits - 1) {
      post.addViewerReactionsValue(Integer.numberOfTrailingZeros(bits));
    }
  }

  /**
   * Converts a boost.
   *
   * @param index the index of the boost
   */
  public static Boost boost(String user, long index, long timeMs) {
    Boost.Builder encoded = Boost.newBuilder().setUser(user).setIndex(index);
    if (timeMs != 0) {
      encoded.setTime(time(timeMs));
    }
    return encoded.build();
  }
}
