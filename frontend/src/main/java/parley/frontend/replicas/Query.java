package parley.frontend.replicas;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A read from a replica, typed by its answer. {@link Queries} and {@link Lookup} create queries,
 * and {@link ReplicaReader#ask} runs one for a {@link Reader}. Functions that are passed here run
 * on the loop.
 */
public abstract class Query<A> {
  Query() {}

  /** Sends the questions, and passes the answer on unless nobody waits for it any more. */
  abstract void start(ReplicaReader.Asker asker, Consumer<A> then);

  static <A> Query<A> of(BiConsumer<ReplicaReader.Asker, Consumer<A>> start) {
    return new Query<>() {
      @Override
      void start(ReplicaReader.Asker asker, Consumer<A> then) {
        start.accept(asker, then);
      }
    };
  }

  /** Returns a query that needs no replica. */
  public static <A> Query<A> answered(A answer) {
    return of((asker, then) -> then.accept(answer));
  }

  /** Converts the answer. */
  public final <B> Query<B> map(Function<A, B> convert) {
    return of((asker, then) -> start(asker, answer -> then.accept(convert.apply(answer))));
  }

  /** Continues with a further query for the same reader. */
  public final <B> Query<B> flatMap(Function<A, Query<B>> next) {
    return of((asker, then) -> start(asker, answer -> next.apply(answer).start(asker, then)));
  }
}
