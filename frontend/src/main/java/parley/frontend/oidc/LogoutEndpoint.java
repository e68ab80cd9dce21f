package parley.frontend.oidc;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.util.List;
import parley.frontend.web.Request;
import parley.frontend.web.Response;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.RecordKind;

/**
 * Answers {@code POST /oidc/logout}, the provider's back-channel logout. Blocks as {@link
 * HostSteps} do.
 */
record LogoutEndpoint(HostSteps host, Provider provider) {
  /**
   * Answers 200 after the commit, even if nobody was signed in; 400 for an invalid token; 503
   * without the provider's keys.
   */
  Response answer(Request request) {
    String token = request.value("logout_token").orElse("");
    host.sync();
    try {
      Provider.Logout logout = provider.logout(token);
      if (host.onLoop(() -> host.services().knows(EntryCodec.SIGN_ON_FORMAT))) {
        usersOf(logout).forEach(user -> signOut(user, logout.session()));
        host.sync(); // Otherwise this frontend might still accept the tokens after the response.
      }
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
      return host.linkedUser(logout.identity()).stream().toList();
    }
    return logout.session().isEmpty() ? List.of() : host.signedOnUsers(logout.session());
  }

  private void signOut(String user, ByteString session) {
    if (session.isEmpty()) {
      host.submit(new Command.RemoveToken(user, ByteString.EMPTY));
    } else {
      host.removeTokens(
          user,
          host.account(user).tokens().stream().filter(token -> token.session().equals(session)));
    }
    // Only the primary checks. If two hosts used one refresh token, the provider would refuse the
    // second, and so sign the person out.
    host.submit(RecordKind.SIGN_ON_CHECK.put(user, 0, ByteString.EMPTY, Command.RecordWrite.ANY));
  }

  private static Response respond(int status, JsonObject body) {
    return Response.json(body).withStatus(status).with("cache-control", "no-store");
  }
}
