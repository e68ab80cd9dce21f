package parley.client.v1;

import java.util.List;
import parley.client.ServerAddress;

/** Returns frontends in a fixed order. */
record KnownFrontends(List<ServerAddress> all) implements FrontendDirectory {
  @Override
  public void start(Listener listener) {
    listener.onFrontends(all);
  }

  @Override
  public void refresh() {
    // The list is complete.
  }

  @Override
  public void close() {
    // Nothing is open.
  }
}
