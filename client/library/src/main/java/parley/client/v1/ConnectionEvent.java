package parley.client.v1;

import java.util.Optional;
import parley.client.ServerAddress;

/** An event of a client's connection. */
public sealed interface ConnectionEvent {

  /**
   * The client has connected.
   *
   * @param host the name of the frontend's host, such as {@code host2}; empty if the frontend does
   *     not tell it
   * @param again whether the client had a connection before, to this frontend or another
   */
  record Connected(ServerAddress frontend, Optional<String> host, boolean again)
      implements ConnectionEvent {}

  /**
   * The client still has no connection, a second after it was created. It keeps trying.
   *
   * @param why for people
   */
  record Waiting(String why) implements ConnectionEvent {}

  /**
   * The client has lost its connection, and tries other frontends.
   *
   * @param why for people
   */
  record Lost(ServerAddress frontend, String why) implements ConnectionEvent {}
}
