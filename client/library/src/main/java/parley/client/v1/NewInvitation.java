package parley.client.v1;

import parley.proto.v1.AddInvitationsRequest;

/** Describes the links that {@link Community#invite} makes. Immutable. */
public final class NewInvitation {

  private final AddInvitationsRequest request;

  private NewInvitation(AddInvitationsRequest.Builder request) {
    this.request = request.build();
  }

  /**
   * Returns links for new members. Each lets one person in, and ends after seven days.
   *
   * @param links 1 to 1,000
   */
  public static NewInvitation of(int links) {
    if (links < 1) {
      throw new IllegalArgumentException("links must be positive, but is " + links);
    }
    return new NewInvitation(AddInvitationsRequest.newBuilder().setLinks(links));
  }

  /**
   * Returns one link with which a member chooses a new password. It ends after one day. Only an
   * operator can make one for an administrator.
   */
  public static NewInvitation forPasswordOf(String user) {
    if (user.isEmpty()) {
      // The cluster would make a link for a new member instead.
      throw new IllegalArgumentException("the name of the user is empty");
    }
    return new NewInvitation(AddInvitationsRequest.newBuilder().setForUser(user));
  }

  /** Returns the same links, of which each lets so many people in; 0 for any number. */
  public NewInvitation withPeople(int people) {
    return new NewInvitation(request.toBuilder().setPeople(people));
  }

  /** Returns the same links, which end after so many days; 0 for never. */
  public NewInvitation withDays(int days) {
    return new NewInvitation(request.toBuilder().setDays(days));
  }

  /**
   * Returns the same links, which also make people members of this group. Call it once for each
   * group.
   */
  public NewInvitation withGroup(String group) {
    return new NewInvitation(request.toBuilder().addGroups(group));
  }

  AddInvitationsRequest request() {
    return request;
  }
}
