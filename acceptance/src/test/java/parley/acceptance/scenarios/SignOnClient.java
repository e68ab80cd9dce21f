package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes a browser's steps of single sign-on one at a time, so that a test can interfere. It sends
 * its cookies to every host, as if all had one name.
 */
final class SignOnClient {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, String> cookies = new HashMap<>();

  /** Starts at a host, and logs in at the provider. Returns the callback's path and query. */
  String logIn(String origin, String login) throws Exception {
    URI authorization = location(get(origin + "/oidc/start"));
    URI form = location(get(authorization.toString()));
    URI resumption = location(post(form.toString(), Map.of("login", login)));
    String callback = location(get(resumption.toString())).toString();
    assertThat(callback).startsWith(origin + "/oidc/callback?");
    return callback.substring(origin.length());
  }

  /** Takes all steps up to the callback, and returns its page. */
  HttpResponse<String> signOn(String origin, String login) throws Exception {
    return get(origin + logIn(origin, login));
  }

  /** Submits the form on which a new person chooses a name. */
  HttpResponse<String> finish(String origin, HttpResponse<String> form, String name)
      throws Exception {
    return post(origin + "/oidc/finish", Map.of("ticket", value(form, "ticket"), "username", name));
  }

  /** Returns the value of a page's {@code input} or {@code meta} element. */
  static String value(HttpResponse<String> page, String name) {
    Matcher found =
        Pattern.compile("name=\"" + name + "\" (?:value|content)=\"([^\"]*)").matcher(page.body());
    assertThat(found.find()).as("%s in %s", name, page.body()).isTrue();
    return found.group(1);
  }

  HttpResponse<String> get(String url) throws Exception {
    return send(HttpRequest.newBuilder(URI.create(url)));
  }

  HttpResponse<String> post(String url, Map<String, String> fields) throws Exception {
    return send(
        HttpRequest.newBuilder(URI.create(url))
            .header("content-type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(encode(fields))));
  }

  static String encode(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
        .collect(Collectors.joining("&"));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    if (!cookies.isEmpty()) {
      request.header("cookie", String.join("; ", cookies.values()));
    }
    HttpResponse<String> response =
        HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    for (String cookie : response.headers().allValues("set-cookie")) {
      cookies.put(cookie.split("=", 2)[0], cookie.split(";", 2)[0]);
    }
    return response;
  }

  private static URI location(HttpResponse<String> response) {
    assertThat(response.statusCode()).as("%s: %s", response.uri(), response.body()).isIn(302, 303);
    return response.uri().resolve(response.headers().firstValue("location").orElseThrow());
  }
}
