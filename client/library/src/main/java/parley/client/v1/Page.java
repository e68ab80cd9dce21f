package parley.client.v1;

import java.util.List;
import java.util.Optional;

/**
 * One page of a list.
 *
 * @param next the token of the next page, valid at every frontend; empty on the last page
 */
public record Page<T>(List<T> items, Optional<String> next) {
  public Page {
    items = List.copyOf(items);
  }
}
