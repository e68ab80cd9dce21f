package parley.frontend.replicas;

import java.util.List;
import java.util.OptionalInt;
import parley.log.Command;
import parley.log.Standing;

/**
 * The part of a user's data that everybody may see.
 *
 * @param id counts users in order of creation, from 0
 * @param own the fields that the user writes
 * @param ownIndex see {@link Command.SetProfile#replaces}
 * @param hasSecondFactor false unless the reader is an administrator
 * @param createdMs cluster time
 * @param posts the number of posts, without removed ones; empty if the replica is too old to tell
 * @param followedByViewer whether the viewer of the request follows this user
 * @param followsViewer whether this user follows the viewer
 * @param mutedByViewer whether the viewer has muted this user
 * @param mutedUntilMs the cluster's time at which the mute ends; 0 for never
 * @param blockedByViewer whether the viewer blocks this user
 * @param groups empty except from {@link ReaderQuestions#usersByGroups}
 * @param standing as far as the reader may know it: for most readers, a suspended user is a member
 * @param joinReason why a waiting user wants to join; empty unless the reader is an administrator
 * @param lastPostMs the time of the newest post; 0 unless the profile comes with a page of posts
 */
public record PublicProfile(
    long id,
    String name,
    Command.Profile own,
    long ownIndex,
    boolean isProtected,
    boolean singleSignOn,
    boolean hasSecondFactor,
    boolean staff,
    long createdMs,
    int followers,
    int followees,
    OptionalInt posts,
    boolean followedByViewer,
    boolean followsViewer,
    Lock lock,
    boolean mutedByViewer,
    long mutedUntilMs,
    boolean blockedByViewer,
    List<String> groups,
    boolean membershipEnded,
    Standing standing,
    String joinReason,
    long lastPostMs) {
  /** Whether new followers need approval, and the pending requests that the reader may know. */
  public record Lock(
      boolean locked, boolean requestedByViewer, boolean requestsViewer, int requests) {}
}
