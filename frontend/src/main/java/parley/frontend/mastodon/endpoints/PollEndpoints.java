package parley.frontend.mastodon.endpoints;

import com.google.common.primitives.Ints;
import io.grpc.StatusRuntimeException;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetPollRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.VoteRequest;

/** Reads polls and votes in them. A poll has the id of its post. */
final class PollEndpoints {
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
    for (String choice : request.form().all("choices")) {
      Integer position = Ints.tryParse(choice.strip());
      if (position == null) {
        throw AppErrors.impossible("a choice must be the number of an option, not " + choice);
      }
      vote.addChoices(position);
    }
    try {
      return Response.json(
          Entities.poll(request.id(), request.call(ParleyGrpc.getVoteMethod(), vote.build())));
    } catch (StatusRuntimeException e) {
      // An app cannot name the answer that it replaces, so trying again would not help.
      if (AppErrors.reason(e) == ErrorReason.ANSWER_CONFLICT) {
        throw AppErrors.impossible(
            Text.of(
                "You have already answered. To change your answer, open the link in the post."));
      }
      throw e;
    }
  }
}
