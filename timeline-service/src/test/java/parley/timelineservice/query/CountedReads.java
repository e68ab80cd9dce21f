package parley.timelineservice.query;

import java.lang.reflect.Proxy;
import java.util.List;
import parley.timelineservice.state.reads.TimelineReads;

/** Counts what a query reads: one for each call to the storage, and one for each result. */
final class CountedReads {
  final TimelineReads reads;
  int work;

  CountedReads(TimelineReads real) {
    reads =
        (TimelineReads)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TimelineReads.class},
                (proxy, method, arguments) -> {
                  Object result = method.invoke(real, arguments);
                  work += size(result);
                  return result;
                });
  }

  private static int size(Object result) {
    return result instanceof List<?> list
        ? 1 + list.stream().mapToInt(CountedReads::size).sum()
        : 1;
  }
}
