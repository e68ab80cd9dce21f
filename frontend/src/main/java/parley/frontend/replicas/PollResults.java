package parley.frontend.replicas;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;

/**
 * The votes in one poll.
 *
 * @param totals one for each option, even if the poll hides them
 * @param ownChoices the positions of the options that the reader chose; empty without a vote
 */
public record PollResults(List<Integer> totals, int voters, List<Integer> ownChoices) {
  static Map<Long, PollResults> byPost(Map<Long, parley.proto.store.PollResults> encoded) {
    return Maps.transformValues(
        encoded,
        one -> new PollResults(one.getTotalsList(), one.getVoters(), one.getOwnChoicesList()));
  }
}
