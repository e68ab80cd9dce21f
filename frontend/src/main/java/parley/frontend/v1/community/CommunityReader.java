package parley.frontend.v1.community;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.common.InvitationCode;
import parley.frontend.call.InvalidInput;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.log.Command;
import parley.log.Deed;
import parley.proto.store.CommunityReply;
import parley.proto.v1.Invitation;

/** Reads the community from a replica, and finds the links that people send. */
public final class CommunityReader {
  /** Far above any code. A link that was copied badly is refused as one that does not work. */
  private static final int CODE_CHARS_MAX = 200;

  private CommunityReader() {}

  /**
   * Refuses a request's field {@code invitation} that is too long. The error does not repeat it.
   */
  public static void checkCode(String code) {
    if (code.length() > CODE_CHARS_MAX && InvitationCode.find(code).isEmpty()) {
      throw new InvalidInput(
          "invitation",
          "the invitation is too long: send only the part of the link behind /invite/");
    }
  }

  /**
   * Returns what the log has of a link: a hash of its code and the cluster's identity. So all links
   * end with a restore, and a withdrawn one never works again.
   *
   * @return empty for an empty code
   */
  public static ByteString digest(Call call, String code) {
    return digest(call.cluster(), code);
  }

  /** Does the same for the cluster with this identity. */
  public static ByteString digest(long cluster, String code) {
    if (code.isEmpty()) {
      return ByteString.EMPTY;
    }
    return ByteString.copyFrom(
        Hashing.sha256()
            .newHasher()
            .putLong(cluster)
            .putString(InvitationCode.find(code).orElse(code), StandardCharsets.UTF_8)
            .hash()
            .asBytes());
  }

  /** Reads as much as the reader may know, and the link with this code, if any. */
  static CommunityView read(Call call, Reader reader, String code) {
    return call.ask(reader, Queries.community(digest(call, code)));
  }

  /** Reads {@link Queries#workingInvitations} as a host. The caller must not see the answer. */
  public static CommunityView withInvitationsAsHost(Call call, String name) {
    return call.ask(Reader.HOST, Queries.workingInvitations(name));
  }

  /** Fails unless the caller is an administrator, an operator or staff. */
  static void requireInviter(Call call) {
    if (!call.caller().administers()) {
      call.sync();
      if (!call.community().reply().getCallerIsStaff() && !call.caller().administers()) {
        throw CallError.notAdministrator(call.caller());
      }
    }
  }

  /**
   * Reads the community with all administrators, for a command. The caller must not see the answer.
   */
  public static CommunityView readAsHost(Call call, String code) {
    return read(call, Reader.HOST, code);
  }

  /**
   * Adds the display names of the inviter and the groups. It reads as the host, because a working
   * link entitles a stranger to these names, even in a closed community.
   */
  static Invitation withDisplayNames(Call call, Invitation ofWorkingLink) {
    Invitation.Builder named = ofWorkingLink.toBuilder();
    if (!Deed.isHost(named.getBy())) {
      call.profile(Reader.HOST, named.getBy(), "")
          .ifPresent(inviter -> named.setByDisplayName(inviter.getDisplayName()));
    }
    List<String> groups = ofWorkingLink.getGroupsList();
    if (!groups.isEmpty()) {
      Map<String, String> displayNames = new HashMap<>();
      call.ask(Reader.HOST, Queries.groups(groups, List.of()))
          .forEach(group -> displayNames.put(group.ref().name(), group.reply().getDisplayName()));
      groups.forEach(name -> named.addGroupDisplayNames(displayNames.getOrDefault(name, "")));
    }
    return named.build();
  }

  /**
   * Returns whether the link of the question works, and has this purpose.
   *
   * @param user the user who wants a new password; empty for a new member
   */
  public static boolean isLinkFor(String user, CommunityView view) {
    return view.ofLink().filter(link -> link.getFor().equals(user)).isPresent();
  }

  /**
   * Returns the administrators whom a command notifies.
   *
   * @param concerned a user who must not learn of the command; empty for none
   */
  public static List<String> toTell(CommunityView view, String concerned) {
    return view.reply().getAdministratorsList().stream()
        .filter(name -> !name.equals(concerned))
        .limit(Command.Report.TOLD_MAX)
        .toList();
  }

  /**
   * Returns the managers of the groups that a link names, and then as many others as a command can
   * notify. The groups take turns, so each has at least one.
   */
  public static List<String> withManagers(Call call, String code, List<String> others) {
    if (code.isEmpty()) {
      return others;
    }
    List<String> names =
        readAsHost(call, code)
            .ofLink()
            .<List<String>>map(CommunityReply.Invitation::getGroupsList)
            .orElse(List.of());
    List<GroupView> groups = call.ask(Reader.HOST, Queries.groups(names, List.of()));
    Stream<String> managers =
        IntStream.range(0, Command.Report.TOLD_MAX)
            .boxed()
            .flatMap(turn ->
                groups.stream()
                    .flatMap(
                        group -> group.reply().getManagersList().stream().skip(turn).limit(1)));
    return Stream.concat(managers, others.stream())
        .distinct()
        .limit(Command.Report.TOLD_MAX)
        .toList();
  }
}
