package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeProvider;
import parley.frontend.fake.Simulation;
import parley.frontend.oauth.SecondStep;

/** One person's browser, with its cookie and its current page. */
final class Visitor {
  private final FakeCluster cluster;
  private final FakeProvider provider;
  private final String subject;
  private int host = 1;
  String cookie = "other=1";
  HttpResponse<String> page;

  Visitor(FakeCluster cluster, FakeProvider provider, String subject) {
    this.cluster = cluster;
    this.provider = provider;
    this.subject = subject;
  }

  Visitor at(int other) {
    host = other;
    return this;
  }

  Visitor open(String path) throws Exception {
    return show(cluster.browser(host).get(path, "cookie", cookie, "accept", "text/html"));
  }

  /** Signs in at the provider, and returns the address of the callback. */
  String leave(String start) throws Exception {
    return provider.authorize(open(start).header("location"), subject);
  }

  Visitor signOn() throws Exception {
    return open(leave("/oidc/start"));
  }

  Visitor submit(String username, String password) throws Exception {
    return show(Simulation.finished(send(ticket(), username, password)).join());
  }

  /** Sends the form with a choice of an app's rights. */
  Visitor allow(String username, String access) throws Exception {
    var fields = Map.of("ticket", ticket(), "username", username, "access", access);
    return show(Simulation.finished(send(fields)).join());
  }

  /** Sends the form that asks for a second factor. */
  Visitor submitCode(String code) throws Exception {
    Map<String, String> fields = new HashMap<>(Map.of("code", code));
    for (String name : List.of("ticket", "username", SecondStep.TICKET, "methods")) {
      fields.put(name, attribute("name=\"%s\" value".formatted(name)));
    }
    return show(Simulation.finished(send(fields)).join());
  }

  CompletableFuture<HttpResponse<String>> send(String ticket, String username, String password) {
    return send(Map.of("ticket", ticket, "username", username, "password", password));
  }

  private CompletableFuture<HttpResponse<String>> send(Map<String, String> fields) {
    Browser browser = cluster.browser(host);
    String form = URLUtils.serializeParameters(Maps.transformValues(fields, List::of));
    return browser
        .client()
        .sendAsync(
            browser
                .request("/oidc/finish")
                .headers("cookie", cookie, "content-type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form))
                .build(),
            BodyHandlers.ofString());
  }

  Visitor show(HttpResponse<String> response) {
    page = response;
    response
        .headers()
        .firstValue("set-cookie")
        .ifPresent(set -> cookie = "other=1; " + set.split(";", 2)[0]);
    return this;
  }

  String header(String name) {
    return page.headers().firstValue(name).orElseThrow(() -> new AssertionError(page.body()));
  }

  String ticket() {
    return attribute("name=\"ticket\" value");
  }

  String token() {
    return attribute("name=\"parley-token\" content");
  }

  String user() {
    return attribute("name=\"parley-user\" content");
  }

  String attribute(String before) {
    Matcher value = Pattern.compile(before + "=\"([^\"]*)\"").matcher(page.body());
    assertThat(value.find()).as("%s in %s", before, page.body()).isTrue();
    return value.group(1).replace("&amp;", "&");
  }
}
