package parley.frontend.delivery;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads single posts of any age. Called on the loop only. */
public interface PostSource {

  /**
   * Reads the posts at some indexes.
   *
   * @param then called once, on the loop, with at least the first post; empty if a post is removed
   *     or damaged
   */
  void read(List<Long> indexes, Consumer<Map<Long, Optional<TimelineEvent.Posted>>> then);
}
