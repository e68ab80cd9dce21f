package parley.log;

import com.google.protobuf.ByteString;
import java.util.List;

/** The commands that make and end invitations. See {@link Command}. */
public interface InvitationCommands {
  /**
   * Adds an invitation: links that are made together.
   *
   * @param digests one SHA-256 for each link. Only the invited person has the link itself
   * @param forUser the user who gets a new password by the only link; empty for new members
   * @param people how many people each link lets in; 0 for any number
   * @param untilMs when the links end, by the cluster's clock since 1970; 0 for never
   * @param cluster the identity of the cluster, which is part of each digest
   * @param groups the exact names of the groups that the links also admit to
   * @param labels none, or one for each link. Erasing them keeps their number
   */
  record AddLinks(
      List<ByteString> digests,
      String forUser,
      int people,
      long untilMs,
      long cluster,
      List<String> groups,
      List<String> labels)
      implements Command {
    /** The most links of one command. */
    public static final int LINKS_MAX = MarkedField.named("AddLinks", "digests").maxCount();

    /** The most groups of one command. */
    public static final int GROUPS_MAX = MarkedField.named("AddLinks", "groups").maxCount();

    /** The most characters of a label. */
    public static final int LABEL_CHARS_MAX = MarkedField.named("AddLinks", "labels").maxLength();

    public AddLinks {
      digests = List.copyOf(digests);
      groups = List.copyOf(groups);
      labels = List.copyOf(labels);
    }

    /** Adds an invitation without labels. */
    public AddLinks(
        List<ByteString> digests,
        String forUser,
        int people,
        long untilMs,
        long cluster,
        List<String> groups) {
      this(digests, forUser, people, untilMs, cluster, groups, List.of());
    }

    /** Adds an invitation without groups. */
    public AddLinks(
        List<ByteString> digests, String forUser, int people, long untilMs, long cluster) {
      this(digests, forUser, people, untilMs, cluster, List.of());
    }

    /** Returns the label of a link by its number, from 1; empty if it has none, or it is erased. */
    public String label(int number) {
      return labels.isEmpty() ? "" : labels.get(number - 1).replace("\0", "");
    }

    /** Returns the digests as the state keeps them. */
    public List<LinkDigest> links() {
      return digests.stream().map(LinkDigest::new).toList();
    }
  }

  /**
   * Removes the {@link AddLinks} at this index, or withdraws one of its links.
   *
   * @param link the number of that link, from 1; 0 for the whole invitation
   * @param evenIfFinished whether to remove an invitation whose links are all used up or withdrawn
   */
  record RemoveLinks(long index, int link, boolean evenIfFinished) implements Command {
    /** Withdraws all links. */
    public RemoveLinks(long index) {
      this(index, 0, false);
    }
  }
}
