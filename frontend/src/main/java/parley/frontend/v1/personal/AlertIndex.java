package parley.frontend.v1.personal;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.List;

/** Finds the inboxes or phones that wait for an author's posts. Owned by the loop. */
public final class AlertIndex<T> {
  private final SetMultimap<Integer, T> byAuthor = LinkedHashMultimap.create();
  private final SetMultimap<T, Integer> byListener = LinkedHashMultimap.create();

  /** Replaces the authors for whom a listener waits. */
  public void put(T listener, PersonalRules rules) {
    remove(listener);
    byListener.putAll(listener, rules.postAlerts().keySet());
    rules.postAlerts().keySet().forEach(author -> byAuthor.put(author, listener));
  }

  public void remove(T listener) {
    byListener.removeAll(listener).forEach(author -> byAuthor.remove(author, listener));
  }

  /** Returns a copy of the listeners for the author with this id. */
  public List<T> of(int author) {
    return byAuthor.containsKey(author) ? List.copyOf(byAuthor.get(author)) : List.of();
  }
}
