package parley.frontend.v1.pages;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import java.util.List;
import parley.frontend.cache.Memo;
import parley.frontend.replicas.FoundPosts;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * Converts the posts and profiles that replicas send with pages, each only once while it stays the
 * same.
 */
final class PageDecoder {

  private final Memo<ByteString, Post> posts = new Memo<>((bytes, post) -> 3 * bytes.size());
  private final Memo<ByteString, User> users = new Memo<>((bytes, user) -> 3 * bytes.size());

  /** Returns the posts, oldest first. Each is converted when it is accessed. */
  List<Post> posts(FoundPosts found) {
    return found.details().isPresent()
        ? Lists.transform(found.details().get().posts(), this::post)
        : Lists.transform(found.posts(), PostMapping::encode);
  }

  private Post post(ByteString encoded) {
    return posts.get(encoded, bytes -> PostMapping.encode(FoundPosts.Details.post(bytes)));
  }

  User user(ByteString encoded) {
    return users.get(encoded, bytes -> Profiles.encode(FoundPosts.Details.profile(bytes)));
  }
}
