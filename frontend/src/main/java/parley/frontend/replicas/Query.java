package parley.frontend.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import parley.frontend.error.Requester;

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

  /**
   * Returns a query that a step on the loop answers, such as a read from a cache.
   *
   * @param step takes the requester, and the receiver of the answer
   */
  public static <A> Query<A> step(BiConsumer<Requester, Consumer<A>> step) {
    return of((asker, then) -> step.accept(asker.requester(), then));
  }

  /** Converts the answer. */
  public final <B> Query<B> map(Function<A, B> convert) {
    return of((asker, then) -> start(asker, answer -> then.accept(convert.apply(answer))));
  }

  /** Continues with a further query for the same reader. */
  public final <B> Query<B> flatMap(Function<A, Query<B>> next) {
    return of((asker, then) -> start(asker, answer -> next.apply(answer).start(asker, then)));
  }

  /** Asks both queries at once, so that they can share a call, and joins their answers. */
  public final <B, C> Query<C> and(Query<B> other, BiFunction<A, B, C> join) {
    return of((asker, then) -> {
      List<A> first = new ArrayList<>(1);
      List<B> second = new ArrayList<>(1);
      Runnable ifBoth =
          () -> first.forEach(a -> second.forEach(b -> then.accept(join.apply(a, b))));
      start(
          asker,
          answer -> {
            first.add(answer);
            ifBoth.run();
          });
      other.start(
          asker,
          answer -> {
            second.add(answer);
            ifBoth.run();
          });
    });
  }

  /** Asks this query for a changed reader. Queries that follow it keep the original one. */
  public final Query<A> as(UnaryOperator<Reader> change) {
    return of((asker, then) -> start(asker.with(change.apply(asker.reader())), then));
  }
}
