package parley.client.v1;

import java.util.List;
import parley.client.ServerAddress;

/** Finds the addresses of frontends. The loop calls all methods, so they must not block. */
interface FrontendDirectory {

  /** Runs on the loop. */
  interface Listener {

    /**
     * Receives all known frontends, at least one, in the order in which this client should try
     * them.
     */
    void onFrontends(List<ServerAddress> frontends);

    /**
     * No frontend is known yet.
     *
     * @param why for people
     */
    void onNothing(String why);
  }

  void start(Listener listener);

  /** Looks for other frontends, because none of the known ones serves. */
  void refresh();

  void close();
}
