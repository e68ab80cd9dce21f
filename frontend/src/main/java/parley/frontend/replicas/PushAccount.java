package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import parley.log.Command;

/** An account with the push subscriptions of its tokens. */
public record PushAccount(PrivateAccount account, List<Subscribed> subscriptions) {
  /**
   * A token that has a subscription.
   *
   * @param index that of the command that made the subscription
   * @param subscription as in {@link Command.SetPush}
   * @param accessToken the token itself; empty if the phone does not need it, and after a restore
   */
  public record Subscribed(
      Command.Token token, long index, ByteString subscription, String accessToken) {}

  /** Returns the subscription of the token with this digest. */
  public Optional<Subscribed> of(ByteString token) {
    return subscriptions.stream().filter(it -> it.token().digest().equals(token)).findFirst();
  }
}
