package parley.frontend.mastodon.entities;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.cache.Memo;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/**
 * Renders every Status and Account, from cached fragments. A fragment's key is all the data that it
 * is rendered from, as a replica has just sent it for this reader. So a hit is never stale, and
 * nothing needs invalidation. Any thread may call.
 */
public final class StatusRenderer {
  private static final byte[] ACCOUNT = JsonText.prefix("account");
  private static final byte[] REBLOG = JsonText.prefix("reblog");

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

  private final Memo<Key, JsonText> fragments =
      new Memo<>((key, json) -> json.size() + 2 * key.source.getSerializedSize());

  /**
   * @param changes names and values that replace or add fields
   */
  JsonText status(Entities entities, Post post, JsonText boosted, Object... changes) {
    // A poll differs with each vote and each voter, so its fragments would only evict useful ones.
    // A quote depends on the quoted author's profile, which its key lacks.
    JsonText fields =
        changes.length > 0 || post.hasPoll() || post.hasQuote()
            ? changed(entities.statusFields(post), changes)
            : fragments.get(
                key(entities, post), key -> JsonText.object(entities.statusFields(post)));
    return complete(entities, post, fields, boosted);
  }

  /**
   * Renders the post that stands for a direct message. No real post has its index.
   *
   * @param changes returns the fields that differ from a post's. They depend only on the key
   */
  JsonText message(Entities entities, Post post, Supplier<Object[]> changes) {
    JsonText fields =
        fragments.get(
            key(entities, post), key -> changed(entities.statusFields(post), changes.get()));
    return complete(entities, post, fields, JsonText.NULL);
  }

  private JsonText complete(Entities entities, Post post, JsonText fields, JsonText boosted) {
    return fields
        .append(ACCOUNT, account(entities.accounts(), entities.users().get(post.getAuthor())))
        .append(REBLOG, boosted);
  }

  private static Key key(Entities entities, Post post) {
    return new Key(entities.origin(), post, named(entities, post), !entities.knowsBlur());
  }

  /**
   * @param changes names and values that replace or add fields
   */
  JsonText account(AccountEntities accounts, User user, Object... changes) {
    return changes.length > 0
        ? changed(accounts.accountFields(user), changes)
        : fragments.get(
            new Key(accounts.origin(), user, List.of(), false),
            key -> JsonText.object(accounts.accountFields(user)));
  }

  private static JsonText changed(Object[] fields, Object[] changes) {
    Map<Object, Object> byName = new LinkedHashMap<>();
    for (Object[] some : List.of(fields, changes)) {
      for (int i = 0; i < some.length; i += 2) {
        byName.put(some[i], some[i + 1]);
      }
    }
    return JsonText.object(
        byName.entrySet().stream()
            .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
            .toArray());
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
}
