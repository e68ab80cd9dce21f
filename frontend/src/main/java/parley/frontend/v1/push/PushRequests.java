package parley.frontend.v1.push;

import com.google.protobuf.ByteString;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.push.PushSettings;
import parley.frontend.push.Subscription;
import parley.log.Command;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.SetPushRequest;

/** Checks the fields of a SetPushRequest. Together, its limits keep a command small enough. */
final class PushRequests {
  private static final int ALERTS_MAX = 20;
  private static final Pattern ALERT = Pattern.compile("[\\w.-]{1,40}");
  private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");
  private static final Pattern ORIGIN =
      Pattern.compile("https?://([\\w.-]{1,253}|\\[[\\da-fA-F:.]{2,45}])(:\\d{1,5})?");

  private PushRequests() {}

  /**
   * Reads a whole subscription.
   *
   * @param page the origin for a request that names none
   */
  static Subscription subscription(SetPushRequest request, PushSettings settings, String page) {
    return new Subscription(
        endpoint(request.getEndpoint(), settings),
        key("p256dh", request.getP256Dh()),
        auth(request.getAuth()),
        request.getStandard(),
        alerts(request),
        policy(request),
        origin(request.getOrigin().isEmpty() ? page : request.getOrigin()),
        request.getRing());
  }

  static List<String> alerts(SetPushRequest request) {
    List<String> alerts = request.getAlertsList().stream().distinct().toList();
    if (alerts.size() > ALERTS_MAX || !alerts.stream().allMatch(ALERT.asMatchPredicate())) {
      throw new InvalidInput(
          "alerts",
          "the alerts must be at most %d names, such as mention, favourite, reblog and follow"
              .formatted(ALERTS_MAX));
    }
    return alerts;
  }

  static String policy(SetPushRequest request) {
    String policy = request.getPolicy().isEmpty() ? "all" : request.getPolicy();
    if (!List.of("all", "followed", "follower", "none").contains(policy)) {
      throw new InvalidInput(
          "policy",
          "the policy is %s; use all, followed, follower or none"
              .formatted(ApiError.quote(policy)));
    }
    return policy;
  }

  private static String endpoint(String text, PushSettings settings) {
    if (text.length() > Command.SetPush.ENDPOINT_CHARS_MAX) {
      throw new InvalidInput(
          "endpoint",
          ErrorReason.TOO_MANY_CHARACTERS,
          "the endpoint has {size} characters; at most {limit} are allowed",
          text.length(),
          Command.SetPush.ENDPOINT_CHARS_MAX);
    } else if (!PRINTABLE.matcher(text).matches() || settings.endpoint(text).isEmpty()) {
      throw new InvalidInput(
          "endpoint",
          ErrorReason.PUSH_ENDPOINT_REFUSED,
          "the endpoint must be a public address with https at port 443; an operator can allow"
              + " another push service with push.local in parley.conf");
    }
    return text;
  }

  static ByteString key(String field, String text) {
    ByteString key = bytes(field, text);
    if (!Subscription.isKey(key)) {
      throw new InvalidInput(
          field, "the %s must be a public key of P-256, as an uncompressed point".formatted(field));
    }
    return key;
  }

  private static ByteString auth(String text) {
    ByteString auth = bytes("auth", text);
    if (auth.size() != Subscription.AUTH_BYTES) {
      throw new InvalidInput(
          "auth",
          "the auth has %d bytes; it must have %d".formatted(auth.size(), Subscription.AUTH_BYTES));
    }
    return auth;
  }

  /** Takes both alphabets of base64, and the line breaks that Android's encoder adds. */
  private static ByteString bytes(String field, String text) {
    try {
      String plain = text.replaceAll("[\r\n=]", "").replace('+', '-').replace('/', '_');
      return ByteString.copyFrom(Base64.getUrlDecoder().decode(plain));
    } catch (IllegalArgumentException e) {
      throw new InvalidInput(field, "the %s must be in base64url or base64".formatted(field));
    }
  }

  private static String origin(String text) {
    if (!ORIGIN.matcher(text).matches()) {
      throw new InvalidInput(
          "origin",
          "the origin is %s; write it like https://talk.example.org, without a path"
              .formatted(ApiError.quote(text)));
    }
    return text;
  }
}
