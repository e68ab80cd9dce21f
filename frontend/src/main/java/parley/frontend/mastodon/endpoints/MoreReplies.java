package parley.frontend.mastodon.endpoints;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * The status "Show more replies" that ends a cut context. Mastodon's API cannot page through a
 * context, but every app can open a status, and the context of this one has the next replies.
 *
 * @param pageToken continues GetThread for the post
 */
record MoreReplies(long post, String pageToken) {
  private static final Pattern ID = Pattern.compile("(\\d{1,18})-more-([a-z0-9-]{1,64})");

  /** No user has a negative id. */
  private static final User AUTHOR = User.newBuilder().setId(-1).setName("Parley").build();

  /** Returns the one that the path names; empty for any other status. */
  static Optional<MoreReplies> inPath(AppRequest request) {
    Matcher id = ID.matcher(request.http().part("id"));
    return id.matches()
        ? Optional.of(new MoreReplies(Long.parseLong(id.group(1)), id.group(2).replace('-', '.')))
        : Optional.empty();
  }

  String id() {
    return post + "-more-" + pageToken.replace('.', '-');
  }

  /** Renders it as a reply to its post. Its address leads to that post in the web UI. */
  JsonText status(AppRequest request, Post answered) {
    Post reply =
        Post.newBuilder()
            .setAuthor(AUTHOR.getName())
            .setText(Text.of("Show more replies").in(request.language()))
            .setCreateTime(answered.getCreateTime())
            .setReplyTo(post)
            .setReplyCount(1)
            .setUnlisted(true)
            .build();
    String url = request.http().origin() + "/@" + answered.getAuthor() + "/" + post;
    return request
        .entities(List.of(AUTHOR))
        .status(reply, "id", id(), "url", url, "uri", url + "#" + id());
  }
}
