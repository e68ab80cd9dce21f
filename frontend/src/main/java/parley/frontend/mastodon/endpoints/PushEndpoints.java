package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.DeletePushRequest;
import parley.proto.v1.GetPushRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Push;
import parley.proto.v1.SetPushRequest;

/** Keeps the push subscription of an app's token. */
final class PushEndpoints {
  /** Answers name these alerts even if they are off, because some apps need the fields. */
  private static final List<String> ALERTS =
      List.of(
          "mention",
          "favourite",
          "reblog",
          "quote",
          "quoted_update",
          "follow",
          "follow_request",
          "poll",
          "status",
          "update",
          "admin.sign_up",
          "admin.report");

  /** Skips the alerts of forks, such as "pleroma:chat_mention", which SetPush would refuse. */
  private static final Pattern ALERT = Pattern.compile("data\\[alerts]\\[(?<name>[\\w.-]{1,40})]");

  private PushEndpoints() {}

  static Response create(AppRequest request) {
    SetPushRequest.Builder push = wishes(request);
    String endpoint = request.form().value("subscription[endpoint]");
    if (endpoint.isEmpty()) {
      throw AppErrors.impossible("name the address of the push service in subscription[endpoint]");
    }
    return set(
        request,
        push.setEndpoint(endpoint)
            .setP256Dh(request.form().value("subscription[keys][p256dh]"))
            .setAuth(request.form().value("subscription[keys][auth]"))
            .setStandard(request.form().flag("subscription[standard]"))
            .setOrigin(request.http().origin())
            .setWithToken(true));
  }

  /** Replaces the alerts and the policy. */
  static Response update(AppRequest request) {
    return set(request, wishes(request));
  }

  /**
   * Reads what should ring. Mastodon's documentation has the policy in two places, and so do apps.
   */
  private static SetPushRequest.Builder wishes(AppRequest request) {
    SetPushRequest.Builder push = SetPushRequest.newBuilder().setUser(request.self());
    push.setPolicy(
        request.form().value(request.form().has("data[policy]") ? "data[policy]" : "policy"));
    for (String field : request.http().values().keySet()) {
      Matcher alert = ALERT.matcher(field);
      if (alert.matches() && request.form().flag(field)) {
        push.addAlerts(alert.group("name"));
      }
    }
    return push;
  }

  private static Response set(AppRequest request, SetPushRequest.Builder push) {
    Push stored = request.call(ParleyGrpc.getSetPushMethod(), push.build());
    if (request.http().header("accept-language").isPresent()) {
      PreferenceEndpoints.reportLanguage(request);
    }
    return answer(stored);
  }

  static Response one(AppRequest request) {
    GetPushRequest own = GetPushRequest.newBuilder().setUser(request.self()).build();
    return answer(request.call(ParleyGrpc.getGetPushMethod(), own));
  }

  static Response remove(AppRequest request) {
    DeletePushRequest own = DeletePushRequest.newBuilder().setUser(request.self()).build();
    request.call(ParleyGrpc.getDeletePushMethod(), own);
    return Response.json(Json.object());
  }

  /** Answers with a WebPushSubscription. Unlike all other ids, its id is a number in Mastodon. */
  private static Response answer(Push push) {
    JsonObject alerts = new JsonObject();
    ALERTS.forEach(name -> alerts.addProperty(name, false));
    push.getAlertsList().forEach(name -> alerts.addProperty(name, true));
    return Response.json(
        Json.object(
            "id", push.getId(),
            "endpoint", push.getEndpoint(),
            "standard", push.getStandard(),
            "alerts", alerts,
            "policy", push.getPolicy().isEmpty() ? "all" : push.getPolicy(),
            "server_key", push.getServerKey()));
  }
}
