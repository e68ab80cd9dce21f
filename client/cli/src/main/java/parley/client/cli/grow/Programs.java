package parley.client.cli.grow;

import java.io.Closeable;
import java.io.IOException;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;

/** The programs of one machine. Each call blocks until it is done. */
interface Programs {
  /** Returns a text that must be equal on all machines. */
  String release();

  /** Starts a host unless it runs. Does not wait for other hosts, nor until a slow host serves. */
  void start(int host) throws IOException, InterruptedException, UserError;

  /** Stops host 1 if it runs. */
  void stop() throws IOException, InterruptedException, UserError;

  /** Keeps the stopped host 1 from accepting writes, until the result is closed. */
  Closeable fence() throws IOException, UserError;

  /** Writes the stopped host's log to {@link GrowFiles#log}. */
  void exportLog() throws IOException, InterruptedException, UserError;

  /** Durably creates {@link GrowFiles#imported} from that log. */
  void importLog(int host) throws IOException, InterruptedException, UserError;

  /** Waits until all hosts vote, and one accepts writes. */
  void awaitServing(ClusterConfig config) throws InterruptedException, UserError;
}
