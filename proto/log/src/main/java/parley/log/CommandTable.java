package parley.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Has one row for each of some kinds of commands, which several classes may contribute. It has no
 * default, so a missing row is an error. For an answer to every kind, switch over {@link
 * Command#commandCase}. Thread-safe once it is filled.
 *
 * @param <A> what a row gets beside its command
 */
public final class CommandTable<A, R> {
  private final Map<Class<?>, BiFunction<Command, A, R>> rows = new HashMap<>();

  /** Adds the row for a record of {@link Command}, or for all records of one of its interfaces. */
  public <C extends Command> CommandTable<A, R> on(Class<C> kind, BiFunction<C, A, R> row) {
    for (Class<?> type : kind.isSealed() ? List.of(kind.getPermittedSubclasses()) : List.of(kind)) {
      if (rows.put(type, (command, argument) -> row.apply(kind.cast(command), argument)) != null) {
        throw new IllegalArgumentException(type.getSimpleName() + " has a row already");
      }
    }
    return this;
  }

  public boolean has(Command command) {
    return rows.containsKey(command.getClass());
  }

  /** Runs the row of a command, or throws {@link IllegalArgumentException} if it has none. */
  public R apply(Command command, A argument) {
    BiFunction<Command, A, R> row = rows.get(command.getClass());
    if (row == null) {
      throw new IllegalArgumentException("this table needs a row for " + command.commandCase());
    }
    return row.apply(command, argument);
  }
}
