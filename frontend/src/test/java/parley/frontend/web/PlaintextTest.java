package parley.frontend.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.call.Connections;
import parley.frontend.call.PlaintextRule;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SignInRequest;

/** No port takes or returns a password or token in plaintext, if the client is another machine. */
class PlaintextTest {
  /** Addresses for documentation. No test connects to them. */
  private static final InetSocketAddress CLIENT = new InetSocketAddress("198.51.100.7", 50_000);

  private static final InetSocketAddress HOST = new InetSocketAddress("198.51.100.1", 8_055);
  private static final String ADVICE = "web.plaintext=yes";
  private static final CreateUserRequest BOB =
      CreateUserRequest.newBuilder().setName("bob").build();

  @AutoClose private FakeCluster cluster;

  @Test
  void everyCallRefusesATokenAndAnOperatorsKey() throws IOException {
    cluster = new FakeCluster();
    List<MethodDescriptor<?, ?>> methods =
        Stream.of(ParleyGrpc.getServiceDescriptor(), MessengerServerGrpc.getServiceDescriptor())
            .flatMap(service -> service.getMethods().stream())
            .toList();
    for (String secret : List.of("Bearer " + cluster.store().signUp("ann"), FakeCluster.OPERATOR)) {
      for (MethodDescriptor<?, ?> method : methods) {
        Metadata headers = new Metadata();
        headers.put(HttpRequestCalls.AUTHORIZATION, secret);
        assertRefused(callEmpty(method, headers), method);
      }
    }
  }

  @Test
  void requestsAndRepliesWithSecretsAreRefusedAndOthersServed() throws IOException {
    cluster = new FakeCluster();
    var create = ParleyGrpc.getCreateUserMethod();
    var withPassword = BOB.toBuilder().setPassword(FakeStore.PASSWORD).build();
    assertRefused(call(create, withPassword, new Metadata()), create);
    var community = ParleyGrpc.getGetCommunityMethod();
    var link = GetCommunityRequest.newBuilder().setInvitation("a".repeat(32)).build();
    assertRefused(call(community, link, new Metadata()), community);
    var token = ParleyGrpc.getCreateScriptTokenMethod();
    assertRefused(callEmpty(token, new Metadata()), token);
    assertThat(call(create, BOB, new Metadata())).as("bob is still new").isEqualTo(Status.OK);
  }

  @ParameterizedTest
  @CsvSource({
    // web.plaintext, listed in web.proxies, scheme https
    "false, false, false, PERMISSION_DENIED",
    "false, false, true, PERMISSION_DENIED",
    "false, true, false, PERMISSION_DENIED",
    "false, true, true, OK",
    "true, false, false, OK"
  })
  void theOperatorOrAProxysTlsPermitsASignIn(
      boolean takesPlaintext, boolean isProxy, boolean hasTls, Status.Code expected)
      throws IOException {
    cluster =
        isProxy
            ? FakeCluster.with("webProxies", Set.of(CLIENT.getAddress()))
            : FakeCluster.with("webPlaintext", takesPlaintext);
    cluster.store().signUp("ann");
    Metadata headers = new Metadata();
    if (hasTls) {
      headers.put(PlaintextRule.CLIENT_HAS_TLS, "");
    }
    var ann = SignInRequest.newBuilder().setName("ann").setPassword(FakeStore.PASSWORD).build();
    assertThat(call(ParleyGrpc.getSignInMethod(), ann, headers).getCode()).isEqualTo(expected);
  }

  @Test
  void everyRouteRefusesATokenInTheHeaderOrTheQuery() {
    cluster = new FakeCluster();
    String token = cluster.store().signUp("ann");
    for (String route : GateTest.routes()) {
      String request = route.replaceAll("\\{\\w+}", "1");
      assertRefused(send(request, "authorization: Bearer " + token + "\r\n", ""), request);
      assertRefused(send(request + "?access_token=" + token, "", ""), request);
    }
    String socket = "upgrade: websocket\r\nsec-websocket-protocol: " + token + "\r\n";
    assertRefused(send("GET /api/v1/streaming", socket, ""), socket);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POST /hooks/TOKEN                   | {"text":"hi"}
          GET /hooks/TOKEN/calendar.ics       |
          POST /v1/users/ann/archive          | {"access_token":"TOKEN"}
          POST /v1/users/ann/archive          | {"password":"secret"}
          POST /v1/tokens                     | {"name":"ann","passkey":"{}"}
          PUT /v1/users/ann/password          | {"invitation":"secret"}
          GET /v1/community?invitation=secret |
          GET /invite/secret                  |
          POST /api/v1/apps                   | {"client_name":"app","redirect_uris":"app://x"}
          GET /oauth/authorize                |
          POST /oauth/authorize               | {"username":"ann","password":"secret"}
          POST /oauth/token                   | {"grant_type":"authorization_code","code":"secret"}
          POST /oauth/revoke                  | {"token":"TOKEN"}
          POST /mail/unsubscribe/ann/secret   |
          """)
  void secretsInPathsAndBodiesAreRefused(String request, String body) {
    cluster = new FakeCluster();
    String token = cluster.store().signUp("ann");
    String json = body == null ? "" : body.replace("TOKEN", token);
    assertRefused(
        send(request.replace("TOKEN", token), "accept: application/json\r\n", json), request);
  }

  @Test
  void anAppsSignInPageShowsTheReasonInPlaceOfItsForm() {
    cluster = new FakeCluster();
    String page = send("GET /oauth/authorize", "accept: text/html\r\n", "");
    assertRefused(page, "the page");
    assertThat(page).contains("<p>This connection is not encrypted.").doesNotContain("<form");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void httpServesStrangersAndTakesTokensIfTheOperatorAsks(boolean takesPlaintext) {
    cluster = FakeCluster.with("webPlaintext", takesPlaintext);
    String token = cluster.store().signUp("ann");
    assertThat(send("POST /v1/users", "", "{\"name\":\"bob\"}")).startsWith("HTTP/1.1 200");
    assertThat(send("GET /v1/users/ann/home?access_token=" + token, "", ""))
        .startsWith(takesPlaintext ? "HTTP/1.1 200" : "HTTP/1.1 403");
  }

  private static void assertRefused(Status status, MethodDescriptor<?, ?> method) {
    assertThat(status.getCode() + " " + status.getDescription())
        .as(method.getFullMethodName())
        .contains("PERMISSION_DENIED", "--tls", "3057", ADVICE);
  }

  private static void assertRefused(String answer, String request) {
    assertThat(answer).as(request).startsWith("HTTP/1.1 403").contains(ADVICE);
  }

  private <Q> Status callEmpty(MethodDescriptor<Q, ?> method, Metadata headers) throws IOException {
    Q empty = ((PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
    return call(method, empty, headers);
  }

  private <Q, R> Status call(MethodDescriptor<Q, R> method, Q request, Metadata headers)
      throws IOException {
    String name = InProcessServerBuilder.generateName();
    var timers = Simulation.platform().timers();
    var transport =
        InProcessServerBuilder.forName(name)
            .scheduledExecutorService(timers)
            .addTransportFilter(new OtherMachine());
    Server server = cluster.frontend(1).grpcServer(transport).start();
    ManagedChannel channel =
        InProcessChannelBuilder.forName(name)
            .directExecutor()
            .scheduledExecutorService(timers)
            .disableRetry()
            .build();
    try {
      CompletableFuture<Status> end = new CompletableFuture<>();
      ClientCall<Q, R> call = channel.newCall(method, CallOptions.DEFAULT);
      call.start(
          new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
              end.complete(status);
            }
          },
          headers);
      call.request(1);
      call.sendMessage(request);
      call.halfClose();
      return Simulation.finished(end).join();
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }

  private String send(String request, String headers, String json) {
    EmbeddedChannel connection =
        new EmbeddedChannel() {
          @Override
          protected SocketAddress remoteAddress0() {
            return CLIENT;
          }

          @Override
          protected SocketAddress localAddress0() {
            return HOST;
          }
        };
    connection.freezeTime();
    cluster.frontend(1).serveHttp(connection);
    String text =
        "%s HTTP/1.1\r\nhost: a\r\n%scontent-type: application/json\r\ncontent-length: %d\r\n\r\n%s"
            .formatted(request, headers, json.length(), json);
    connection.writeInbound(Unpooled.copiedBuffer(text, UTF_8));
    Simulation.runUntil(() -> !connection.flushOutbound().outboundMessages().isEmpty());
    String answer =
        connection.outboundMessages().stream()
            .map(part -> ((ByteBuf) part).toString(UTF_8))
            .collect(Collectors.joining());
    connection.finishAndReleaseAll();
    return answer;
  }

  private static final class OtherMachine extends ServerTransportFilter {
    @Override
    public Attributes transportReady(Attributes attributes) {
      return attributes.toBuilder()
          .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, CLIENT)
          .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, HOST)
          .set(Connections.HELD, bytes -> {})
          .build();
    }
  }
}
