package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingTypeConverterException;
import picocli.CommandLine.ParameterException;

/** No error shows picocli's own wording. */
class UsageErrorsTest {
  private static final String MISTAKES =
      """
      nonsense                     | there is no command 'nonsense'
      help nonsense                | there is no command 'nonsense'
      observer                     | a command is missing; give add or remove
      observer remov 4             | there is no command 'remov'; did you mean remove?
      users --zzz=1                | unknown option '--zzz'
      follow ann bob carl          | unexpected argument 'carl'
      follow                       | FOLLOWER and FOLLOWEE are missing
      follow ann                   | FOLLOWEE is missing
      search                       | WORD is missing
      group add                    | USER and NAME are missing
      users --server               | --server needs a value: --server TARGET
      timeline ann --group         | --group needs a value: --group NAME
      remove                       | give USER and INDEX, or --picture
      remove ann                   | give USER and INDEX, or --picture
      users --server a --server b  | --server is given more than once; keep only one
      timeline ann --live --live   | --live is given more than once; keep only one
      timeline ann --live --posts  | --live and --posts can't be used together; give only one of them
      remove ann 7 --picture a     | USER and --picture can't be used together; give only one of them
      timeline ann -n many         | --newest must be a whole number, not 'many'
      timeline ann -n 99999999999  | --newest must be a number with fewer digits, not '99999999999'
      observer remove four         | HOST must be a whole number, not 'four'
      replay file --speed fast     | --speed must be a number, not 'fast'
      group join ann chess         | ACTION must be list, create, add or remove, not 'join'
      timeline ann --live=yes      | --live takes no value; omit 'yes'
      users --conf a\0b            | --conf must be a path, not 'a\uFFFDb'
      users --timeout soon         | --timeout: 'soon' is not a number of seconds
      """;

  static Stream<String[]> mistakes() {
    return MISTAKES.lines().map(line -> line.split(" +\\| "));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void eachMistakeHasWordsOfOurOwn(String typed, String words) {
    CommandRun run = CommandRun.offline(typed.split(" "));
    run.assertSays(2, "parley: " + words + " (see parley ");
    assertThat(run.out()).isEmpty();
  }

  @Test
  void theMistakesCoverEachKindOfErrorThatTheParserHas() {
    List<Class<?>> seen = new ArrayList<>();
    mistakes()
        .map(mistake -> mistake[0].split(" "))
        .forEach(typed ->
            Parley.commandLine(typed)
                .setParameterExceptionHandler((e, _) -> {
                  seen.add(e.getClass());
                  return 2;
                })
                .execute(typed));
    assertThat(Stream.of(CommandLine.class.getDeclaredClasses()))
        .filteredOn(ParameterException.class::isAssignableFrom)
        // Only a programmer can cause this one.
        .filteredOn(kind -> kind != MissingTypeConverterException.class)
        .hasSizeGreaterThan(5)
        .isSubsetOf(seen);
  }

  @Test
  void withJsonTheErrorIsAnObjectEvenIfTheParserStopsBeforeTheOption() {
    CommandRun run = CommandRun.offline("timeline", "ann", "-n", "\"\u001b", "--json");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).hasLineCount(1).doesNotContain("\u001b");
    assertThat(JsonParser.parseString(run.err()).getAsJsonObject().get("error").getAsString())
        .isEqualTo("--newest must be a whole number, not '\"\u001b' (see parley timeline --help)");
    assertThat(CommandRun.offline("nonsense", "--json").err()).startsWith("{\"error\":");
    assertThat(CommandRun.offline("post", "ann", "hi", "--zzz", "--json").err())
        .startsWith("{\"error\":");
  }

  @Test
  void jsonAsTextChangesNoError() {
    CommandRun.offline("edit", "ann", "x", "--", "--json")
        .assertSays(2, "INDEX: 'x' is not the index");
  }
}
