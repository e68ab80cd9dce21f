package parley.frontend.v1.community;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Sets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import parley.frontend.i18n.Language;
import parley.frontend.mail.smtp.MailAddress;
import parley.log.Command;
import parley.proto.store.Profile;
import parley.proto.v1.Invitee;
import parley.proto.v1.InviteeResult;
import parley.proto.v1.InviteeResult.Status;

/** Validates the rows of an import, and merges those with the same address. */
final class InviteeList {
  private static final int FORMER_MEMBERS_MAX = 20;

  private final Map<String, String> exactGroups = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final Function<String, List<Profile>> owners;
  private final Map<String, Set<String>> invitedGroups;
  private final Map<String, Recipient> recipients = new LinkedHashMap<>();

  /** One mail. The first row sets the language, and further rows add names and groups. */
  record Recipient(String address, Language language, Set<String> names, Set<String> groups) {
    /** Omits addresses, because managers read labels. */
    String label() {
      String all =
          names.stream()
              .filter(name -> !name.isBlank() && !name.contains("@"))
              .collect(Collectors.joining(", "));
      int end = Math.min(all.length(), Command.AddLinks.LABEL_CHARS_MAX);
      boolean splitsPair = end < all.length() && Character.isLowSurrogate(all.charAt(end));
      return CharMatcher.javaIsoControl()
          .replaceFrom(all.substring(0, splitsPair ? end - 1 : end), ' ');
    }
  }

  /**
   * Creates an empty list.
   *
   * @param groups the exact names of existing groups
   * @param owners finds the accounts that have an address
   * @param invitedGroups the groups of the links that work, by {@link MailAddress#key}
   */
  InviteeList(
      List<String> groups,
      Function<String, List<Profile>> owners,
      Map<String, Set<String>> invitedGroups) {
    groups.forEach(name -> exactGroups.put(name, name));
    this.owners = owners;
    this.invitedGroups = invitedGroups;
  }

  InviteeResult add(Invitee row) {
    InviteeResult.Builder result = InviteeResult.newBuilder();
    Optional<String> unknown =
        row.getGroupsList().stream().filter(name -> !exactGroups.containsKey(name)).findFirst();
    Optional<Language> language =
        Language.find(row.getLanguage().isEmpty() ? "en" : row.getLanguage());
    if (!MailAddress.isValid(row.getAddress())) {
      result.setStatus(Status.INVALID_ADDRESS);
    } else if (unknown.isPresent()) {
      result.setStatus(Status.UNKNOWN_GROUP).setGroup(unknown.get());
    } else {
      result.setStatus(language.map(known -> merge(row, known)).orElse(Status.UNKNOWN_LANGUAGE));
    }
    if (result.getStatus() == Status.FORMER_MEMBER) {
      owners.apply(row.getAddress()).stream()
          .limit(FORMER_MEMBERS_MAX)
          .forEach(owner -> result.addFormerMembers(owner.getName()));
    }
    return result.build();
  }

  private Status merge(Invitee row, Language language) {
    String key = MailAddress.key(row.getAddress());
    Set<String> groups =
        row.getGroupsList().stream().map(exactGroups::get).collect(Collectors.toSet());
    List<Profile> accounts = owners.apply(key);
    if (!accounts.stream().allMatch(Profile::getMembershipEnded)) {
      return Status.MEMBER;
    } else if (invitedGroups.containsKey(key) && invitedGroups.get(key).containsAll(groups)) {
      return Status.ALREADY_INVITED;
    } else if (!accounts.isEmpty() && !row.getEvenIfFormerMember()) {
      return Status.FORMER_MEMBER;
    }
    Recipient recipient =
        recipients.getOrDefault(
            key, new Recipient(row.getAddress(), language, new LinkedHashSet<>(), new TreeSet<>()));
    if (Sets.union(recipient.groups(), groups).size() > Command.AddLinks.GROUPS_MAX) {
      return Status.TOO_MANY_GROUPS;
    }
    recipient.names().add(row.getName());
    recipient.groups().addAll(groups);
    return recipients.put(key, recipient) == null ? Status.INVITED : Status.MERGED;
  }

  int mails() {
    return recipients.size();
  }

  Map<Set<String>, List<Recipient>> byGroups() {
    return recipients.values().stream()
        .collect(Collectors.groupingBy(Recipient::groups, LinkedHashMap::new, Collectors.toList()));
  }
}
