package parley.frontend.v1.writing;

import parley.log.More;
import parley.log.Poll;

/**
 * What a member does to a published post. Its kind decides which rights {@link PostPipeline#change}
 * demands.
 */
public sealed interface PostChange {
  /** Replaces what the post says. Its sender must be allowed to post there. */
  record Edit(String text, More more) implements PostChange {}

  /**
   * Notifies those who have not answered a sheet. It needs the rights of an edit.
   *
   * @param replaces the index of the last reminder's step; 0 for none
   */
  record Reminder(long replaces) implements PostChange {}

  /** Removes the answer at an index, and notifies its owner. It needs the rights of an edit. */
  record AnswerRemoval(String owner, long answer) implements PostChange {}

  /** Tells a member that an organizer answers for her. It needs the rights of an edit. */
  record AnswerGiven(String owner) implements PostChange {}

  /** Ends or cancels a sheet. This adds no words, so its organizers may always do it. */
  record End(Poll ended) implements PostChange {}
}
