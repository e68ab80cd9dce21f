package parley.client.cli;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.PasswordInput;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;

/** Asks for one-time codes and recovery codes. A person may try again; piped input has one try. */
record CodeInput(PasswordInput input, ErrorOutput err) {

  private static final Set<String> ANOTHER_MAY_WORK =
      Set.of(
          "WRONG_CODE",
          "CODE_ALREADY_USED",
          "TOO_MANY_WRONG_CODES",
          "AUTHENTICATOR_LOST_IN_RESTORE");

  /** Makes a call with a code, after the cluster has {@code required} one of a user. */
  <T> T answer(ParleyException required, String user, Function<String, CompletableFuture<T>> call)
      throws IOException, InterruptedException, ParleyException, UserError {
    List<String> methods = List.of(required.metadata().getOrDefault("methods", "").split(" "));
    if (methods.contains("authenticator")) {
      return send("One-time code or recovery code of " + user, call);
    } else if (methods.contains("recovery_code")) {
      return send("Recovery code of " + user, call);
    }
    throw new UserError(
        user
            + " has only passkeys, which need a browser: in the web UI's Settings, add an"
            + " authenticator app or get new recovery codes",
        required);
  }

  /** Makes a call with the code that {@code prompt} asks for. */
  <T> T send(String prompt, Function<String, CompletableFuture<T>> call)
      throws IOException, InterruptedException, ParleyException, UserError {
    while (true) {
      String code = input.askVisibly(prompt);
      if (code.isEmpty()) {
        throw new UserError("no code was entered");
      }
      try {
        return ParleyClient.await(call.apply(code));
      } catch (ParleyException e) {
        if (e.reason().filter(ANOTHER_MAY_WORK::contains).isEmpty()) {
          throw e;
        } else if (!input.isTyped()) {
          throw new UserError(e.getMessage(), e);
        }
        err.error(e.getMessage(), e.reason());
      }
    }
  }
}
