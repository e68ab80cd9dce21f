package parley.timelineservice.state.reads;

import java.util.List;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.Picture;
import parley.log.PostingKind;

/**
 * Tells whether a host should have the file of a picture, by what the timeline says.
 *
 * @param isShown whether a post or a profile shows the picture
 * @param isRemoved whether every host must delete the file at once
 * @param addedMs when a picture that is not shown was last added, in cluster time since 1970; 0 if
 *     it never was
 */
public record PictureUse(boolean isShown, boolean isRemoved, long addedMs) {

  private static final int READ_AT_ONCE = 100;

  /**
   * Reads the use of a picture. May block on the disk.
   *
   * @throws TimelineReads.Incomplete if this replica cannot find it out now
   */
  public static PictureUse of(TimelineReads reads, String name) {
    long[] key = {PostingKind.picture(name)};
    long appliedIndex = reads.appliedIndex();
    long upTo = appliedIndex;
    long addedMs = 0;
    boolean isThere = false;
    boolean isRemoved = false;
    List<Long> page;
    do {
      page = reads.lists(new TimelineReads.Lists(key, 0, upTo, READ_AT_ONCE, false)).get(0);
      for (TimelineReads.IndexedEntry found : reads.commands(new TreeSet<>(page))) {
        Command command = found.entry().command();
        if (Picture.shownBy(command).stream().anyMatch(shown -> shown.names().contains(name))) {
          return new PictureUse(true, false, 0);
        }
        if (command instanceof Command.AddPicture add && add.picture().names().contains(name)) {
          isThere = true;
          addedMs = Math.max(addedMs, add.timeMs());
          isRemoved |= add.removed();
        }
      }
      upTo = page.isEmpty() ? 0 : page.get(page.size() - 1) - 1;
    } while (page.size() == READ_AT_ONCE);
    // The list also counts uploads that cannot be read: removed ones, and those of removed users.
    boolean wasAdded = reads.lengths(key, appliedIndex)[0] > 0;
    return new PictureUse(false, isRemoved || wasAdded && !isThere, addedMs);
  }
}
