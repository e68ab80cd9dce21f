package parley.frontend.mail.smtp;

import com.nimbusds.oauth2.sdk.ClientCredentialsGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import parley.common.config.MailSettings;
import parley.frontend.outbound.Network;
import parley.frontend.outbound.NimbusSender;

/** Gets tokens for XOAUTH2 at Microsoft 365. Each connection gets a new one, so none is cached. */
final class AccessTokens {
  private static final String SCOPE = "https://outlook.office365.com/.default";

  private AccessTokens() {}

  static String request(MailSettings settings, Network network) throws MailException {
    TokenRequest request =
        new TokenRequest(
            URI.create(settings.oauthEndpoint()),
            new ClientSecretPost(
                new ClientID(settings.oauthClient()), new Secret(settings.password().text())),
            new ClientCredentialsGrant(),
            new Scope(SCOPE));
    try (NimbusSender sender = new NimbusSender(network)) {
      TokenResponse response = TokenResponse.parse(request.toHTTPRequest().send(sender));
      if (!response.indicatesSuccess()) {
        ErrorObject error = response.toErrorResponse().getErrorObject();
        throw failure(
            Objects.requireNonNullElse(error.getCode(), "status " + error.getHTTPStatusCode()),
            "mail.oauth.client, and whether the secret in mail.password has expired");
      }
      return response.toSuccessResponse().getTokens().getAccessToken().getValue();
    } catch (IOException | ParseException e) {
      throw failure(String.valueOf(e.getMessage()), "the URL and the firewall");
    }
  }

  private static MailException failure(String detail, String toCheck) {
    return new MailException(
        MailException.Kind.UNAVAILABLE,
        "mail.oauth.endpoint gives no token (%s): check %s"
            .formatted(SmtpFailures.oneLine(detail), toCheck));
  }
}
