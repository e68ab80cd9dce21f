package parley.frontend.replicas;

import java.util.List;

/**
 * A page of users.
 *
 * @param profiles one for each name, if they were requested
 * @param next where the next page continues
 * @param more whether there is a next page now
 */
public record UserPage(List<String> names, List<PublicProfile> profiles, long next, boolean more) {
  /** The last page of a list without users. */
  public static final UserPage NONE = new UserPage(List.of(), List.of(), 0, false);
}
