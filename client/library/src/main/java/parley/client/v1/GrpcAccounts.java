package parley.client.v1;

import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import parley.client.v1.RetryRules.Repeat;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListTokensRequest;
import parley.proto.v1.ListTokensResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SetPasswordRequest;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.SignInResponse;
import parley.proto.v1.SignOutRequest;
import parley.proto.v1.UpdateUserRequest;

/** Makes the calls about accounts. */
record GrpcAccounts(GrpcParleyClient client) implements Accounts {

  private static final CompletableFuture<Boolean> NOT_MADE =
      CompletableFuture.completedFuture(false);

  @Override
  public CompletableFuture<Optional<Account>> find(String name) {
    return client.call(
        ParleyGrpc.getGetUserMethod(),
        GetUserRequest.newBuilder().setName(name).build(),
        user -> Optional.of(Messages.account(user)),
        GrpcParleyClient.instead(Status.Code.NOT_FOUND, Optional.empty()));
  }

  @Override
  public CompletableFuture<Boolean> create(String name, String password) {
    CompletableFuture<Boolean> made =
        client.call(
            ParleyGrpc.getCreateUserMethod(),
            CreateUserRequest.newBuilder().setName(name).setPassword(password).build(),
            user -> true);
    return made.exceptionallyCompose(refusal ->
        switch (Status.fromThrowable(refusal).getCode()) {
          // A stranger to a closed community can't ask whether the user was deleted.
          case ALREADY_EXISTS ->
              unlessFound(name, made, ParleyException.Kind.NOT_SIGNED_IN, NOT_MADE);
          // A closed community asks for a password before it looks at the name. Programs that
          // create their user at each start must go on working.
          case INVALID_ARGUMENT ->
              password.isEmpty()
                  ? unlessFound(name, made, ParleyException.Kind.INVALID, made)
                  : made;
          default -> made;
        });
  }

  /**
   * Returns false if a user exists, and else the refusal.
   *
   * @param instead the result if the question for the user fails with the {@code expected} kind
   */
  private CompletableFuture<Boolean> unlessFound(
      String name,
      CompletableFuture<Boolean> refused,
      ParleyException.Kind expected,
      CompletableFuture<Boolean> instead) {
    return find(name)
        .handle((user, failure) -> {
          if (failure == null) {
            return user.isPresent() ? NOT_MADE : refused;
          }
          return expected.isOf(failure)
              ? instead
              : CompletableFuture.<Boolean>failedFuture(failure);
        })
        .thenCompose(result -> result);
  }

  @Override
  public CompletableFuture<Account> describe(String name, String displayName, String about) {
    return client.call(
        ParleyGrpc.getUpdateUserMethod(),
        UpdateUserRequest.newBuilder()
            .setName(name)
            .setDisplayName(displayName)
            .setAbout(about)
            .build(),
        Messages::account);
  }

  @Override
  public CompletableFuture<Account> changeTexts(
      String name, Optional<String> displayName, Optional<String> about) {
    return update(
        name,
        change -> {
          displayName.ifPresent(text -> change.setDisplayName(text).setKeepDisplayName(false));
          about.ifPresent(text -> change.setAbout(text).setKeepAbout(false));
        });
  }

  @Override
  public CompletableFuture<Account> showPicture(String name, Optional<Picture> picture) {
    return update(name, change -> change.setPicture(picture.map(Picture::id).orElse(0L)));
  }

  private CompletableFuture<Account> update(
      String name, Consumer<UpdateUserRequest.Builder> change) {
    UpdateUserRequest.Builder request =
        UpdateUserRequest.newBuilder().setName(name).setKeepDisplayName(true).setKeepAbout(true);
    change.accept(request);
    return client.call(ParleyGrpc.getUpdateUserMethod(), request.build(), Messages::account);
  }

  @Override
  public CompletableFuture<Void> setPassword(String name, String oldPassword, String newPassword) {
    return setPassword(name, oldPassword, newPassword, "");
  }

  @Override
  public CompletableFuture<Void> setPassword(
      String name, String oldPassword, String newPassword, String code) {
    return client.call(
        ParleyGrpc.getSetPasswordMethod(),
        SetPasswordRequest.newBuilder()
            .setName(name)
            .setOldPassword(oldPassword)
            .setNewPassword(newPassword)
            .setCode(code)
            .build(),
        repeatWith(code),
        done -> null);
  }

  @Override
  public CompletableFuture<String> signIn(String name, String password, String device) {
    return signIn(name, password, device, "");
  }

  @Override
  public CompletableFuture<String> signIn(
      String name, String password, String device, String code) {
    return client.call(
        ParleyGrpc.getSignInMethod(),
        SignInRequest.newBuilder()
            .setName(name)
            .setPassword(password)
            .setDevice(device)
            .setCode(code)
            .build(),
        repeatWith(code),
        SignInResponse::getToken);
  }

  /** A repetition would find a right code used up, and would count a wrong one twice. */
  private static Repeat repeatWith(String code) {
    return code.isEmpty() ? Repeat.ALWAYS : Repeat.NEVER;
  }

  @Override
  public SecondFactors secondFactors(String name) {
    return new GrpcSecondFactors(client, name);
  }

  @Override
  public CompletableFuture<List<SignIn>> signIns(String name) {
    return client.call(
        ParleyGrpc.getListTokensMethod(),
        ListTokensRequest.newBuilder().setName(name).build(),
        response -> response.getTokensList().stream().map(GrpcAccounts::signIn).toList());
  }

  @Override
  public CompletableFuture<Void> signOut(String name, String id) {
    return signOut(SignOutRequest.newBuilder().setName(name).setTokenId(id).build());
  }

  @Override
  public CompletableFuture<Void> signOutEverywhere(String name) {
    return signOut(SignOutRequest.newBuilder().setName(name).setEverywhere(true).build());
  }

  private CompletableFuture<Void> signOut(SignOutRequest request) {
    return client.call(ParleyGrpc.getSignOutMethod(), request, done -> null);
  }

  private static SignIn signIn(ListTokensResponse.Token token) {
    return new SignIn(
        token.getId(),
        token.getDevice(),
        Messages.clusterTime(token.getCreateTime()),
        Messages.clusterTime(token.getExpireTime()),
        token.getCurrent());
  }
}
