package parley.frontend.call;

import parley.log.GroupRef;

/**
 * Says in which group commands act, and with which authority.
 *
 * @param isDeed whether the caller acts for others: as an administrator, an operator, a manager or
 *     staff. It makes a post an announcement. Outside groups, only invitations also need it
 */
public record Destination(GroupRef group, boolean isDeed) {
  /** For commands outside groups. */
  public static final Destination COMMUNITY = of(GroupRef.NONE);

  /** For a user's own commands in a group, or outside groups. */
  public static Destination of(GroupRef group) {
    return new Destination(group, false);
  }
}
