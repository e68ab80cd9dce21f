package parley.frontend.fake;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;

/** An HTTP client as programs have it. */
public record Browser(HttpClient client, int port) {

  public HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  /**
   * @param what a method and a path
   * @param headers names and values in turn
   */
  public HttpResponse<String> send(String what, String body, String... headers)
      throws IOException, InterruptedException {
    String[] words = what.split(" ");
    HttpRequest.Builder request =
        request(words[1])
            .method(
                words[0],
                body.isEmpty()
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  public HttpResponse<String> get(String path, String... headers)
      throws IOException, InterruptedException {
    return send("GET " + path, "", headers);
  }

  public JsonObject json(String what, String body, String... headers)
      throws IOException, InterruptedException {
    return JsonParser.parseString(send(what, body, headers).body()).getAsJsonObject();
  }

  /** Fields of an entity, such as {@code type} and {@code account.acct}, with spaces between. */
  public static String fields(JsonElement entity, String... paths) {
    List<String> values = new ArrayList<>();
    for (String path : paths) {
      JsonElement value = entity;
      for (String name : path.split("\\.")) {
        value = value.isJsonObject() ? value.getAsJsonObject().get(name) : value;
      }
      values.add(value.isJsonPrimitive() ? value.getAsString() : value.toString());
    }
    return String.join(" ", values);
  }

  /** The same of an answer in JSON. */
  public static String fields(HttpResponse<String> answer, String... paths) {
    return fields(JsonParser.parseString(answer.body()), paths);
  }

  /** Injects a bug into the frontend's next write to each connection. Only in a simulation. */
  public void failNextWrites() {
    ((MemoryHttpClient) client()).failNextWrites();
  }
}
