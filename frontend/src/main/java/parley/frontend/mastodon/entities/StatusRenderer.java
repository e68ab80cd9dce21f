package parley.frontend.mastodon.entities;

import com.google.common.primitives.Bytes;
import com.google.protobuf.MessageLite;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import parley.frontend.cache.Memo;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * Renders pages of posts from cached JSON fragments. A fragment's key is all the data that it is
 * rendered from, as a replica has just sent it for this reader. So a hit is never stale, and
 * nothing needs invalidation. Any thread may call.
 */
public final class StatusRenderer {

  private static final byte[] ACCOUNT = ",\"account\":".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] REBLOG = "},\"reblog\":".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] END_OBJECT = {'}'};
  private static final byte[] BEGIN_ARRAY = {'['};
  private static final byte[] COMMA = {','};
  private static final byte[] END_ARRAY = {']'};

  /**
   * @param named the ids of the users whom a post answers and mentions; 0 for a hidden one
   */
  private record Key(String origin, MessageLite source, List<Long> named, boolean lacksBlur) {
    // The generated methods use method handles, which are slow until C2 has compiled them.
    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && source.equals(key.source)
          && origin.equals(key.origin)
          && named.equals(key.named)
          && lacksBlur == key.lacksBlur;
    }

    @Override
    public int hashCode() {
      return 31 * source.hashCode() + origin.hashCode();
    }
  }

  /** Objects without their closing brace. */
  private final Memo<Key, byte[]> fragments =
      new Memo<>((key, json) -> json.length + 2 * key.source.getSerializedSize());

  /** Returns the same array as {@link Entities#statuses}, in UTF-8. */
  public byte[] render(Entities entities, List<Post> posts) {
    List<byte[]> parts = new ArrayList<>();
    parts.add(BEGIN_ARRAY);
    for (Post post : posts) {
      if (!entities.isKnown(post)) {
        continue;
      }
      if (parts.size() > 1) {
        parts.add(COMMA);
      }
      if (post.hasBoost()) {
        addUpToReblog(entities, Entities.boost(post), parts);
      }
      addUpToReblog(entities, post, parts);
      Collections.addAll(parts, NULL, END_OBJECT);
      if (post.hasBoost()) {
        parts.add(END_OBJECT);
      }
    }
    parts.add(END_ARRAY);
    return Bytes.concat(parts.toArray(byte[][]::new));
  }

  private void addUpToReblog(Entities entities, Post post, List<byte[]> parts) {
    User author = entities.users().get(post.getAuthor());
    // A poll differs with each vote and each voter, so its fragments would only evict useful ones.
    // A quote depends on the quoted author's profile, which its key lacks.
    parts.add(
        post.hasPoll() || post.hasQuote()
            ? unclosed(entities.statusFields(post))
            : fragment(
                new Key(entities.origin(), post, named(entities, post), !entities.knowsBlur()),
                () -> entities.statusFields(post)));
    parts.add(ACCOUNT);
    parts.add(
        fragment(
            new Key(entities.origin(), author, List.of(), false),
            () -> entities.accounts().accountFields(author)));
    parts.add(REBLOG);
  }

  private static List<Long> named(Entities entities, Post post) {
    if (post.getMentionsCount() == 0 && post.getReplyToAuthor().isEmpty()) {
      return List.of();
    }
    List<Long> ids = new ArrayList<>();
    ids.add(id(entities, post.getReplyToAuthor()));
    post.getMentionsList().forEach(name -> ids.add(id(entities, name)));
    return ids;
  }

  private static long id(Entities entities, String name) {
    return entities.users().getOrDefault(name, User.getDefaultInstance()).getId();
  }

  private byte[] fragment(Key key, Supplier<Object[]> fields) {
    return fragments.get(key, missing -> unclosed(fields.get()));
  }

  private static byte[] unclosed(Object[] fields) {
    byte[] object = Json.bytes(fields);
    return Arrays.copyOf(object, object.length - 1);
  }
}
