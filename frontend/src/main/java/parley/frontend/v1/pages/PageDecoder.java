package parley.frontend.v1.pages;

import com.google.protobuf.ByteString;
import parley.frontend.cache.Memo;
import parley.frontend.replicas.LoggedPost;
import parley.proto.store.Profile;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * Converts the posts and profiles that replicas send with pages, each only once while it stays the
 * same.
 */
final class PageDecoder {

  private final Memo<ByteString, Post> posts = new Memo<>((bytes, post) -> 3 * bytes.size());
  private final Memo<ByteString, User> users = new Memo<>((bytes, user) -> 3 * bytes.size());

  Post post(ByteString encoded) {
    return posts.get(encoded, PostMapping::decode);
  }

  User user(ByteString encoded) {
    return users.get(encoded, bytes -> Profiles.encode(LoggedPost.parse(Profile.parser(), bytes)));
  }
}
