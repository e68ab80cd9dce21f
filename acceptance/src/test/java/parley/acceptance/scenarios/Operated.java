package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;

/** A scenario in which an operator prepares the hosts over HTTP. */
interface Operated extends Scenario {
  /** Makes a call as the operator of host 1, and returns the answer. The JSON has single quotes. */
  default String operate(String method, String path, String json) throws Exception {
    String key = OperatorKey.read(HostFolder.of(hosts().data(1), 1)).key();
    HttpResponse<String> answer =
        send(
            request(1, path)
                .header("authorization", "Operator " + key)
                .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))));
    assertThat(answer.statusCode()).as("%s %s: %s", method, path, answer.body()).isEqualTo(200);
    return answer.body();
  }

  default HttpRequest.Builder request(int host, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + hosts().web(host) + path));
  }

  default HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
