package parley.frontend.delivery;

/**
 * Holds back an edited post that is not public until this frontend has applied the edit. A replica
 * sends each post with its newest text, which may be newer than the memberships here. Example
 * ({@code LiveGroupsTest}):
 *
 * <ol>
 *   <li>Ann posts at index 500, removes Bob at 510, and edits the post at 520.
 *   <li>A frontend that lags receives entry 500 with the text of 520, while Bob still counts as a
 *       member.
 *   <li>His subscription waits until the frontend is up to date, and then skips the post.
 * </ol>
 *
 * <p>One for each subscription. Owned by the loop.
 */
final class EditBarrier {
  private final Subscriber subscriber;
  private long heldIndex;
  private boolean isWaiting;

  /**
   * The version from before the wait. Otherwise an author who keeps editing could stall the
   * subscription.
   */
  private TimelineEvent.Posted held;

  EditBarrier(Subscriber subscriber) {
    this.subscriber = subscriber;
  }

  /**
   * Returns whether {@link #take} may be called for a group's post. If not, {@code onPassed} runs
   * after the wait.
   */
  boolean isPassed(long index, TimelineEvent.Posted post, Runnable onPassed) {
    if (!post.edited()) {
      return true;
    }
    if (heldIndex != index && !isWaiting) {
      heldIndex = index;
      held = post;
      isWaiting = true;
      subscriber.whenCurrent(() -> {
        isWaiting = false;
        onPassed.run();
      });
    }
    return !isWaiting;
  }

  /** Returns the version of a post that may be delivered. */
  TimelineEvent.Posted take(long index, TimelineEvent.Posted post) {
    TimelineEvent.Posted version = heldIndex == index ? held : post;
    heldIndex = 0;
    held = null;
    return version;
  }
}
