import java.io.IOException;
import java.time.Duration;
import okhttp3.FormBody;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import parley.acceptance.failover.App;

/** Runs from source, so that it compiles against whichever OkHttp is on the class path. */
record OkHttpApp(OkHttpClient client, String origin, String token) implements App {
  /** Takes the origin, the token, and the connect and read timeouts in seconds. */
  public static void main(String[] args) throws IOException {
    Duration connect = Duration.ofSeconds(Long.parseLong(args[2]));
    Duration transfer = Duration.ofSeconds(Long.parseLong(args[3]));
    App.serve(
        () ->
            new OkHttpApp(
                new OkHttpClient.Builder()
                    .connectTimeout(connect)
                    .readTimeout(transfer)
                    .writeTimeout(transfer)
                    .build(),
                args[0],
                args[1]));
  }

  @Override
  public void read() throws IOException {
    send(new Request.Builder().url(origin + "/api/v1/timelines/home"));
  }

  @Override
  public void post(String text) throws IOException {
    FormBody form = new FormBody.Builder().add("status", text).build();
    send(new Request.Builder().url(origin + "/api/v1/statuses").post(form));
  }

  private void send(Request.Builder request) throws IOException {
    request.header("Authorization", "Bearer " + token);
    try (Response response = client.newCall(request.build()).execute()) {
      String body = response.body().string();
      if (!response.isSuccessful()) {
        throw new IOException("HTTP " + response.code() + " " + body);
      }
    }
  }

  @Override
  public void close() {
    client.dispatcher().cancelAll();
    client.connectionPool().evictAll();
  }
}
