package parley.frontend.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;

import io.grpc.MethodDescriptor;
import io.grpc.Status.Code;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Photos;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.Standing;
import parley.proto.v1.Community;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/**
 * Until all hosts know a newer format of the log, its commands are refused and all else goes on.
 */
class UpgradeTest {
  private static final String TOO_EARLY = "not all hosts run this release yet";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();

  @Test
  void postsGoOnWithoutConversations() {
    store.setFormat(EntryCodec.CONVERSATION_FORMAT - 1);
    store.createUsers("ann", "bob");
    long alone = store.post("ann", "alone");
    ParleyClient client = cluster.parleyClient(1);
    String thread = "index: %d viewer: 'ann'".formatted(alone);
    assertThat(client.call(ParleyGrpc.getGetThreadMethod(), thread).getPost().getText())
        .isEqualTo("alone");

    Post post = client.post("ann", "Hi @bob", "1");
    assertThat(post.getText()).isEqualTo("Hi @bob");
    assertThat(post.getMentionsList()).isEmpty();
    String german = "author: 'ann' request_id: '3' text: 'Hallo' language: 'de'";
    assertThat(client.call(ParleyGrpc.getCreatePostMethod(), german).getText()).isEqualTo("Hallo");
    String reply = "author: 'bob' text: 'Hi' request_id: '2' reply_to: " + alone;
    String like = "user: 'bob' reaction: LIKE index: " + alone;
    String mute = "user: 'bob' muted: 'ann'";
    assertTooEarly(() -> client.call(ParleyGrpc.getCreatePostMethod(), reply));
    assertTooEarly(() -> client.call(ParleyGrpc.getAddReactionMethod(), like));
    assertTooEarly(() -> client.call(ParleyGrpc.getMuteUserMethod(), mute));
  }

  @Test
  void aCommittedFormatIsUsableBeforeAStatusUpdateReportsIt() {
    store.limitFormatInStatus(0);
    cluster.operator(1).call(ParleyGrpc.getUpdateCommunityMethod(), "name: 'Ours'");
    assertThat(cluster.operator(1).call(ParleyGrpc.getGetCommunityMethod(), "").getName())
        .isEqualTo("Ours");
  }

  @Test
  void invalidInputIsRefusedWhileTheFrontendLearnsOfAFormat() {
    store.setFormat(EntryCodec.CLIP_FORMAT - 1);
    store.limitFormatInStatus(EntryCodec.CLIP_FORMAT - 1);
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    ann.post("ann", "first", "first");
    store.setFormat(EntryCodec.CLIP_FORMAT);
    store.post("ann", "raises the format");
    assertRefused(
        Code.INVALID_ARGUMENT,
        "page_token",
        () ->
            ann.call(
                ParleyGrpc.getListPostsMethod(), "author: 'ann' only_media: true page_token: 'x'"));
  }

  private static void assertTooEarly(Runnable call) {
    assertRefused(Code.FAILED_PRECONDITION, TOO_EARLY, call);
  }

  @Test
  void calendarAddressesWaitForAllHosts() {
    store.setFormat(EntryCodec.ORGANIZER_FORMAT - 1);
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));

    assertThat(ann.call(ParleyGrpc.getGetCommunityMethod(), "").hasCalendarsOff()).isFalse();
    assertTooEarly(
        () ->
            ann.call(
                ParleyGrpc.getCreateScriptTokenMethod(),
                "user: 'ann' label: 'x' access: CALENDAR"));
    assertTooEarly(
        () ->
            cluster.operator(1).call(ParleyGrpc.getUpdateCommunityMethod(), "calendars_off: true"));
  }

  @Test
  void pollsGoOnWithoutSheets() {
    store.setFormat(EntryCodec.SHEET_FORMAT - 1);
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    String start = "author: 'ann' text: 'Who?' poll { options: ['a', 'b'] duration_seconds: 300 ";
    long poll = ann.call(ParleyGrpc.getCreatePostMethod(), start + "} request_id: '1'").getIndex();

    String sheet = start + "sheet { names: AUTHOR } } request_id: '2'";
    String later = "post { %s } publish_time { seconds: 86400 }".formatted(sheet);
    String request = "user: 'ann' index: " + poll;
    assertTooEarly(() -> ann.call(ParleyGrpc.getCreatePostMethod(), sheet));
    assertTooEarly(() -> ann.call(ParleyGrpc.getSchedulePostMethod(), later));
    assertTooEarly(() -> ann.call(ParleyGrpc.getAnswerSheetMethod(), request));
    assertTooEarly(() -> ann.call(ParleyGrpc.getUpdateSheetMethod(), request));
    assertTooEarly(() -> ann.call(ParleyGrpc.getRemindSheetMethod(), request));
  }

  @Test
  void picturesGoOnWithoutClips() throws Exception {
    store.setFormat(EntryCodec.CLIP_FORMAT - 1);
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    assertThat(ann.upload("ann", "", Photos.jpeg(9, 9)).end().isOk()).isTrue();
    assertRefused(
        Code.FAILED_PRECONDITION, TOO_EARLY, ann.uploadClip("ann", FakeConverter.video(99)).end());
    assertThat(ann.call(ParleyGrpc.getGetCommunityMethod(), "").hasClipLimits()).isFalse();
  }

  @Test
  void postsAndProfilesGoOnWithoutPictures() throws Exception {
    store.setFormat(EntryCodec.PICTURE_FORMAT - 1);
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    long post = ann.post("ann", "Hi", "1").getIndex();
    assertThat(ann.call(ParleyGrpc.getUpdateUserMethod(), "name: 'ann' about: 'Me'").getAbout())
        .isEqualTo("Me");

    String withPicture = "author: 'ann' request_id: '2' pictures { id: 1 }";
    assertTooEarly(() -> ann.call(ParleyGrpc.getCreatePostMethod(), withPicture));
    assertTooEarly(() -> ann.call(ParleyGrpc.getUpdateUserMethod(), "name: 'ann' picture: 1"));
    assertRefused(
        Code.FAILED_PRECONDITION,
        "until then you can post, but without pictures",
        ann.upload("ann", "", Photos.jpeg(9, 9)).end());

    String removal = "author: 'ann' index: %d keep_pictures: true".formatted(post);
    ann.call(ParleyGrpc.getDeletePostMethod(), removal);
    assertThat(store.command(store.index())).isEqualTo(new Command.RemovePost("ann", post));
  }

  @Test
  void accountsCannotBeLockedBeforeAllHostsKnowLocks() {
    store.setFormat(EntryCodec.PROTECTED_FORMAT - 1);
    store.createUsers("ann", "bob");
    ParleyClient client = cluster.parleyClient(1);
    String answer = "user: 'ann' follower: 'bob'";
    assertTooEarly(() -> client.call(ParleyGrpc.getSetLockedMethod(), "user: 'ann' locked: true"));
    assertTooEarly(() -> client.call(ParleyGrpc.getApproveFollowRequestMethod(), answer));
    assertTooEarly(() -> client.call(ParleyGrpc.getRejectFollowRequestMethod(), answer));
    assertThat(client.call(ParleyGrpc.getListFollowRequestsMethod(), "user: 'ann'").getUsersList())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          GetSecondFactors          | user: 'ann'
          CreateAuthenticatorSecret | user: 'ann'
          SetAuthenticator          | user: 'ann' secret: 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ' code: '123456'
          DeleteAuthenticator       | user: 'ann'
          RenewRecoveryCodes        | user: 'ann'
          CreatePasskeyOptions      | user: 'ann'
          AddPasskey                | user: 'ann' label: 'phone'
          UpdatePasskey             | user: 'ann' label: 'phone' id: 'a'
          DeletePasskey             | user: 'ann' id: 'a'
          CreatePasskeyChallenge    | ""
          SignIn                    | passkey: '{}'
          SignIn                    | name: 'ann' ticket: 'a' code: '123456'
          ResetSecondFactors        | user: 'bob'
          UpdateCommunity           | staff_need_second_factor: true
          """)
  void secondFactorsWaitUntilAllHostsKnowThem(String name, String request) {
    store.setFormat(EntryCodec.SECOND_FACTOR_FORMAT - 1);
    store.signUp("bob");
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    store.setStanding("ann", Standing.ADMINISTRATOR);
    MethodDescriptor<?, ?> method =
        ParleyGrpc.getServiceDescriptor().getMethods().stream()
            .filter(each -> name.equals(each.getBareMethodName()))
            .findFirst()
            .orElseThrow();

    assertTooEarly(() -> ann.call(method, request));
    String signIn = "name: 'ann' password: '%s'".formatted(FakeStore.PASSWORD);
    assertThat(ann.call(ParleyGrpc.getSignInMethod(), signIn).getToken()).isNotEmpty();
  }

  @Test
  void operatorsStillDeleteBeforeThereIsACommunity() {
    store.setFormat(EntryCodec.COMMUNITY_FORMAT - 1);
    store.createUsers("ann", "bob");
    long post = store.post("ann", "Hi");
    long picture = store.addPicture("ann", "a cat");
    ParleyClient operator = cluster.operator(1);
    assertTooEarly(() -> operator.call(ParleyGrpc.getUpdateCommunityMethod(), "name: 'Ours'"));
    assertTooEarly(
        () -> operator.call(ParleyGrpc.getSetStandingMethod(), "name: 'ann' standing: MEMBER"));
    assertTooEarly(() -> operator.call(ParleyGrpc.getAddInvitationsMethod(), ""));
    assertTooEarly(() -> operator.call(ParleyGrpc.getListDeedsMethod(), ""));
    assertTooEarly(
        () -> operator.call(ParleyGrpc.getBlockUserMethod(), "user: 'ann' blocked: 'bob'"));
    assertTooEarly(
        () -> operator.call(ParleyGrpc.getAddReportMethod(), "user: 'ann' about: 'bob'"));
    assertTooEarly(
        () -> operator.call(ParleyGrpc.getCreateUserMethod(), "name: 'cy' invitation: 'a'"));
    assertTooEarly(
        () ->
            operator.call(
                ParleyGrpc.getSetPasswordMethod(),
                "name: 'ann' new_password: '12345678' invitation: 'a'"));
    assertTooEarly(() -> operator.call(ParleyGrpc.getDeleteUserMethod(), "name: 'ann' rule: 1"));
    assertThat(operator.call(ParleyGrpc.getGetCommunityMethod(), "").getReaders())
        .isEqualTo(Community.Who.EVERYBODY);
    assertThat(operator.call(ParleyGrpc.getListBlockedMethod(), "user: 'ann'").getUsersList())
        .isEmpty();

    String name = ((Command.AddPicture) store.command(picture)).picture().name();
    long before = store.index();
    operator.deletePost("ann", post);
    operator.call(ParleyGrpc.getDeletePictureMethod(), "name: '%s'".formatted(name));
    operator.call(ParleyGrpc.getDeleteUserMethod(), "name: 'ann'");
    assertThat(LongStream.rangeClosed(before + 1, store.index()).mapToObj(store::deed))
        .containsExactly(Deed.NONE, Deed.NONE, Deed.NONE);
  }

  /** Hosts of the release before would show too much. They only ignore the language. */
  @Test
  void nothingIsPostedForFewerPeopleThanWouldSeeIt() throws Exception {
    store.setFormat(EntryCodec.AUDIENCE_FORMAT - 1);
    store.createUsers("bob");
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    String picture = "pictures { id: %d }".formatted(store.addPicture("ann", "a cat"));
    for (String refused : List.of("unlisted: true", "sensitive: true " + picture)) {
      String request = "author: 'ann' request_id: '1' " + refused;
      assertTooEarly(() -> ann.call(ParleyGrpc.getCreatePostMethod(), request));
    }
    String mute = "user: 'ann' muted: 'bob'";
    assertTooEarly(() -> ann.call(ParleyGrpc.getMuteUserMethod(), mute + " seconds: 9"));
    assertThat(ann.call(ParleyGrpc.getMuteUserMethod(), mute).getChanged()).isTrue();

    String warned = "author: 'ann' request_id: '2' language: 'de' sensitive: true warning: 'w' ";
    Post post = ann.call(ParleyGrpc.getCreatePostMethod(), warned + picture);
    assertThat(post.getSensitive()).isTrue();
  }

  @Test
  void invitationsWorkWithoutLabelsAndSingleLinks() {
    store.setFormat(EntryCodec.MODERATION_FORMAT - 1);
    ParleyClient operator = cluster.operator(1);
    assertTooEarly(() -> operator.call(ParleyGrpc.getAddInvitationsMethod(), "labels: 'Adler'"));
    long index =
        operator.call(ParleyGrpc.getAddInvitationsMethod(), "links: 2").getInvitation().getIndex();
    assertTooEarly(
        () ->
            operator.call(
                ParleyGrpc.getWithdrawInvitationLinkMethod(), "number: 1 index: " + index));

    assertThat(operator.call(ParleyGrpc.getEncodeQrCodesMethod(), "texts: 'a'").getCodesList())
        .hasSize(1);
    assertThat(
            operator
                .call(ParleyGrpc.getListInvitationsMethod(), "with_finished: true")
                .getInvitationsList())
        .hasSize(1);
    operator.call(ParleyGrpc.getRemoveInvitationMethod(), "even_if_finished: true index: " + index);
    assertThat(store.command(store.index())).isEqualTo(new Command.RemoveLinks(index));
  }
}
