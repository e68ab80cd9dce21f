package parley.frontend.v1.push;

import java.util.Set;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Query;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.proto.v1.Notification;

/**
 * Reads notifications as ListNotifications does with messages, but with cleared ones and without
 * counts.
 */
public interface NotificationPages {
  /**
   * Reads one page. Ends the call instead, unless it has a token of this user.
   *
   * @param kinds empty for all. Notifications of other kinds cost nothing
   */
  Query<Slice<Notification>> read(
      PendingCall call,
      String user,
      PrivateAccount account,
      Stretch stretch,
      Set<Notification.Kind> kinds);
}
