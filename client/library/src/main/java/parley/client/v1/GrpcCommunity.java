package parley.client.v1;

import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import parley.client.v1.RetryRules.Repeat;
import parley.proto.v1.AddReportRequest;
import parley.proto.v1.BlockUserRequest;
import parley.proto.v1.BlockUserResponse;
import parley.proto.v1.CloseReportRequest;
import parley.proto.v1.Cluster;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.DeleteMessageRequest;
import parley.proto.v1.DeletePictureRequest;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.DeleteUserRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetClusterRequest;
import parley.proto.v1.GetCommunityRequest;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListBlockedRequest;
import parley.proto.v1.ListDeedsRequest;
import parley.proto.v1.ListInvitationsRequest;
import parley.proto.v1.ListReportsRequest;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RemoveInvitationRequest;
import parley.proto.v1.RenewPushKeyRequest;
import parley.proto.v1.RenewPushKeyResponse;
import parley.proto.v1.ResetSecondFactorsRequest;
import parley.proto.v1.ResetSecondFactorsResponse;
import parley.proto.v1.SetPasswordRequest;
import parley.proto.v1.SetStaffRequest;
import parley.proto.v1.SetStandingRequest;
import parley.proto.v1.UnblockUserRequest;
import parley.proto.v1.UnblockUserResponse;
import parley.proto.v1.UpdateUserRequest;

/** Makes the calls about the community. */
record GrpcCommunity(GrpcParleyClient client) implements Community {

  @Override
  public CompletableFuture<Overview> overview() {
    return client.call(
        ParleyGrpc.getGetCommunityMethod(),
        GetCommunityRequest.getDefaultInstance(),
        CommunityMessages::overview);
  }

  @Override
  public CompletableFuture<Overview> update(SettingsChange change) {

    return client.call(
        ParleyGrpc.getUpdateCommunityMethod(), change.request(), CommunityMessages::overview);
  }

  @Override
  public CompletableFuture<Optional<String>> pushKey() {
    return client.call(
        ParleyGrpc.getGetCommunityMethod(),
        GetCommunityRequest.getDefaultInstance(),
        community -> Optional.of(community.getPushKey()).filter(key -> !key.isEmpty()));
  }

  @Override
  public CompletableFuture<String> renewPushKey(String replaces) {
    return client.call(
        ParleyGrpc.getRenewPushKeyMethod(),
        RenewPushKeyRequest.newBuilder().setReplaces(replaces).build(),
        RenewPushKeyResponse::getPushKey);
  }

  @Override
  public CompletableFuture<Long> postCount() {
    return client.call(
        ParleyGrpc.getGetClusterMethod(),
        GetClusterRequest.getDefaultInstance(),
        Cluster::getPosts);
  }

  @Override
  public CompletableFuture<Optional<Member>> member(String name) {
    return client.call(
        ParleyGrpc.getGetUserMethod(),
        GetUserRequest.newBuilder().setName(name).build(),
        user -> Optional.of(CommunityMessages.member(user)),
        GrpcParleyClient.instead(Status.Code.NOT_FOUND, Optional.empty()));
  }

  @Override
  public CompletableFuture<Page<Member>> members(PageRequest page) {
    return members(ListUsersRequest.newBuilder(), page);
  }

  @Override
  public CompletableFuture<Page<Member>> members(Standing standing, PageRequest page) {
    return members(
        ListUsersRequest.newBuilder().setStanding(CommunityMessages.standing(standing)), page);
  }

  private CompletableFuture<Page<Member>> members(
      ListUsersRequest.Builder request, PageRequest page) {
    return client.call(
        ParleyGrpc.getListUsersMethod(),
        page.applyTo(request).build(),
        response ->
            Messages.page(
                response.getUsersList(), CommunityMessages::member, response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Member> setStanding(String name, Standing standing, int rule) {
    return client.call(
        ParleyGrpc.getSetStandingMethod(),
        SetStandingRequest.newBuilder()
            .setName(name)
            .setStanding(CommunityMessages.standing(standing))
            .setRule(rule)
            .build(),
        CommunityMessages::member);
  }

  @Override
  public CompletableFuture<Member> setStaff(String name, boolean staff) {
    return client.call(
        ParleyGrpc.getSetStaffMethod(),
        SetStaffRequest.newBuilder().setName(name).setStaff(staff).build(),
        CommunityMessages::member);
  }

  @Override
  public CompletableFuture<Boolean> resetSecondFactors(String name) {
    return client.call(
        ParleyGrpc.getResetSecondFactorsMethod(),
        ResetSecondFactorsRequest.newBuilder().setUser(name).build(),
        ResetSecondFactorsResponse::getChanged);
  }

  @Override
  public Retention retention() {
    return new GrpcRetention(client);
  }

  @Override
  public CompletableFuture<Page<Member>> staff(PageRequest page) {
    return members(ListUsersRequest.newBuilder().setStaff(true), page);
  }

  @Override
  public CompletableFuture<Links> invite(NewInvitation invitation) {

    return client.call(
        ParleyGrpc.getAddInvitationsMethod(),
        invitation.request(),
        Repeat.NEVER,
        CommunityMessages::links);
  }

  @Override
  public CompletableFuture<Page<Invitation>> invitations(PageRequest page) {
    return client.call(
        ParleyGrpc.getListInvitationsMethod(),
        page.applyTo(ListInvitationsRequest.newBuilder()).build(),
        response ->
            Messages.page(
                response.getInvitationsList(),
                CommunityMessages::invitation,
                response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Boolean> withdraw(long invitation) {
    return client.remove(
        ParleyGrpc.getRemoveInvitationMethod(),
        RemoveInvitationRequest.newBuilder().setIndex(invitation).build());
  }

  @Override
  public CompletableFuture<Optional<Offer>> offer(String link) {
    return client.call(
        ParleyGrpc.getGetCommunityMethod(),
        GetCommunityRequest.newBuilder().setInvitation(link.strip()).build(),
        CommunityMessages::offer);
  }

  @Override
  public CompletableFuture<String> signUp(
      Applicant applicant, String password, String link, String device) {
    if (password.isEmpty()) {
      // An open community would create a user who can never sign in.
      return CompletableFuture.failedFuture(
          new ParleyException(ParleyException.Kind.INVALID, "the password is empty", null));
    }
    CompletableFuture<String> created =
        client.call(
            ParleyGrpc.getCreateUserMethod(),
            CreateUserRequest.newBuilder()
                .setName(applicant.name())
                .setDisplayName(applicant.displayName())
                .setAbout(applicant.about())
                .setJoinReason(applicant.joinReason())
                .setPassword(password)
                .setInvitation(link.strip())
                .build(),
            Repeat.UNLESS_FULL,
            user -> "");
    return signInAfter(created, applicant.name(), password, device);
  }

  @Override
  public CompletableFuture<String> setPassword(
      String name, String password, String link, String device) {
    CompletableFuture<String> changed =
        client.call(
            ParleyGrpc.getSetPasswordMethod(),
            SetPasswordRequest.newBuilder()
                .setName(name)
                .setNewPassword(password)
                .setInvitation(link.strip())
                .build(),
            done -> "");
    return signInAfter(changed, name, password, device);
  }

  /**
   * Signs in after a call that sets a password, also if the cluster has refused that call. Example:
   *
   * <ol>
   *   <li>The first attempt creates the user, and uses up the link. Its answer is lost.
   *   <li>The second attempt is refused, because the link no longer works.
   *   <li>The password is right, so the user is in. With a wrong one, the refusal counts.
   * </ol>
   */
  private CompletableFuture<String> signInAfter(
      CompletableFuture<String> call, String name, String password, String device) {
    return call.handle((done, failure) -> failure)
        .thenCompose(failure -> {
          if (failure != null && !ParleyException.Kind.REFUSED.isOf(failure)) {
            return call;
          }
          CompletableFuture<String> token = client.accounts().signIn(name, password, device);
          return token.exceptionallyCompose(wrong ->
              failure != null
                      && ParleyException.Kind.NOT_SIGNED_IN.isOf(wrong)
                      && !RetryRules.hasReason(wrong, ErrorReason.SECOND_FACTOR_REQUIRED)
                  ? call
                  : token);
        });
  }

  @Override
  public CompletableFuture<Boolean> block(String user, String blocked) {
    return client.call(
        ParleyGrpc.getBlockUserMethod(),
        BlockUserRequest.newBuilder().setUser(user).setBlocked(blocked).build(),
        BlockUserResponse::getChanged);
  }

  @Override
  public CompletableFuture<Boolean> unblock(String user, String blocked) {
    return client.call(
        ParleyGrpc.getUnblockUserMethod(),
        UnblockUserRequest.newBuilder().setUser(user).setBlocked(blocked).build(),
        UnblockUserResponse::getChanged);
  }

  @Override
  public CompletableFuture<Page<String>> blocked(String user, PageRequest page) {
    return client.call(
        ParleyGrpc.getListBlockedMethod(),
        page.applyTo(ListBlockedRequest.newBuilder().setUser(user)).build(),
        response -> Messages.users(response.getUsersList(), response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Report> report(
      String user, String about, String text, List<Long> posts) {
    return client.call(
        ParleyGrpc.getAddReportMethod(),
        AddReportRequest.newBuilder()
            .setUser(user)
            .setAbout(about)
            .setText(text)
            .addAllPosts(posts)
            .build(),
        Repeat.NEVER,
        CommunityMessages::report);
  }

  @Override
  public CompletableFuture<Page<Report>> reports(PageRequest page) {
    return client.call(
        ParleyGrpc.getListReportsMethod(),
        page.applyTo(ListReportsRequest.newBuilder()).build(),
        response ->
            Messages.page(
                response.getReportsList(), CommunityMessages::report, response.getNextPageToken()));
  }

  @Override
  public CompletableFuture<Boolean> closeReport(long report) {
    return client.remove(
        ParleyGrpc.getCloseReportMethod(),
        CloseReportRequest.newBuilder().setIndex(report).build());
  }

  @Override
  public CompletableFuture<Boolean> closeReport(long report, ReportResult result) {
    return client.remove(
        ParleyGrpc.getCloseReportMethod(),
        CloseReportRequest.newBuilder()
            .setIndex(report)
            .setResult(parley.proto.v1.Report.Result.valueOf(result.name()))
            .build());
  }

  @Override
  public CompletableFuture<Boolean> deletePost(String author, long index, int rule) {
    return client.remove(
        ParleyGrpc.getDeletePostMethod(),
        DeletePostRequest.newBuilder().setAuthor(author).setIndex(index).setRule(rule).build());
  }

  @Override
  public CompletableFuture<Boolean> deleteMessage(String author, long index, int rule) {
    return client.remove(
        ParleyGrpc.getDeleteMessageMethod(),
        DeleteMessageRequest.newBuilder().setAuthor(author).setIndex(index).setRule(rule).build());
  }

  @Override
  public CompletableFuture<Long> announce(String author, NewPost post, List<Picture> pictures) {
    return client.post(author, post.single(pictures).setAnnounce(true));
  }

  @Override
  public CompletableFuture<List<PostDetails>> announcements() {
    return client.call(
        ParleyGrpc.getListAnnouncementsMethod(),
        ListAnnouncementsRequest.getDefaultInstance(),
        response -> Messages.details(response.getPostsList()));
  }

  @Override
  public CompletableFuture<OptionalInt> deletePicture(String name, int rule) {
    return client.call(
        ParleyGrpc.getDeletePictureMethod(),
        DeletePictureRequest.newBuilder().setName(name).setRule(rule).build(),
        response -> OptionalInt.of(response.getPosts()),
        GrpcParleyClient.instead(Status.Code.NOT_FOUND, OptionalInt.empty()));
  }

  @Override
  public CompletableFuture<Boolean> deleteUser(String name, int rule) {
    return client.remove(
        ParleyGrpc.getDeleteUserMethod(),
        DeleteUserRequest.newBuilder().setName(name).setRule(rule).build());
  }

  @Override
  public CompletableFuture<Member> clearProfile(String name, int rule) {
    return client.call(
        ParleyGrpc.getUpdateUserMethod(),
        UpdateUserRequest.newBuilder().setName(name).setPicture(0).setRule(rule).build(),
        CommunityMessages::member);
  }

  @Override
  public CompletableFuture<Page<Deed>> deeds(PageRequest page) {
    return client.call(
        ParleyGrpc.getListDeedsMethod(),
        page.applyTo(ListDeedsRequest.newBuilder()).build(),
        response ->
            Messages.page(
                response.getDeedsList(), CommunityMessages::deed, response.getNextPageToken()));
  }
}
