package parley.acceptance.failover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A child process that answers concurrent commands. Messages are JSON objects with an {@code id},
 * terminated by NUL, as on Chromium's DevTools pipe. Thread-safe.
 */
public final class ClientProcess implements AutoCloseable {
  static final ObjectMapper JSON = new ObjectMapper();
  private static final int REPLY_MINUTES = 10;

  private final Process process;
  private final Path log;
  private final AtomicInteger ids = new AtomicInteger();
  private final Map<Integer, CompletableFuture<JsonNode>> pending = new ConcurrentHashMap<>();

  /** Starts a command, with its home and its log in a folder. */
  public ClientProcess(List<String> command, Path folder) throws IOException {
    log = Files.createTempFile(folder, "client", ".log");
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
    // The machine's proxies and certificate authorities must not apply.
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder.environment().put("HOME", folder.toString());
    process = builder.start();
    Thread reader = new Thread(this::readReplies, "client-replies");
    reader.setDaemon(true);
    reader.start();
  }

  static Scanner messages(InputStream input) {
    return new Scanner(input, StandardCharsets.UTF_8).useDelimiter("\0");
  }

  /** Returns the {@code result} of the reply. */
  public JsonNode call(Map<String, ?> command) throws IOException, InterruptedException {
    int id = ids.incrementAndGet();
    CompletableFuture<JsonNode> future = new CompletableFuture<>();
    pending.put(id, future);
    try {
      ObjectNode message = JSON.valueToTree(command);
      process
          .getOutputStream()
          .write((message.put("id", id) + "\0").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
      JsonNode reply = future.get(REPLY_MINUTES, TimeUnit.MINUTES);
      if (!reply.has("result")) {
        throw new IOException(reply.toString());
      }
      return reply.get("result");
    } catch (IOException | ExecutionException | TimeoutException e) {
      throw new IOException(
          "a client failed at %s: %s%n%s"
              .formatted(command.get("method"), e, Files.readString(log)),
          e);
    } finally {
      pending.remove(id);
    }
  }

  public boolean isRunning() {
    return process.isAlive();
  }

  private void readReplies() {
    try (Scanner replies = messages(process.getInputStream())) {
      while (replies.hasNext()) {
        JsonNode reply = JSON.readTree(replies.next());
        CompletableFuture<JsonNode> caller = pending.get(reply.path("id").asInt());
        if (caller != null) {
          caller.complete(reply);
        }
      }
      throw new IOException("its process has ended");
    } catch (IOException e) {
      pending.values().forEach(caller -> caller.completeExceptionally(e));
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }
}
