package parley.released;

import com.google.common.base.Defaults;
import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.mastodon.MastodonApi;
import parley.frontend.web.Web;
import parley.proto.hw2.Reply;
import parley.proto.store.Entries;
import parley.proto.v1.User;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lists the interfaces of whichever release is on the class path. It uses reflection, because the
 * internal signatures differ between releases.
 */
final class PublicApi {
  private static final Pattern MAKE_RULE = Pattern.compile("(?m)^([a-z][a-z -]*):");

  private PublicApi() {}

  /** {@code PublicApi SOURCES FOLDER} writes all lists. */
  public static void main(String[] arguments) throws Exception {
    for (var list : lists(Path.of(arguments[0])).entrySet()) {
      Files.write(Path.of(arguments[1], list.getKey()), list.getValue());
    }
  }

  /** Returns the lines of each list, by the name of its file. */
  static Map<String, Set<String>> lists(Path sources) throws Exception {
    return Map.of(
        "grpc.txt",
            ProtoApi.offered(User.getDescriptor().getFile(), Reply.getDescriptor().getFile()),
        "log.txt", ProtoApi.stored(Entries.getDescriptor().getFile()),
        "http.txt", routes(),
        "commands.txt", commands(sources));
  }

  static Set<String> routes() throws ReflectiveOperationException {
    Set<String> lines = new TreeSet<>();
    try (Web web = (Web) create(Web.class)) {
      call(MastodonApi.class, "addTo", web.router());
      for (Object route : (List<?>) field(web.router(), "routes")) {
        String path = String.join("/", (String[]) field(route, "path"));
        // Clients do not see the names of variables.
        lines.add(field(route, "method") + " " + path.replaceAll("\\{\\w+}", "{}"));
      }
    }
    return lines;
  }

  private static Set<String> commands(Path sources)
      throws IOException, ReflectiveOperationException {
    Set<String> lines = new TreeSet<>();
    addCommand("parley", parser("parley.client.cli.Parley"), lines);
    addCommand("parley", parser("parley.timelineservice.backup.BackupMain"), lines);
    addCommand("parley sql", parser("parley.timelineservice.sql.SqlMain"), lines);
    for (Field status : exitCodes().getDeclaredFields()) {
      if (!Modifier.isPrivate(status.getModifiers())) {
        status.setAccessible(true);
        lines.add("exit status %s = %s".formatted(status.getName(), status.get(null)));
      }
    }
    MAKE_RULE
        .matcher(Files.readString(sources.resolve("Makefile")))
        .results()
        .flatMap(rule -> Stream.of(rule.group(1).split(" ")))
        .forEach(target -> lines.add("make " + target));
    try (Stream<Path> scripts = Files.list(sources.resolve("scripts"))) {
      scripts
          .filter(Files::isRegularFile)
          .filter(Files::isExecutable)
          .forEach(script -> lines.add("scripts/" + script.getFileName()));
    }
    return lines;
  }

  private static Class<?> exitCodes() throws IOException {
    return ClassPath.from(PublicApi.class.getClassLoader())
        .getTopLevelClassesRecursive("parley.client.cli")
        .stream()
        .filter(type -> type.getSimpleName().equals("ExitCode"))
        .findFirst()
        .orElseThrow()
        .load();
  }

  private static CommandLine parser(String main) throws ReflectiveOperationException {
    // Only for "help" does the client load all of its commands.
    return (CommandLine)
        call(
            Class.forName(main),
            "commandLine",
            new String[] {"help"},
            System.out,
            UnaryOperator.identity());
  }

  private static void addCommand(String name, CommandLine command, Set<String> lines) {
    lines.add(name);
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String spelling : option.names()) {
        if (option.arity().min() == 0) {
          lines.add(name + " " + spelling);
        }
        if (option.arity().max() > 0) {
          lines.add(name + " " + spelling + "=");
        }
      }
    }
    command.getSubcommands().forEach((word, sub) -> addCommand(name + " " + word, sub, lines));
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static Object call(Class<?> type, String name, Object... given)
      throws ReflectiveOperationException {
    Method method =
        Stream.of(type.getDeclaredMethods())
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow(() -> new NoSuchMethodException(type.getName() + "." + name));
    method.setAccessible(true);
    return method.invoke(null, arguments(method, given));
  }

  private static Object create(Class<?> type) throws ReflectiveOperationException {
    Constructor<?> constructor = type.getConstructors()[0];
    return constructor.newInstance(arguments(constructor, List.of(), Set.of()));
  }

  /** Takes each argument from the given values by its type. The others are blank. */
  private static Object[] arguments(Executable target, Object... given)
      throws ReflectiveOperationException {
    List<Object> arguments = new ArrayList<>();
    for (Class<?> type : target.getParameterTypes()) {
      Object blank = blank(type);
      arguments.add(Stream.of(given).filter(type::isInstance).findFirst().orElse(blank));
    }
    return arguments.toArray();
  }

  private static Object blank(Class<?> type) throws ReflectiveOperationException {
    if (type.isInterface()) {
      return Proxy.newProxyInstance(
          type.getClassLoader(),
          new Class<?>[] {type},
          (proxy, method, arguments) -> Defaults.defaultValue(method.getReturnType()));
    }
    return type.isRecord() ? create(type) : Defaults.defaultValue(type);
  }
}
