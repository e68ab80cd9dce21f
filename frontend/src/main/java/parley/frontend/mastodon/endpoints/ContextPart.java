package parley.frontend.mastodon.endpoints;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.error.Bugs;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.web.Response;

/**
 * A part of the context of a status. Apps cannot page through a context, and it may have tens of
 * megabytes. So a long one is streamed, and the frontend holds only one part at a time.
 *
 * @param ancestors empty if an earlier part had descendants
 * @param next reads the next part; empty for the last one
 */
record ContextPart(
    List<JsonText> ancestors,
    List<JsonText> descendants,
    Optional<Supplier<CompletionStage<ContextPart>>> next) {
  private static final Logger LOG = LoggerFactory.getLogger(ContextPart.class);

  /** Answers with this part and all that follow. */
  Response response() {
    return next.isEmpty()
        ? JsonText.of("ancestors", JsonText.array(ancestors))
            .with("descendants", JsonText.array(descendants))
            .response()
        : Response.live("application/json", client -> new Writer(client).write(this));
  }

  /** Writes the parts as one JSON object, as fast as the client reads. */
  private static final class Writer {
    private final Response.Outlet client;
    private boolean isInDescendants;
    private String separator = "";

    Writer(Response.Outlet client) {
      this.client = client;
      client.add("{\"ancestors\":[");
    }

    void write(ContextPart part) {
      StringBuilder text = new StringBuilder();
      append(text, part.ancestors);
      if (!isInDescendants && (!part.descendants.isEmpty() || part.next.isEmpty())) {
        text.append("],\"descendants\":[");
        isInDescendants = true;
        separator = "";
      }
      append(text, part.descendants);
      part.next.ifPresentOrElse(
          next -> client.send(text.toString(), whenWritable(next)),
          () -> client.send(text.append("]}").toString(), client::end));
    }

    private Runnable whenWritable(Supplier<CompletionStage<ContextPart>> next) {
      return () -> next.get().thenAccept(this::write).exceptionally(this::abort);
    }

    private void append(StringBuilder text, List<JsonText> statuses) {
      for (JsonText status : statuses) {
        text.append(separator).append(status);
        separator = ",";
      }
    }

    /** Leaves the JSON unfinished, so that the app shows an error and not a part of the thread. */
    private Void abort(Throwable why) {
      if (!Bugs.maybeReport("A part of a context", why)) {
        LOG.debug("A context ends early, because its next part could not be read", why);
      }
      client.end();
      return null;
    }
  }
}
