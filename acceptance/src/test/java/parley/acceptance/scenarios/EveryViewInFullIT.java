package parley.acceptance.scenarios;

import org.junit.jupiter.api.Tag;

/** Plays mutes and blocks in every view, and not only in the main ones. */
@Tag("operations")
class EveryViewInFullIT extends EveryView {
  @Override
  boolean playsMutesAndBlocks(String rowName) {
    return true;
  }
}
