package parley.acceptance.online;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.client.ServerAddress;
import parley.client.v1.ParleyClient;
import parley.client.v1.Subscription;

/** Programs that use the library, each with its own client and one subscription. */
public final class Subscribers implements Audience {
  private static final int OPENING_AT_ONCE = 30;

  private final LocalCluster hosts;
  private final List<Login> members;
  private final DeliveryLog log;
  private final List<ParleyClient> clients = new ArrayList<>();
  private final List<Subscription> subscriptions = new ArrayList<>();

  public Subscribers(LocalCluster hosts, List<Login> members, DeliveryLog log) {
    this.hosts = hosts;
    this.members = members;
    this.log = log;
  }

  @Override
  public void open() throws IOException, InterruptedException {
    for (List<Login> batch : Lists.partition(members, OPENING_AT_ONCE)) {
      for (Subscription subscription : batch.stream().map(this::subscribe).toList()) {
        try {
          subscription.started().get(90, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
          throw new IOException("a subscription did not start: " + e, e);
        }
      }
    }
  }

  private Subscription subscribe(Login member) {
    int number = clients.size();
    ParleyClient client =
        ParleyClient.connect(
            hosts.frontends(), Laboratory.PLAINTEXT_CLIENT.withToken(member.token()));
    clients.add(client);
    subscriptions.add(
        client.watch(member.name(), Optional.empty(), post -> log.received(number, post.text())));
    return subscriptions.get(number);
  }

  @Override
  public long streamsAt(int host) {
    Optional<ServerAddress> frontend = Optional.of(hosts.frontend(host));
    return clients.stream().filter(client -> client.frontend().equals(frontend)).count();
  }

  /** Returns not a number, because the library does not say when a subscription has resumed. */
  @Override
  public double takeLongestOutageSeconds() {
    return Double.NaN;
  }

  @Override
  public String toString() {
    return "%,d subscriptions have ended"
        .formatted(subscriptions.stream().filter(each -> each.ended().isDone()).count());
  }

  @Override
  public void close() {
    clients.forEach(ParleyClient::close);
  }
}
