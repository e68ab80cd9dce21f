package parley.frontend.delivery;

/** Learns whose notifications may have changed, after the change is applied. Called on the loop. */
public interface NoticeListener {

  /** This user has new notifications, has lost some, or has read some. */
  void onNoticed(String user);

  /**
   * A post was removed or a report was closed, and with it the notifications about it.
   *
   * @param post the index of the post or report; 0 if the author was removed with everything
   */
  void onRemoved(String author, long post);
}
