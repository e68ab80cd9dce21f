package parley.acceptance.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.acceptance.objects.Register.Kind;

class RegisterTest {
  private static final Map<String, Kind> KINDS =
      Map.of("r", Kind.READ, "w", Kind.WRITE, "m", Kind.MAYBE_WRITE);

  /** An operation is a kind, a value, its call and its return; 0 for none. */
  @ParameterizedTest
  @CsvSource({
    "true, any first value, r a 1 2; r a 3 4",
    "false, a change without a write, r a 1 2; r b 3 4",
    "true, concurrent writes in either order, w a 1 4; w b 2 3; r a 5 6",
    "false, a lost write, w a 1 2; w b 3 4; r a 5 6",
    "true, reads during a write, w a 1 2; w b 3 9; r a 4 5; r b 6 7",
    "false, a read that goes back, w a 1 2; w b 3 9; r b 4 5; r a 6 7",
    "false, a read of the future, w a 1 2; r b 3 4; w b 5 6",
    "true, an unanswered write that never lands, w a 1 2; m b 3 0; r a 4 5",
    "true, an unanswered write that lands late, m b 1 0; w a 2 3; r a 4 5; r b 6 7",
    "false, an unanswered write that lands twice, m b 1 0; w a 2 3; r b 4 5; w a 6 7; r b 8 9",
    "true, a refused write that has landed, w a 1 2; m b 3 4; r b 5 6",
    "false, a refused write that lands later, m b 1 2; w a 3 4; r b 5 6",
    "false, a refused write that shows late, w a 1 2; m b 3 4; r a 5 6; r b 7 8"
  })
  void judges(boolean isLinearizable, String name, String history) {
    Register register = new Register();
    for (String operation : history.split("; ", -1)) {
      String[] words = operation.split(" ", -1);
      long returned = words[3].equals("0") ? Register.NEVER : Long.parseLong(words[3]);
      register.add(
          new Register.Operation(
              KINDS.get(words[0]), words[1], Long.parseLong(words[2]), returned, name));
    }
    assertThat(register.anomaly().isEmpty()).as(name).isEqualTo(isLinearizable);
  }
}
