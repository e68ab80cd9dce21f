package parley.frontend.replicas;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import parley.frontend.loop.FrontendLoop;
import parley.proto.store.HistoriesReply;
import parley.proto.store.HistoriesRequest;
import parley.proto.store.HistoryReply;
import parley.proto.store.HistoryRequest;

/**
 * Sends the small pages that one turn of the loop asks for in one call. One read confirmation
 * releases many pages at once, and a call costs as much as a page. A batch is tried once: each page
 * that it leaves unanswered is asked alone, with the usual retries and errors. Owned by the loop.
 *
 * <p>While a batch is at the replica, the next read confirmation waits, for at most 10 ms. A busy
 * frontend thus forms larger batches, and costs the voters less. A single page never causes a wait.
 */
final class PageBatches {
  private static final int PAGES_MAX = 8;
  private static final int SMALL_POSTS = 64;
  private static final int PAUSE_MS_MAX = 10;

  /**
   * @param askAlone sends the same request by itself
   */
  record Page(
      HistoryRequest request,
      BooleanSupplier isWanted,
      Consumer<HistoryReply> onReply,
      Runnable askAlone) {}

  private final FrontendLoop loop;
  private final ReplicaReader replicas;
  private final ReadIndex confirmations;
  private Runnable resumeConfirmations;
  private final Runnable flush = this::flush;
  private List<Page> waiting = new ArrayList<>();

  PageBatches(FrontendLoop loop, ReplicaReader replicas, ReadIndex confirmations) {
    this.confirmations = confirmations;
    this.loop = loop;
    this.replicas = replicas;
  }

  void add(Page page) {
    if (page.request.getLimit() > SMALL_POSTS || !page.request.getWords().isEmpty()) {
      page.askAlone.run();
    } else {
      waiting.add(page);
      if (waiting.size() == 2) {
        resumeConfirmations = confirmations.pause();
        loop.after(PAUSE_MS_MAX, resumeConfirmations);
      }
      loop.atEndOfTurn(flush);
    }
  }

  private void flush() {
    List<Page> all = waiting;
    waiting = new ArrayList<>();
    Lists.partition(all, PAGES_MAX).forEach(this::send);
  }

  private void send(List<Page> pages) {
    if (pages.size() == 1) {
      pages.get(0).askAlone.run();
      return;
    }
    HistoriesRequest.Builder batch = HistoriesRequest.newBuilder();
    Runnable resume = resumeConfirmations;
    int posts = 0;
    for (Page page : pages) {
      batch.addRequests(page.request);
      posts += page.request.getLimit();
    }
    replicas.<HistoriesRequest, HistoriesReply>askOnce(
        new ReplicaCallback<>(
            () -> pages.stream().anyMatch(page -> page.isWanted.getAsBoolean()),
            reply -> {
              resume.run();
              distribute(pages, reply.getRepliesList());
            }),
        posts,
        (replica, call) -> replica.histories(batch.build(), call),
        () -> distribute(pages, List.of()));
  }

  private static void distribute(List<Page> pages, List<HistoryReply> replies) {
    for (int i = 0; i < pages.size(); i++) {
      Page page = pages.get(i);
      if (i >= replies.size()) {
        page.askAlone.run();
      } else if (page.isWanted.getAsBoolean()) {
        page.onReply.accept(replies.get(i));
      }
    }
  }
}
