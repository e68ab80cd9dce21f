package parley.client.cli;

import com.google.common.io.ByteStreams;
import com.google.common.io.CountingInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.LineQueue;
import parley.client.cli.shared.UserError;
import parley.client.json.JsonCall;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.terminal.Printable;
import parley.common.terminal.Utf8Input;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Calls any unary method, so that a feature needs no command of its own. */
@Command(
    name = "call",
    description = {
      "Calls a method of parley.proto, and prints the answer as JSON.",
      "Without a method, lists all methods and their fields. Without --as or --operator, the call"
          + " is anonymous.",
      "A call that could take effect twice is not retried. After exit status 4, check whether it"
          + " had its effect."
    },
    footer = {
      "",
      "Examples:",
      "  parley call GetUser '{\"name\": \"alice\"}'",
      "  parley call --as alice ListMuted '{\"user\": \"alice\"}'",
      "  parley call --operator UpdateCommunity - < settings.json"
    },
    mixinStandardHelpOptions = true)
final class CallCommand implements Callable<Integer> {
  /** Frontends accept 128 KB, and JSON's escapes take up to six times as much. */
  private static final int INPUT_BYTES_MAX = 1 << 20;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(index = "0", arity = "0..1", paramLabel = "METHOD", description = "Such as GetUser.")
  private String method;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "JSON",
      description = "The request (default: {}). A dash reads it from standard input.")
  private String request = "{}";

  @Option(
      names = "--as",
      paramLabel = "USER",
      description = "Send the token that parley account has saved for this user.")
  private String user;

  @Option(names = "--operator", description = "On a host: send its operator key.")
  private boolean operator;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    PrintWriter out = spec.commandLine().getOut();
    if (method == null) {
      JsonCall.all()
          .forEach(each ->
              out.println(
                  "%-24s %s".formatted(each.name(), String.join(", ", each.fields())).strip()));
      return ExitCode.OK;
    }
    if (operator && user != null) {
      throw usage("give only one of --as and --operator");
    }
    JsonCall call = parse();
    try (ParleyClient client = connect()) {
      out.println(Printable.json(call.send(client)));
      return ExitCode.OK;
    }
  }

  private JsonCall parse() throws IOException, InterruptedException {
    JsonCall call = JsonCall.find(method).orElseThrow(this::unknownMethod);
    if (call.isStream()) {
      throw usage(call.name() + " is a stream; use parley post or parley timeline --live");
    }
    try {
      return call.withRequest(request.equals("-") ? readInput() : request);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private ParameterException unknownMethod() {
    String advice =
        Spelling.nearest(method, JsonCall.all().stream().map(JsonCall::name).toList())
            .map(name -> "did you mean " + name + "?")
            .orElse("parley call lists all methods");
    return usage("there is no method '%s'; %s".formatted(method, advice));
  }

  private String readInput() throws IOException, InterruptedException {
    CountingInputStream input =
        new CountingInputStream(ByteStreams.limit(System.in, INPUT_BYTES_MAX + 1));
    LineQueue lines = new LineQueue(Utf8Input.reader(input));
    StringJoiner text = new StringJoiner("\n");
    for (String line = lines.next(); line != null; line = lines.next()) {
      text.add(line);
    }
    if (input.getCount() > INPUT_BYTES_MAX) {
      throw usage("the request has more than %d MB".formatted(INPUT_BYTES_MAX >> 20));
    }
    if (!Utf8Input.isText(text.toString())) {
      throw usage("standard input is not UTF-8");
    }
    return text.toString();
  }

  private ParleyClient connect()
      throws IOException, InterruptedException, ParleyException, UserError {
    if (!operator) {
      return user == null ? callers.cluster().connect() : callers.cluster().connectAs(user);
    }
    Optional<ParleyClient> host = callers.operator();
    if (host.isEmpty()) {
      throw new UserError("--operator needs a key. " + callers.cluster().whyNoKey());
    }
    return host.get();
  }

  private ParameterException usage(String problem) {
    return new ParameterException(spec.commandLine(), problem);
  }

  /** Describes a failed call, beginning with its reason for scripts. */
  String describe(ParleyException failure) {
    String text = failure.reason().map(reason -> reason + ": ").orElse("") + failure.getMessage();
    String name = failure.metadata().getOrDefault("name", user == null ? "NAME" : user);
    return failure.kind() != ParleyException.Kind.NOT_SIGNED_IN
        ? text
        : "%1$s; run parley account %2$s%3$s, then call with --as %2$s"
            .formatted(text, name, callers.cluster().typedServer());
  }
}
