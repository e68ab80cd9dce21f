package parley.timelineservice.query;

import java.util.List;
import java.util.Optional;
import parley.log.RecordKind;
import parley.log.SheetCommands.Answer.Claim;
import parley.log.StoredValues;
import parley.proto.records.StoredName;
import parley.proto.store.Sheet;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetClaim;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.sheets.Sheets;

/**
 * Tells who holds a place on one sheet, and who waits. For one thread and one request.
 *
 * @param closing present once the queues may have left the memory
 */
record SheetClaims(
    Community community, long post, Sheet sheet, Optional<SheetAction.Closing> closing) {
  /** Returns the choices of an answer, with the names of its people. */
  List<SheetClaim> of(Sheets.Held held) {
    return held.claims().stream().map(claim -> describe(held.answer().name(), claim)).toList();
  }

  /** Returns the options in which any of these has a place. */
  static List<Integer> heldOptions(List<SheetClaim> claims) {
    return claims.stream()
        .filter(claim -> !claim.getWaits())
        .map(SheetClaim::getOption)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns how many of an option's claims have no place. */
  int waiting(int option, int claims) {
    return sheet.getWaitingList() ? Math.max(0, claims - places(option)) : 0;
  }

  /** An answer may be newer than the post, and have an option that was just added. */
  private int places(int option) {
    return option >= sheet.getPlacesCount() || sheet.getPlaces(option) == 0
        ? Integer.MAX_VALUE
        : sheet.getPlaces(option);
  }

  private SheetClaim describe(String user, Claim claim) {
    int option = claim.option();
    var described =
        SheetClaim.newBuilder()
            .setOption(option)
            .setPerson(claim.person())
            .setTicket(claim.ticket())
            .setWaited(claim.waited())
            .setName(name(community, user, claim.person()));
    if (claim.waited() && closing.isPresent()) {
      List<Long> first = closing.get().getFirstWaitingList();
      described.setWaits(
          option < first.size() && first.get(option) != 0 && claim.ticket() >= first.get(option));
    } else if (claim.waited()) {
      int position = waiting(option, community.sheets().rank(post, option, claim.ticket()) + 1);
      described.setWaits(position > 0).setPosition(position);
    }
    return described.build();
  }

  /** Returns the name of one of a user's people; empty for herself, and if it is removed. */
  static String name(Community community, String user, long person) {
    return person == 0
        ? ""
        : community
            .records()
            .find(user, RecordKind.ANSWER_NAME, person)
            .map(it -> StoredValues.decode(StoredName.parser(), it.put().value()).getName())
            .orElse("");
  }
}
