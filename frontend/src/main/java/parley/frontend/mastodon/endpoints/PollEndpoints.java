package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import java.util.List;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.GetPollRequest;
import parley.proto.v1.NewPoll;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.VoteRequest;

/** Reads polls and votes in them. A poll has the id of its post. */
final class PollEndpoints {
  private static final String OPTIONS = "poll[options]";
  private static final String MULTIPLE = "poll[multiple]";
  private static final String HIDE_TOTALS = "poll[hide_totals]";

  private PollEndpoints() {}

  static Response one(AppRequest request) {
    GetPollRequest wanted =
        GetPollRequest.newBuilder().setIndex(request.id()).setViewer(request.viewer()).build();
    return Response.json(
        Entities.poll(request.id(), request.call(ParleyGrpc.getGetPollMethod(), wanted)));
  }

  static Response vote(AppRequest request) {
    VoteRequest.Builder vote =
        VoteRequest.newBuilder().setUser(request.self()).setIndex(request.id());
    for (String choice : request.all("choices")) {
      Integer position = Ints.tryParse(choice.strip());
      if (position == null) {
        throw AppErrors.impossible("a choice must be the number of an option, not " + choice);
      }
      vote.addChoices(position);
    }
    return Response.json(
        Entities.poll(request.id(), request.call(ParleyGrpc.getVoteMethod(), vote.build())));
  }

  /** Returns whether a draft has a poll. Settings without any option are not a poll. */
  static boolean isDrafted(AppRequest request) {
    return request.has(OPTIONS);
  }

  /** Reads the poll of a new post. */
  static NewPoll draft(AppRequest request) {
    return NewPoll.newBuilder()
        .addAllOptions(request.all(OPTIONS))
        .setMultiple(request.flag(MULTIPLE))
        .setHideTotals(request.flag(HIDE_TOTALS))
        .setDurationSeconds(Ints.saturatedCast(request.number("poll[expires_in]", 0)))
        .build();
  }

  /**
   * Refuses an edit that adds or changes a poll. Apps resend the poll with every edit. Mastodon's
   * Poll has neither the duration nor {@code hide_totals}, so they guess the first and may send
   * false for the second.
   */
  static void checkUnchanged(AppRequest request, Post old) {
    if (!isDrafted(request)) {
      return;
    }
    Poll poll = old.getPoll();
    List<String> options = Lists.transform(poll.getOptionsList(), Poll.Option::getText);
    if (!old.hasPoll()
        || !options.equals(Lists.transform(request.all(OPTIONS), String::strip))
        || request.flag(MULTIPLE, poll.getMultiple()) != poll.getMultiple()
        || request.flag(HIDE_TOTALS) && !poll.getHideTotals()) {
      throw AppErrors.impossible(
          Text.of("An edit can't add or change a poll. Delete the post, and post it again."));
    }
  }
}
