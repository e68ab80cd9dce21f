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
    "SignIn, NEVER",
    "AddReport, NEVER",
    "UpdatePost, NEVER",
    "ListenLater, NEVER"
  })
  void onlyCallsThatAreKnownToBeSafeAreRepeated(String name, Repeat expected) {
    var method =
        ParleyGrpc.getGetUserMethod().toBuilder()
            .setFullMethodName("parley.v1.Parley/" + name)
            .build();
    assertThat(RetryRules.repeat(method, GetUserRequest.getDefaultInstance())).isEqualTo(expected);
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
