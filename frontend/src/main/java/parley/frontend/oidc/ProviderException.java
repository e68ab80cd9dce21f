package parley.frontend.oidc;

/** A failed exchange with the provider. The message is one line for operators, without secrets. */
final class ProviderException extends Exception {
  private static final long serialVersionUID = 1;

  enum Kind {
    /** The provider has refused a code or a refresh token. */
    INVALID_GRANT,
    /** The provider wants a new sign-in, or denies offline access. The person may still belong. */
    NO_OFFLINE_ACCESS,
    /** An ID token, a logout token or UserInfo has failed validation. */
    INVALID_TOKEN,
    /** The provider has refused the client's id or secret. */
    INVALID_CLIENT,
    /** Anything else, such as a timeout, status 429 or 5xx, or a malformed response. */
    OUTAGE
  }

  private final Kind kind;

  ProviderException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  Kind kind() {
    return kind;
  }
}
