package parley.frontend.oidc;

import com.google.common.base.Splitter;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.background.HostSteps;
import parley.frontend.call.CommandResult;
import parley.frontend.replicas.Queries;
import parley.frontend.web.Request;
import parley.frontend.web.Response;
import parley.log.Command;
import parley.log.RecordKind;

/**
 * Answers {@code POST /oidc/logout}, the provider's back-channel logout. Blocks as {@link
 * HostSteps} do.
 */
record LogoutEndpoint(HostSteps host, Provider provider) {
  private static final RecordKind KIND = RecordKind.SIGN_ON_CHECK;
  private static final int IDS_MAX = 32;
  private static final int ATTEMPTS_MAX = 8;

  /** The ids of an account's finished logouts, newest first, and the index of their record. */
  private record Finished(List<String> ids, long index) {}

  /**
   * Answers 200 after the commit, even if nobody was signed in; 400 for an invalid token; 503
   * without the provider's keys.
   */
  Response answer(Request request) {
    String token = request.value("logout_token").orElse("");
    host.sync();
    try {
      Provider.Logout logout = provider.logout(token);
      usersOf(logout).forEach(user -> signOut(user, logout));
      host.sync(); // Otherwise this frontend might still accept the tokens after the response.
      return respond(200, new JsonObject());
    } catch (ProviderException e) {
      boolean isInvalid = e.kind() == ProviderException.Kind.INVALID_TOKEN;
      JsonObject error = new JsonObject();
      error.addProperty("error", isInvalid ? "invalid_request" : "temporarily_unavailable");
      error.addProperty("error_description", e.getMessage());
      return respond(isInvalid ? 400 : 503, error);
    }
  }

  private List<String> usersOf(Provider.Logout logout) {
    if (!logout.identity().isNone()) {
      return host.ask(Queries.linkedUser(logout.identity())).stream().toList();
    }
    return logout.session().isEmpty() ? List.of() : host.signedOnUsers(logout.session());
  }

  /**
   * Recognizes a replay by its id. Comparing times would ignore a genuine logout if a clock is
   * wrong.
   */
  private void signOut(String user, Provider.Logout logout) {
    Finished earlier = finished(user);
    if (earlier.ids.contains(logout.id())) {
      return;
    }
    ByteString session = logout.session();
    if (session.isEmpty()) {
      host.submit(new Command.RemoveToken(user, ByteString.EMPTY));
    } else {
      host.removeTokens(
          user,
          host.accountOrBlank(user).tokens().stream()
              .filter(token -> token.session().equals(session)));
    }
    // This follows the removals, so that the provider's retry finishes the work after a crash.
    for (int attempt = 1; attempt < ATTEMPTS_MAX; attempt++) {
      if (!finish(user, logout.id(), earlier).isConflict()) {
        return;
      }
      host.sync();
      earlier = finished(user);
    }
    // Overwriting may drop the id of a concurrent logout, which only lets that one count again.
    finish(user, logout.id(), new Finished(earlier.ids, Command.RecordWrite.ANY));
  }

  private Finished finished(String user) {
    return host.records(user, KIND).stream()
        .findFirst()
        .map(found ->
            new Finished(
                Splitter.on(' ').omitEmptyStrings().splitToList(found.getValue().toStringUtf8()),
                found.getIndex()))
        .orElse(new Finished(List.of(), Command.RecordWrite.NEW));
  }

  /**
   * Stores the id, which also makes the primary check the account. If two hosts used one refresh
   * token, the provider would refuse the second, and so sign the person out.
   */
  private CommandResult finish(String user, String id, Finished earlier) {
    String ids =
        Stream.concat(Stream.of(id), earlier.ids.stream())
            .distinct()
            .limit(IDS_MAX)
            .collect(Collectors.joining(" "));
    return host.submit(KIND.put(user, 0, ByteString.copyFromUtf8(ids), earlier.index));
  }

  private static Response respond(int status, JsonObject body) {
    return Response.json(body).withStatus(status).with("cache-control", "no-store");
  }
}
