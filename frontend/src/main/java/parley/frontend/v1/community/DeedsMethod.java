package parley.frontend.v1.community;

import java.util.List;
import parley.frontend.call.Audience;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.PostingKind;
import parley.proto.v1.Deed;
import parley.proto.v1.ListDeedsRequest;
import parley.proto.v1.ListDeedsResponse;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers ListDeeds: the entries of the log that administrators and operators have sent, in plain
 * words.
 */
public record DeedsMethod(Pages pages) {
  public static final List<Rpc<DeedsMethod>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getListDeedsMethod(), "GET /v1/community/deeds", DeedsMethod::list)
              .allow(Audience.ADMINISTRATORS));

  private ListDeedsResponse list(Call call, ListDeedsRequest request) {
    int size = PageSize.of(request.getPageSize());
    Stretch stretch = pages.range(call, ResumeToken.DEEDS, request.getPageToken());
    long list = PostingKind.DEEDS.key(PostingKind.EVERYBODY);
    Slice<Posting> page = call.ask(new PostingPage(List.of(list), size).read(stretch));
    ListDeedsResponse.Builder response = ListDeedsResponse.newBuilder();
    int bytes = 0;
    for (Posting posting : page.entries()) {
      Deed deed = encode(call, posting);
      response.addDeeds(deed);
      bytes += deed.getSerializedSize();
      if (bytes > PageSize.BYTES_MAX) {
        return response.setNextPageToken(stretch.token(posting.index())).build();
      }
    }
    return response.setNextPageToken(stretch.token(page.next())).build();
  }

  private static Deed encode(Call call, Posting posting) {

    Deed.Builder deed =
        AuditTexts.describe(call, posting.command(), posting.expected())
            .setIndex(posting.index())
            .setBy(posting.deed().by())
            .setRule(posting.deed().rule());
    if (!posting.group().name().isEmpty()) {
      deed.setGroup(posting.group().name())
          .setText("%s (group %s)".formatted(deed.getText(), posting.group().name()));
    }
    PostMapping.timeIfAny(posting.deed().timeMs()).ifPresent(deed::setTime);
    return deed.build();
  }
}
