package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.client.v1.RetryRules.Repeat;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ParleyGrpc;

class RetryRulesTest {
  @Test
  void aPostIsRepeatedOnlyWithAKeyAndKeepsItsOwn() {
    CreatePostRequest bare = CreatePostRequest.getDefaultInstance();
    CreatePostRequest keyed = RetryRules.withRequestId(bare);

    assertThat(RetryRules.repeat(ParleyGrpc.getCreatePostMethod(), bare)).isEqualTo(Repeat.NEVER);
    assertThat(RetryRules.repeat(ParleyGrpc.getCreatePostMethod(), keyed))
        .isEqualTo(Repeat.UNLESS_FULL);
    assertThat(RetryRules.withRequestId(keyed))
        .isEqualTo(keyed)
        .isNotEqualTo(RetryRules.withRequestId(bare));
  }

  @ParameterizedTest
  @CsvSource({
    "ListPosts, ALWAYS",
    "FollowUser, UNLESS_FULL",
    "CancelClip, UNLESS_FULL",
    "AddClip, NEVER",
    "SignIn, NEVER",
    "CreateScriptToken, NEVER",
    "SetAuthenticator, NEVER",
    "RenewRecoveryCodes, NEVER",
    "AddPasskey, NEVER",
    "DeleteAuthenticator, UNLESS_FULL",
    "ResetSecondFactors, UNLESS_FULL",
    "AddReport, NEVER",
    "UpdatePost, NEVER",
    "AnswerSheet, NEVER",
    "UpdateSheet, NEVER",
    "RemindSheet, NEVER",
    "FollowTag, UNLESS_FULL",
    "UnfollowTag, UNLESS_FULL",
    "MuteThread, UNLESS_FULL",
    "UnmuteThread, UNLESS_FULL",
    "UpdatePreferences, UNLESS_FULL",
    "UpdateRelationship, UNLESS_FULL",
    "UpdateFilter, UNLESS_FULL",
    "JoinGroup, UNLESS_FULL",
    "DeleteGroup, UNLESS_FULL"
  })
  void onlyCallsThatAreKnownToBeSafeAreRepeated(String name, Repeat expected) {
    var method =
        ParleyGrpc.getServiceDescriptor().getMethods().stream()
            .filter(each -> name.equals(each.getBareMethodName()))
            .findFirst()
            .orElseThrow();
    assertThat(RetryRules.repeat(method, GetUserRequest.getDefaultInstance())).isEqualTo(expected);
  }

  @Test
  void everyCallDeclaresItsIdempotencyLevel() {
    assertThat(GetUserRequest.getDescriptor().getFile().findServiceByName("Parley").getMethods())
        .filteredOn(method -> !method.getOptions().hasIdempotencyLevel())
        .extracting(method -> method.getName())
        .as("calls that need 'option idempotency_level' in parley.proto")
        .isEmpty();
  }

  @Test
  void onlyUnaryReadsDeclareNoSideEffects() {
    assertThat(ParleyGrpc.getServiceDescriptor().getMethods())
        .allSatisfy(method ->
            assertThat(method.isSafe())
                .as(method.getBareMethodName())
                .isEqualTo(
                    method.getBareMethodName().matches("(Get|BatchGet|List|Search)[A-Z].*")));
  }

  @Test
  void groupPostGetsAKeyAndIsRetried() {
    CreateGroupPostRequest keyed =
        RetryRules.withRequestId(CreateGroupPostRequest.getDefaultInstance());

    assertThat(keyed.getPost().getRequestId()).isNotEmpty();
    assertThat(RetryRules.repeat(ParleyGrpc.getCreateGroupPostMethod(), keyed))
        .isEqualTo(RetryRules.Repeat.UNLESS_FULL);
  }
}
