package parley.client.cli.shared;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import parley.client.v1.Post;
import parley.client.v1.PostDetails;

/**
 * Names the fields of a post for {@link Json}. Each default method of {@link PostDetails} is a
 * field, so a new one appears by itself.
 */
final class PostFields {

  /** Released fields keep this order. Newer ones follow by name, and need no entry. */
  private static final List<String> ORDER =
      List.of(
          ("replyTo replyToAuthor replyCount likeCount boostCount viewerReactions mentions tags"
                  + " warning sensitive unlisted language pictures boost")
              .split(" "));

  private static final List<Detail> DETAILS =
      Arrays.stream(PostDetails.class.getMethods())
          .filter(Method::isDefault)
          .map(method -> new Detail(name(method), method))
          .sorted(Comparator.comparingInt(Detail::place).thenComparing(Detail::name))
          .toList();

  private record Detail(String name, Method method) {
    int place() {
      return ORDER.contains(name) ? ORDER.indexOf(name) : ORDER.size();
    }

    Object of(PostDetails post) {
      try {
        return method.invoke(post);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot read '" + name + "' of a post", e);
      }
    }
  }

  private PostFields() {}

  /** Returns the four fields that every post has, and each detail that differs from its default. */
  static Map<String, Object> of(PostDetails details) {
    Post post = details.post();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("author", post.author());
    fields.put("text", post.text());
    post.time().ifPresent(time -> fields.put("time", time));
    fields.put("index", post.index());
    for (Detail detail : DETAILS) {
      Object value = detail.of(details);
      if (!value.equals(detail.of(() -> post))) {
        fields.put(detail.name(), value);
      }
    }
    details.quoted().ifPresent(quoted -> fields.put("quoted", of(quoted)));
    return fields;
  }

  /** Turns {@code isUnlisted} into {@code unlisted}, and keeps other names. */
  private static String name(Method method) {
    String name = method.getName().replaceFirst("^is(?=[A-Z])", "");
    return Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }
}
