package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.protobuf.Message;
import com.google.rpc.ErrorInfo;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.error.ApiError;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.v1.ParleyService;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/**
 * What cannot be undone needs proof. Hanna has no password, and each call that writes is made in
 * her name from another machine. A call that the tables do not know fails the build.
 */
@Tag("exhaustive")
class ProofTest {
  /** Any machine can make these calls. POST is Hanna's post, and QUOTE is Bob's quote of it. */
  private static final String FROM_ANYWHERE =
      """
      CreateUser         name: 'new'
      CreatePost         author: 'hanna' text: 'x' request_id: '1'
      FollowUser         follower: 'hanna' followee: 'bob'
      UpdateRelationship user: 'hanna' other: 'bob' notify: true
      CreateUserList     user: 'hanna' title: 'x' request_id: '2'
      UpdateUserList     user: 'hanna' id: 'LIST' exclusive: true
      UnfollowUser       follower: 'hanna' followee: 'bob'
      AddReaction        user: 'hanna' reaction: LIKE index: POST
      RemoveReaction     user: 'hanna' reaction: LIKE index: POST
      MuteUser           user: 'hanna' muted: 'bob'
      UnmuteUser         user: 'hanna' muted: 'bob'
      UnblockUser        user: 'hanna' blocked: 'troll'
      MuteThread         user: 'hanna' index: POST
      UnmuteThread       user: 'hanna' index: POST
      PinPost            user: 'hanna' index: POST
      UnpinPost          user: 'hanna' index: POST
      FollowTag          user: 'hanna' tag: 'tea'
      UnfollowTag        user: 'hanna' tag: 'tea'
      CreateFilter       user: 'hanna' request_id: '2' change { title: 'x' contexts: HOME }
      UpdatePreferences  user: 'hanna' unlisted: true
      UpdatePostPolicy   author: 'hanna' index: POST reply_policy: NOBODY
      MarkRead           user: 'hanna' index: POST
      AddReport          user: 'hanna' about: 'bob'
      """;

  /** These need proof. */
  private static final String IRREVERSIBLE =
      """
      UpdateUser         name: 'hanna' display_name: 'x'
      UpdatePost         author: 'hanna' index: POST text: 'x'
      DetachQuote        user: 'hanna' index: QUOTE
      DeletePost         author: 'hanna' index: POST
      UpdateRelationship user: 'hanna' other: 'bob' note: 'x'
      UpdateUserList     user: 'hanna' id: 'LIST' title: 'y'
      DeleteUserList     user: 'hanna' id: 'LIST'
      UpdateFilter       user: 'hanna' id: FILTER change { title: 'y' }
      DeleteFilter       user: 'hanna' id: FILTER
      MarkRead           user: 'hanna' cleared_index: QUOTE
      SetLocked          user: 'hanna' locked: false
      RemoveFollower     user: 'hanna' follower: 'bob'
      BlockUser          user: 'hanna' blocked: 'bob'
      DeleteEmail        user: 'hanna'
      DeleteUser         name: 'hanna'
      """;

  /** These need a password, a token, a link or a role, or change nothing for such a user. */
  private static final Set<String> NEED_MORE =
      Set.of(
          """
          SignIn SignOut SetPassword CreateScriptToken RequestPasswordReset SendEmailCode
          CancelEmailCode VerifyEmail UpdateEmail CreatePasskeyChallenge CreatePasskeyOptions
          AddPasskey UpdatePasskey DeletePasskey CreateAuthenticatorSecret SetAuthenticator
          DeleteAuthenticator RenewRecoveryCodes ResetSecondFactors SetPush DeletePush RenewPushKey
          ApproveFollowRequest RejectFollowRequest CreateGroupPost CreateFollowersPost CloseThread
          AddPicture AddClip AddDocument UpdatePicture DeletePicture CancelClip Vote AnswerSheet
          UpdateSheet RemoveSheetAnswer RemindSheet RemoveAnswerName CreateSeries UpdateSeries
          EndSeries SetAbsence SchedulePost MoveScheduledPost EditScheduledPost CancelScheduledPost SendMessage
          DeleteMessage HideTalk LeaveTalk CreateGroup UpdateGroup DeleteGroup JoinGroup
          SetGroupMember RemoveGroupMember UpdateGroupChoices UpdateCommunity UpdateNotices SetLogo
          SetStanding SetStaff SignOutEverybody AddInvitations RemoveInvitation MailInvitations
          WithdrawInvitationLink EncodeQrCodes CloseReport UndoDeletion SetRetention ResumeRetention
          """
              .split("\\s+"));

  private boolean isRemote;
  private String grpcHeader = "";
  @AutoClose private final FakeCluster cluster = FakeCluster.intercepted(new Travel());
  private final FakeStore store = cluster.store();
  private final ParleyClient anybody = cluster.parleyClient(1);
  private long post;
  private Map<String, Object> values;

  /** Lets the calls of gRPC come from another machine, or with a further header. */
  private final class Travel implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      if (!grpcHeader.isEmpty()) {
        headers.put(Metadata.Key.of(grpcHeader, Metadata.ASCII_STRING_MARSHALLER), "x");
      }
      Attributes.Builder attributes = call.getAttributes().toBuilder();
      if (isRemote) {
        attributes.set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, new InetSocketAddress("192.0.2.4", 1));
      }
      return next.startCall(
          new SimpleForwardingServerCall<>(call) {
            @Override
            public Attributes getAttributes() {
              return attributes.build();
            }
          },
          headers);
    }
  }

  private record Row(String method, String request) {
    static List<Row> of(String table) {
      return table
          .lines()
          .map(line -> line.split(" +", 2))
          .map(it -> new Row(it[0], it[1]))
          .toList();
    }
  }

  /** Hanna has locked her account while she had a password. */
  @BeforeEach
  void populate() {
    store.signUp("hanna");
    store.createUsers("bob", "troll");
    store.follow("bob", "hanna");
    store.commit(new Command.Block("hanna", "troll", false));
    post = store.post("hanna", "mine");
    long quote =
        store.commit(
            new Command.Post("bob", "Look", 0, 0, false)
                .with(More.NONE.withQuoteOf(post, "hanna")));
    store.commit(new Command.SetLocked("hanna", true));
    store.commit(new Command.SetPassword("hanna", ""));
    String list =
        anybody
            .call(ParleyGrpc.getCreateUserListMethod(), "user: 'hanna' title: 'x' request_id: '1'")
            .getId();
    long filter =
        anybody
            .call(
                ParleyGrpc.getCreateFilterMethod(),
                "user: 'hanna' request_id: '1' change { title: 'x' contexts: HOME }")
            .getId();
    values = Map.of("POST", post, "QUOTE", quote, "LIST", list, "FILTER", filter);
  }

  private static Stream<Rpc<?>> writingCalls() {
    return ParleyService.calls().filter(call -> !call.routes().get(0).startsWith("GET "));
  }

  /** Returns the reason of the error; OK for none. */
  private String send(ParleyClient client, Row row) {
    MethodDescriptor<? extends Message, ? extends Message> method =
        writingCalls()
            .map(Rpc::method)
            .filter(it -> row.method.equals(it.getBareMethodName()))
            .findFirst()
            .orElseThrow();
    String request = row.request;
    for (Map.Entry<String, Object> value : values.entrySet()) {
      request = request.replace(value.getKey(), value.getValue().toString());
    }
    try {
      client.call(method, request);
      return "OK";
    } catch (StatusRuntimeException e) {
      return ApiError.detail(e, ErrorInfo.class).orElseThrow().getReason();
    }
  }

  @Test
  @Sampled
  void eachCallThatWritesIsClassified() {
    Set<String> known = new TreeSet<>(NEED_MORE);
    Row.of(FROM_ANYWHERE + IRREVERSIBLE).forEach(row -> known.add(row.method));
    known.add("StreamPosts"); // see the next test
    assertThat(writingCalls().map(call -> call.method().getBareMethodName()))
        .containsExactlyInAnyOrderElementsOf(known);
  }

  @Test
  void anotherMachineDoesWhatHw2CanAndWhatCanBeTakenBack() {
    isRemote = true;
    for (Row row : Row.of(FROM_ANYWHERE)) {
      long before = store.index();
      assertThat(send(anybody, row)).as("%s", row).isEqualTo("OK");
      assertThat(store.index()).as("%s", row).isGreaterThan(before);
    }
    ParleyClient.PostingStream stream = anybody.posting("hanna", 7);
    stream.post(1, "streamed");
    Simulation.runUntil(() -> store.posts("hanna").contains("streamed"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void irreversibleCallsNeedTheHostsMachineOrAnOperatorsKey(boolean byOperator) {
    ParleyClient other = cluster.parleyClient(1, "Bearer " + store.signUp("mallory"));
    for (Row row : Row.of(IRREVERSIBLE)) {
      long before = store.index();
      isRemote = true;
      assertThat(send(anybody, row)).as("%s", row).isEqualTo("PROOF_REQUIRED");
      isRemote = false;
      grpcHeader = "via";
      assertThat(send(other, row)).as("%s by another user", row).isEqualTo("PROOF_REQUIRED");
      assertThat(store.index()).as("%s", row).isEqualTo(before);

      grpcHeader = byOperator ? "via" : "";
      assertThat(send(byOperator ? cluster.operator(1) : anybody, row))
          .as("%s", row)
          .isEqualTo("OK");
      grpcHeader = "";
    }
  }

  @Test
  void noOtherCallChangesAnythingWithoutCredentials() {
    isRemote = true;
    Probe.Caller caller = new Probe.Caller(anybody, cluster.browser(1), "", true);
    GroupRef group = new GroupRef(0, "none");
    Set<String> sent = new TreeSet<>();
    List<String> effects = new ArrayList<>();
    for (Probe probe :
        new Probes(List.of("hanna", "bob"), post, "tea", "0".repeat(64), group, "1")
            .of("(?!GET ).*")) {
      boolean isOfApps = probe instanceof Probe.Http && !probe.route().contains(" /v1/");
      if (isOfApps || NEED_MORE.contains(probe.door())) {
        long before = store.index();
        Simulation.finished(probe.send(caller).end());
        sent.add(probe.door());
        LongStream.rangeClosed(before + 1, store.index())
            .mapToObj(store::command)
            .filter(command -> List.of("hanna", "bob").contains(command.user()))
            .forEach(command -> effects.add(probe + ": " + command));
      }
    }
    assertThat(sent).containsAll(NEED_MORE).contains("DELETE /api/v1/statuses/{id}");
    assertThat(effects).isEmpty();
  }

  @Test
  void removingAPasswordErasesWhatItsOwnerWroteForHerself() {
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    ann.call(ParleyGrpc.getUpdateRelationshipMethod(), "user: 'ann' other: 'bob' note: 'hush'");
    ann.call(ParleyGrpc.getCreateUserListMethod(), "user: 'ann' title: 'hush' request_id: '1'");
    ann.call(
        ParleyGrpc.getCreateFilterMethod(),
        "user: 'ann' request_id: '1' change { title: 'hush' contexts: PUBLIC add_posts: %d }"
            .formatted(post));
    Function<ParleyClient, Stream<String>> reads =
        client ->
            Stream.<Message>of(
                    client.call(ParleyGrpc.getListRelationshipsMethod(), "user: 'ann' ids: 2"),
                    client.call(ParleyGrpc.getListUserListsMethod(), "user: 'ann'"),
                    client.call(ParleyGrpc.getListFiltersMethod(), "user: 'ann'"),
                    client.call(ParleyGrpc.getListPublicTimelineMethod(), "viewer: 'ann'"))
                .map(JsonMessages::print);
    assertThat(reads.apply(ann)).allMatch(answer -> answer.contains("hush"));

    ann.call(
        ParleyGrpc.getSetPasswordMethod(),
        "name: 'ann' old_password: '%s'".formatted(FakeStore.PASSWORD));
    assertThat(reads.apply(anybody)).noneMatch(answer -> answer.contains("hush"));
  }

  @Test
  void tokensNeedNoFurtherProof() {
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    ParleyClient head = cluster.parleyClient(1, "Bearer " + store.signUp("head"));
    store.setStanding("head", Standing.ADMINISTRATOR);
    grpcHeader = "via";
    Row deleteAnn = new Row("DeleteUser", "name: 'ann'");
    assertThat(send(anybody, deleteAnn)).isEqualTo("SIGN_IN_REQUIRED");
    assertThat(send(anybody, new Row("DeleteUser", "name: 'nobody'"))).isEqualTo("USER_NOT_FOUND");
    assertThat(send(ann, deleteAnn)).isEqualTo("OK");
    for (String request :
        List.of(
            "DeletePost author: 'hanna' index: POST",
            "UpdateUser name: 'hanna'",
            "DeleteUser name: 'hanna'")) {
      assertThat(send(head, Row.of(request).get(0))).as(request).isEqualTo("OK");
    }
  }

  @Test
  void aManagerDeletesThePostOfAFormerMemberWithoutAPassword() {
    ParleyClient ann = cluster.groupClient(1, "Bearer " + store.signUp("ann"));
    store.signUp("ida");
    GroupRef club = store.createGroup("club", "ann", "ida");
    long index = store.commitIn(club, Deed.NONE, new Command.Post("ida", "x", 0, 0, false));
    store.commit(new Command.SetPassword("ida", ""));
    grpcHeader = "via";
    assertThat(send(ann, new Row("DeletePost", "author: 'ida' index: " + index))).isEqualTo("OK");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x-forwarded-for", "forwarded", "origin"})
  void aForwardedCallOfGrpcIsNotTheHostsOwn(String header) {
    grpcHeader = header;
    assertThat(send(anybody, new Row("DeleteUser", "name: 'hanna'"))).isEqualTo("PROOF_REQUIRED");
  }

  @ParameterizedTest
  @CsvSource({"x-forwarded-for, 192.0.2.4", "origin, https://other.example", "origin, null"})
  void overHttpNeitherAProxyNorAnotherSiteDeletes(String header, String value) throws Exception {
    HttpResponse<String> refused =
        cluster.browser(1).send("DELETE /v1/users/hanna", "", header, value);
    assertThat(refused.statusCode()).isEqualTo(403);
    assertThat(fields(refused, "reason", "metadata.name")).isEqualTo("PROOF_REQUIRED hanna");
    assertThat(store.posts("hanna")).containsExactly("mine");

    String own = "http://127.0.0.1:" + cluster.browser(1).port();
    assertThat(cluster.browser(1).send("DELETE /v1/users/hanna", "", "origin", own).statusCode())
        .isEqualTo(200);
  }

  @Test
  void aListedProxyOnThisMachineIsNotTheHostsOwn() throws Exception {
    try (FakeCluster proxied =
        FakeCluster.with("webProxies", Set.of(InetAddress.getLoopbackAddress()))) {
      proxied.store().createUsers("hanna");
      assertThat(send(proxied.parleyClient(1), new Row("DeleteUser", "name: 'hanna'")))
          .isEqualTo("PROOF_REQUIRED");
      assertThat(fields(proxied.browser(1).send("DELETE /v1/users/hanna", ""), "reason"))
          .isEqualTo("PROOF_REQUIRED");
    }
  }

  @Test
  void anotherSiteDeletesWithTheUsersToken() throws Exception {
    String token = "Bearer " + store.signUp("ann");
    assertThat(
            cluster
                .browser(1)
                .send(
                    "DELETE /v1/users/ann",
                    "",
                    "origin",
                    "https://app.example",
                    "authorization",
                    token)
                .statusCode())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /v1/users/hanna                | content-type                | GET, POST, PUT
          /v1/users/hanna                | content-type, Authorization | GET, POST, PUT, PATCH, DELETE
          /v1/users/hanna?access_token=x | content-type                | GET, POST, PUT, PATCH, DELETE
          /v1/users/hanna/followees/bob  | content-type                | GET, POST, PUT, PATCH, DELETE
          """)
  void aPreflightWithholdsWhatAnotherSiteCannotProve(String path, String headers, String methods)
      throws Exception {
    HttpResponse<String> answer =
        cluster
            .browser(1)
            .send(
                "OPTIONS " + path,
                "",
                "origin",
                "https://other.example",
                "access-control-request-headers",
                headers);
    assertThat(answer.headers().firstValue("access-control-allow-methods")).hasValue(methods);
  }
}
