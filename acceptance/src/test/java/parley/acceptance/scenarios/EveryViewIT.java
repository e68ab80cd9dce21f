package parley.acceptance.scenarios;

import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Plays mutes and blocks in the main views, and the other changes in every view. */
@Tag("system")
class EveryViewIT extends EveryView {
  @Override
  boolean playsMutesAndBlocks(String rowName) {
    return Set.of("Home", "profile", "thread", "a mention").contains(rowName);
  }
}
