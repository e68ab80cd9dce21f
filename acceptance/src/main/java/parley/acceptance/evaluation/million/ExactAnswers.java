package parley.acceptance.evaluation.million;

import com.google.gson.JsonElement;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import parley.acceptance.evaluation.million.generator.Population;
import parley.proto.v1.GetThreadRequest;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.ParleyGrpc;

/** Compares the answers that a limit could cut with what the generator has written. */
record ExactAnswers(Testbed testbed) {
  void check() throws InterruptedException {
    Population population = testbed.population();
    String post = "/api/v1/statuses/" + testbed.manifest().viralPost();
    check("likes of the viral post", post, field("favourites_count"), population.viralLikes());
    check("its reply count", post, field("replies_count"), population.viralReplies());
    String thread = "replies on all pages of its thread";
    testbed
        .figures()
        .attempt(
            thread,
            () -> testbed.figures().expect(thread, listedReplies(), population.viralReplies()));
    check(
        "followers of the star",
        Members.account(Population.STAR),
        field("followers_count"),
        population.starFollowers());
    check(
        "members of the group",
        "/v1/groups/" + Population.GROUP,
        field("memberCount"),
        population.groupMembers());
    check(
        "newest in the directory",
        "/api/v1/directory?order=new&limit=1",
        page -> page.getAsJsonArray().get(0).getAsJsonObject().get("username").getAsString(),
        Population.name(population.people() - 1));
    check(
        "mentions on a page, under the newer likes",
        "/api/v1/notifications?types%5B%5D=mention&limit=20",
        page -> page.getAsJsonArray().size(),
        20);
    check(
        "likes in her grouped notification",
        "/api/v2/notifications?types%5B%5D=favourite",
        page ->
            field("notifications_count")
                .apply(page.getAsJsonObject().getAsJsonArray("notification_groups").get(0)),
        population.viralLikes());
  }

  private void check(String name, String path, Function<JsonElement, Object> part, Object expected)
      throws InterruptedException {
    Figures figures = testbed.figures();
    figures.attempt(
        name,
        () ->
            figures.expect(
                name, part.apply(testbed.members().json(Population.STAR, path)), expected));
  }

  private static Function<JsonElement, Object> field(String name) {
    return json -> json.getAsJsonObject().get(name).getAsInt();
  }

  /** All pages share the deadline of one stub. */
  private int listedReplies() {
    ParleyGrpc.ParleyBlockingStub star = testbed.members().grpc(1, Population.STAR);
    GetThreadRequest.Builder request =
        GetThreadRequest.newBuilder().setIndex(testbed.manifest().viralPost());
    Set<Long> replies = new HashSet<>();
    do {
      GetThreadResponse page = star.getThread(request.build());
      page.getRepliesList().forEach(reply -> replies.add(reply.getIndex()));
      request.setPageToken(page.getNextPageToken());
    } while (!request.getPageToken().isEmpty());
    return replies.size();
  }
}
