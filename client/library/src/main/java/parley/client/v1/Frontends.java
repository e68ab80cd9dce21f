package parley.client.v1;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.ManagedChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.client.Channels;
import parley.client.ServerAddress;
import parley.client.v1.ParleyException.Kind;
import parley.proto.v1.GetClusterRequest;
import parley.proto.v1.ParleyGrpc;

/** Finds all frontends of a cluster, for programs that ask each of them. It needs no primary. */
public final class Frontends {
  private static final Logger log = LoggerFactory.getLogger(Frontends.class);

  private Frontends() {}

  /**
   * Returns the frontend of each host, and blocks until then. ZooKeeper lists only running
   * frontends, so the first one that answers names the rest. If none answers within the call
   * timeout, the result has only the listed ones.
   *
   * @param target as for {@link ParleyClient#connect(String, ClientOptions)}
   * @throws IllegalArgumentException if the target is wrong; the message says why
   * @throws ParleyException if ZooKeeper does not answer, or lists no frontend
   */
  public static List<ServerAddress> find(String target, ClientOptions options)
      throws InterruptedException, ParleyException {
    List<ServerAddress> listed = lookUp(target, options);
    List<ListenableFuture<List<ServerAddress>>> answers =
        listed.stream().map(frontend -> askForAll(frontend, options)).toList();
    try {
      for (ListenableFuture<List<ServerAddress>> answer : Futures.inCompletionOrder(answers)) {
        try {
          return answer.get();
        } catch (ExecutionException e) {
          log.debug("A frontend of {} has not named the hosts", target, e);
        }
      }
      return listed;
    } finally {
      answers.forEach(answer -> answer.cancel(true));
    }
  }

  private static List<ServerAddress> lookUp(String target, ClientOptions options)
      throws InterruptedException, ParleyException {
    CompletableFuture<List<ServerAddress>> found = new CompletableFuture<>();
    FrontendDirectory.Listener listener =
        new FrontendDirectory.Listener() {
          @Override
          public void onFrontends(List<ServerAddress> frontends) {
            found.complete(frontends);
          }

          @Override
          public void onNothing(String why) {
            found.completeExceptionally(new ParleyException(Kind.UNREACHABLE, why, null));
          }
        };
    Loop loop = new Loop();
    loop.onFault(found::completeExceptionally);
    FrontendDirectory directory = GrpcParleyClient.directory(target, options, loop);
    try {
      loop.execute(() -> directory.start(listener));
      return ParleyClient.await(found);
    } finally {
      loop.execute(directory::close);
      loop.close();
    }
  }

  /** Asks a frontend for the hosts of its cluster, which all use its port. */
  private static ListenableFuture<List<ServerAddress>> askForAll(
      ServerAddress frontend, ClientOptions options) {
    ManagedChannel channel =
        Channels.open(frontend, options.trust(), MoreExecutors.directExecutor());
    var cluster =
        ParleyGrpc.newFutureStub(channel)
            .withDeadlineAfter(options.callTimeout().toMillis(), TimeUnit.MILLISECONDS)
            .getCluster(GetClusterRequest.getDefaultInstance());
    cluster.addListener(channel::shutdownNow, MoreExecutors.directExecutor());
    return Futures.transform(
        cluster,
        view ->
            view.getHostsList().stream()
                .map(host -> new ServerAddress(host.getAddress(), frontend.port()))
                .toList(),
        MoreExecutors.directExecutor());
  }
}
