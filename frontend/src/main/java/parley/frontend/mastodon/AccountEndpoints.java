package parley.frontend.mastodon;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.common.UserHandle;
import parley.frontend.web.Response;
import parley.log.SearchQuery;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.BlockUserRequest;
import parley.proto.v1.FollowUserRequest;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListBlockedRequest;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListFollowersRequest;
import parley.proto.v1.ListMutedRequest;
import parley.proto.v1.ListTokensRequest;
import parley.proto.v1.ListTokensResponse.Token;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.MuteUserRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Picture;
import parley.proto.v1.RemoveFollowerRequest;
import parley.proto.v1.Standing;
import parley.proto.v1.UnblockUserRequest;
import parley.proto.v1.UnfollowUserRequest;
import parley.proto.v1.UnmuteUserRequest;
import parley.proto.v1.UpdateUserRequest;
import parley.proto.v1.User;

/** Finds and shows users, and lets one follow, mute or block another. */
final class AccountEndpoints {
  private static final int PAGE_MAX = 80;

  /** An open community lets users read who wait. But apps wait only as long as they get this. */
  private static final Status WAITING =
      Status.PERMISSION_DENIED.withDescription(
          "An administrator will look at your request. You can read and post after that.");

  private AccountEndpoints() {}

  /**
   * Answers with the app's user. Apps call this to learn whose token they have, so check the token.
   * After signing up, they call it again and again until an administrator has approved the user.
   */
  static CompletionStage<Response> self(AppRequest request) {
    return token(request).thenCompose(token -> own(request));
  }

  private static CompletionStage<Response> own(AppRequest request) {
    return named(request, request.self())
        .thenApply(
            user -> {
              if (user.getStanding() == Standing.WAITING) {
                throw WAITING.asRuntimeException();
              }
              return Response.json(request.entities().ownAccount(user));
            });
  }

  /** Returns the token that the app has sent, without its secret. */
  static CompletionStage<Token> token(AppRequest request) {
    return request
        .call(
            ParleyGrpc.getListTokensMethod(),
            ListTokensRequest.newBuilder().setName(request.self()).build())
        .thenApply(
            tokens ->
                tokens.getTokensList().stream()
                    .filter(Token::getCurrent)
                    .findFirst()
                    .orElseThrow(
                        () ->
                            Status.UNAUTHENTICATED
                                .withDescription("the access token is invalid or has expired")
                                .asRuntimeException()));
  }

  static CompletionStage<Response> update(AppRequest request) {
    // The form has been read to its end only after the upload.
    return MediaEndpoints.upload(request, "avatar")
        .thenCompose(
            avatar -> {
              MissingFeatures.refuseSettings(request);
              if (request.has("avatar")) {
                throw AppRequest.impossible("Send the avatar as a file, in a form.");
              }
              return update(request, avatar.map(Picture::getId));
            });
  }

  static CompletionStage<Response> removeAvatar(AppRequest request) {
    return update(request, Optional.of(0L));
  }

  /** Changes the fields that the app has sent, and the picture if there is a new one. */
  private static CompletionStage<Response> update(AppRequest request, Optional<Long> picture) {
    return request
        .call(
            ParleyGrpc.getGetUserMethod(),
            GetUserRequest.newBuilder().setName(request.self()).build())
        .thenCompose(
            user -> {
              UpdateUserRequest.Builder change =
                  UpdateUserRequest.newBuilder()
                      .setName(user.getName())
                      .setDisplayName(request.field("display_name").orElse(user.getDisplayName()))
                      .setAbout(request.field("note").orElse(user.getAbout()));
              picture.ifPresent(change::setPicture);
              return request.call(ParleyGrpc.getUpdateUserMethod(), change.build());
            })
        .thenCompose(changed -> own(request));
  }

  static CompletionStage<Response> one(AppRequest request) {
    return request
        .accountInPath()
        .thenApply(user -> Response.json(request.entities().account(user)));
  }

  static CompletionStage<Response> named(AppRequest request) {
    return named(request, request.value("acct"))
        .thenApply(user -> Response.json(request.entities().account(user)));
  }

  /** Reads the user with a name, which may have a host behind it. */
  private static CompletionStage<User> named(AppRequest request, String written) {
    return PageAddress.ofHandle(written)
        .map(address -> address.users(request))
        .orElseGet(() -> exactly(request, UserHandle.name(written)))
        .thenApply(found -> AppRequest.first(found, "there is no user %s".formatted(written)));
  }

  private static CompletionStage<List<User>> exactly(AppRequest request, String name) {
    return request.mayBeName(name)
        ? request.users(BatchGetUsersRequest.newBuilder().addNames(name))
        : CompletableFuture.completedStage(List.of());
  }

  static CompletionStage<Response> relationships(AppRequest request) {
    return request
        .users(
            BatchGetUsersRequest.newBuilder()
                .setViewer(request.self())
                .addAllIds(request.ids("id")))
        .thenApply(
            users ->
                Response.json(Json.array(users.stream().map(Entities::relationship).toList())));
  }

  /** Answers with the relation between the app's user and another one. */
  static CompletionStage<Response> relationship(AppRequest request) {
    return request
        .accountInPath(request.self())
        .thenApply(user -> Response.json(Entities.relationship(user)));
  }

  static CompletionStage<Response> follow(AppRequest request) {
    MissingFeatures.refuseSettings(request);
    return change(
        request,
        ParleyGrpc.getFollowUserMethod(),
        (self, other) ->
            FollowUserRequest.newBuilder().setFollower(self).setFollowee(other).build());
  }

  static CompletionStage<Response> unfollow(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getUnfollowUserMethod(),
        (self, other) ->
            UnfollowUserRequest.newBuilder().setFollower(self).setFollowee(other).build());
  }

  static CompletionStage<Response> removeFollower(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getRemoveFollowerMethod(),
        (self, other) ->
            RemoveFollowerRequest.newBuilder().setUser(self).setFollower(other).build());
  }

  static CompletionStage<Response> mute(AppRequest request) {
    MissingFeatures.refuseSettings(request);
    long seconds = request.number("duration", 0);
    return change(
        request,
        ParleyGrpc.getMuteUserMethod(),
        (self, other) ->
            MuteUserRequest.newBuilder().setUser(self).setMuted(other).setSeconds(seconds).build());
  }

  static CompletionStage<Response> unmute(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getUnmuteUserMethod(),
        (self, other) -> UnmuteUserRequest.newBuilder().setUser(self).setMuted(other).build());
  }

  static CompletionStage<Response> block(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getBlockUserMethod(),
        (self, other) -> BlockUserRequest.newBuilder().setUser(self).setBlocked(other).build());
  }

  static CompletionStage<Response> unblock(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getUnblockUserMethod(),
        (self, other) -> UnblockUserRequest.newBuilder().setUser(self).setBlocked(other).build());
  }

  /**
   * Changes the relation between the app's user and another one, and answers with the new one. If
   * both block each other, the other one is hidden after an unblock. There is no relation then.
   */
  private static <Q> CompletionStage<Response> change(
      AppRequest request, MethodDescriptor<Q, ?> method, BiFunction<String, String, Q> change) {
    String self = request.self();
    return request
        .accountInPath()
        .thenCompose(
            other -> {
              if (other.getName().equals(self)) {
                throw AppRequest.impossible("This is your own account.");
              }
              return request.call(method, change.apply(self, other.getName()));
            })
        .thenCompose(
            done ->
                request.users(
                    BatchGetUsersRequest.newBuilder().addIds(request.id()).setViewer(self)))
        .thenApply(
            found -> found.isEmpty() ? User.newBuilder().setId(request.id()).build() : found.get(0))
        .thenApply(other -> Response.json(Entities.relationship(other)));
  }

  static CompletionStage<Response> followees(AppRequest request) {
    return request
        .accountInPath()
        .thenCompose(
            user ->
                list(request, (size, token) -> followees(request, user.getName(), size, token)));
  }

  private static CompletionStage<ForwardPage<User>> followees(
      AppRequest request, String user, int size, String token) {
    return request
        .call(
            ParleyGrpc.getListFolloweesMethod(),
            ListFolloweesRequest.newBuilder()
                .setUser(user)
                .setPageSize(size)
                .setPageToken(token)
                .build())
        .thenApply(found -> new ForwardPage<>(found.getUsersList(), found.getNextPageToken()));
  }

  static CompletionStage<Response> followers(AppRequest request) {
    return request
        .accountInPath()
        .thenCompose(
            user ->
                list(
                    request,
                    (size, token) ->
                        request
                            .call(
                                ParleyGrpc.getListFollowersMethod(),
                                ListFollowersRequest.newBuilder()
                                    .setUser(user.getName())
                                    .setPageSize(size)
                                    .setPageToken(token)
                                    .build())
                            .thenApply(
                                found ->
                                    new ForwardPage<>(
                                        found.getUsersList(), found.getNextPageToken()))));
  }

  static CompletionStage<Response> muted(AppRequest request) {
    String self = request.self();
    return list(
        request,
        request.entities()::mutedAccount,
        (size, token) ->
            request
                .call(
                    ParleyGrpc.getListMutedMethod(),
                    ListMutedRequest.newBuilder()
                        .setUser(self)
                        .setPageSize(size)
                        .setPageToken(token)
                        .build())
                .thenApply(
                    found -> new ForwardPage<>(found.getUsersList(), found.getNextPageToken())));
  }

  static CompletionStage<Response> blocked(AppRequest request) {
    String self = request.self();
    return list(
        request,
        (size, token) ->
            request
                .call(
                    ParleyGrpc.getListBlockedMethod(),
                    ListBlockedRequest.newBuilder()
                        .setUser(self)
                        .setPageSize(size)
                        .setPageToken(token)
                        .build())
                .thenApply(
                    found -> new ForwardPage<>(found.getUsersList(), found.getNextPageToken())));
  }

  /** Answers with one page of a list of users. */
  static CompletionStage<Response> list(AppRequest request, ForwardPage.Source<User> source) {
    return list(request, request.entities()::account, source);
  }

  private static CompletionStage<Response> list(
      AppRequest request, Function<User, JsonObject> entity, ForwardPage.Source<User> source) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    return ForwardPage.read(pageLinks, User::getId, source)
        .thenCompose(
            found ->
                accounts(request, found.items(), entity)
                    .thenApply(accounts -> pageLinks.answer(found, User::getId, accounts)));
  }

  static CompletionStage<Response> search(AppRequest request) {
    return search(request, PageLinks.of(request, PAGE_MAX)).thenApply(Response::json);
  }

  /** Finds the user to whom the address in the query leads. */
  static CompletionStage<JsonArray> at(AppRequest request) {
    return PageAddress.of(request.value("q").strip())
        .map(address -> address.users(request))
        .orElseGet(() -> CompletableFuture.completedStage(List.of()))
        .thenCompose(users -> accounts(request, users));
  }

  /**
   * Finds users. The one with exactly this name comes first, because apps look up mentioned users
   * this way.
   */
  static CompletionStage<JsonArray> search(AppRequest request, PageLinks pageLinks) {
    String name = UserHandle.name(request.value("q"));
    if (name.isEmpty()) {
      return CompletableFuture.completedStage(new JsonArray());
    }
    if (request.flag("following")) {
      return pageLinks
          .results(followed(request, SearchQuery.forNames(name)))
          .thenCompose(users -> accounts(request, users));
    }
    Optional<PageAddress> handle = PageAddress.ofHandle(request.value("q"));
    if (handle.isPresent()) {
      return handle.get().users(request).thenCompose(users -> accounts(request, users));
    }
    return exactly(request, name)
        .thenCompose(first -> pageLinks.results(similar(request, name, first)))
        .thenCompose(found -> accounts(request, found));
  }

  /** Returns the users whose names are similar. Some come first, and not again. */
  private static ForwardPage.Source<User> similar(
      AppRequest request, String name, List<User> first) {
    return (size, token) ->
        request
            .call(
                ParleyGrpc.getListUsersMethod(),
                ListUsersRequest.newBuilder()
                    .setQuery(name)
                    .setPageSize(size)
                    .setPageToken(token)
                    .build())
            .thenApply(
                found -> {
                  Stream<User> others =
                      found.getUsersList().stream()
                          .filter(user -> first.stream().noneMatch(f -> f.getId() == user.getId()));
                  return new ForwardPage<>(
                      Stream.concat(token.isEmpty() ? first.stream() : Stream.empty(), others)
                          .toList(),
                      found.getNextPageToken());
                });
  }

  /** Returns the users whom the app's user follows, and whose names match. */
  private static ForwardPage.Source<User> followed(AppRequest request, Predicate<String> words) {
    String self = request.self();
    return (size, token) ->
        followees(request, self, ForwardPage.WIDEST, token)
            .thenApply(
                found ->
                    new ForwardPage<>(
                        found.items().stream()
                            .filter(
                                user ->
                                    words.test(user.getName()) || words.test(user.getDisplayName()))
                            .toList(),
                        found.next()));
  }

  private static CompletionStage<JsonArray> accounts(AppRequest request, List<User> listed) {
    return accounts(request, listed, request.entities()::account);
  }

  /** Converts users from a list, which lacks some of what apps show. */
  private static CompletionStage<JsonArray> accounts(
      AppRequest request, List<User> listed, Function<User, JsonObject> entity) {
    return request
        .users(
            BatchGetUsersRequest.newBuilder()
                .addAllIds(Lists.transform(listed, User::getId))
                .setViewer(request.viewer()))
        .thenApply(users -> Json.array(users.stream().map(entity).toList()));
  }
}
