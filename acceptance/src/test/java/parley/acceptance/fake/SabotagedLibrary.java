package parley.acceptance.fake;

import com.google.common.reflect.Reflection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.PendingPost;
import parley.client.v1.PostState;
import parley.client.v1.TimelineListener;

/** Puts a {@link Sabotage} between the real library and its user. */
final class SabotagedLibrary {
  private record Spoiled(PostState state, CompletableFuture<Long> committed)
      implements PendingPost {}

  private SabotagedLibrary() {}

  static ParleyClient of(ParleyClient real, Sabotage sabotage) {
    return Reflection.newProxy(
        ParleyClient.class,
        (proxy, method, given) -> {
          if (method.getName().equals("watch")) {
            given[2] = listener((TimelineListener) given[2], (String) given[0], sabotage);
          }
          Object answer = call(real, method, given);
          return answer instanceof Outbox outbox
              ? outbox(outbox, (String) given[0], sabotage)
              : answer;
        });
  }

  private static TimelineListener listener(
      TimelineListener real, String reader, Sabotage sabotage) {
    return post -> sabotage.deliver(reader, post).forEach(real::onPost);
  }

  private static Outbox outbox(Outbox real, String author, Sabotage sabotage) {
    return Reflection.newProxy(
        Outbox.class,
        (proxy, method, given) -> {
          Object answer = call(real, method, given);
          return answer instanceof PendingPost post
              ? new Spoiled(
                  post.state(),
                  post.committed().thenCompose(index -> sabotage.acknowledge(author, index)))
              : answer;
        });
  }

  private static Object call(Object real, Method method, Object[] given) throws Throwable {
    try {
      return method.invoke(real, given);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
