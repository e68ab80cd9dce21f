package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import example.LibraryProgram;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.RawBytes;
import parley.client.ServerAddress;
import parley.testing.Release;

/** Programs, pages and monitors that were made for the last release go on with this one. */
interface ReleasedInterfaces extends Scenario {

  @Test
  default void programWithTheWholeLibraryRuns() throws Exception {
    PATIENCE.await("all hosts serve", hosts()::serving);
    LibraryProgram.run(hosts().frontends());
  }

  @Test
  default void watchersGetEachPostOnceDuringEditsAndNothingOfMessages(@TempDir Path folder)
      throws Exception {
    Penfriends.of(hosts())
        .editAndWriteWhileReleasedClientsWatch(System.getProperty("java.class.path"), folder);
  }

  @Test
  default void allCallsAreOffered() throws Exception {
    ServerAddress frontend = hosts().frontend(1);
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(frontend.host(), frontend.port()).usePlaintext().build();
    try {
      for (String line : Release.last().lines("grpc.txt")) {
        String call = line.replaceFirst("\\.(\\w+)\\(.*", "/$1");
        if (call.contains("/")) {
          assertThat(answerToNothing(channel, call)).as(call).isNotEqualTo(Code.UNIMPLEMENTED);
        }
      }
      assertThat(answerToNothing(channel, "parley.v1.Parley/No")).isEqualTo(Code.UNIMPLEMENTED);
    } finally {
      channel.shutdownNow();
    }
  }

  private static Code answerToNothing(ManagedChannel channel, String name) throws Exception {
    MethodDescriptor<byte[], byte[]> method =
        MethodDescriptor.newBuilder(RawBytes.AS_THEY_ARE, RawBytes.AS_THEY_ARE)
            .setType(MethodDescriptor.MethodType.UNKNOWN)
            .setFullMethodName(name)
            .build();
    CompletableFuture<Code> end = new CompletableFuture<>();
    ClientCall<byte[], byte[]> call = channel.newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            end.complete(status.getCode());
          }
        },
        new Metadata());
    call.request(2);
    call.sendMessage(new byte[0]);
    call.halfClose();
    return end.get(60, TimeUnit.SECONDS);
  }

  @Test
  default void allPathsAreThere() throws Exception {
    HttpClient http = HttpClient.newHttpClient();
    for (String route : Release.last().lines("http.txt")) {
      String[] words = route.split(" ");
      assertThat(methodsAt(http, words[1].replaceAll("\\{\\w*}", "1")))
          .as(route)
          .contains(words[0]);
    }
    assertThat(methodsAt(http, "/no/such/path")).isEmpty();
  }

  private List<String> methodsAt(HttpClient http, String path)
      throws IOException, InterruptedException {
    URI address = URI.create("http://" + hosts().web(1) + path);
    HttpRequest question =
        HttpRequest.newBuilder(address)
            .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
            .build();
    return http
        .send(question, HttpResponse.BodyHandlers.discarding())
        .headers()
        .allValues("allow")
        .stream()
        .flatMap(methods -> Arrays.stream(methods.split(", ")))
        .toList();
  }

  @Test
  default void allMetricsAreThere() throws Exception {
    String metrics = Monitoring.wholeMetrics(hosts(), 1);
    for (String name : Release.last().lines("metrics.txt")) {
      assertThat(metrics).contains("# TYPE " + name + " ");
    }
  }
}
