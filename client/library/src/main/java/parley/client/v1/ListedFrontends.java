package parley.client.v1;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import parley.client.ServerAddress;

/** Returns a fixed list of frontends in a random order, so that clients spread over them. */
final class ListedFrontends implements FrontendDirectory {
  private final List<ServerAddress> frontends;

  ListedFrontends(List<ServerAddress> frontends) {
    List<ServerAddress> shuffled = new ArrayList<>(frontends);
    Collections.shuffle(shuffled);
    this.frontends = List.copyOf(shuffled);
  }

  @Override
  public void start(Listener listener) {
    listener.onFrontends(frontends);
  }

  @Override
  public void refresh() {
    // The list never changes.
  }

  @Override
  public void close() {
    // Nothing is open.
  }
}
