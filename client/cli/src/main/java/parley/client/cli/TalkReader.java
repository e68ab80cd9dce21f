package parley.client.cli;

import com.google.common.collect.Lists;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.TalkPrinter;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Subscription;
import parley.client.v1.Talks;
import parley.client.v1.Talks.Message;
import parley.client.v1.Talks.Talk;
import parley.client.v1.Talks.TalkPage;

/** Shows all talks of a user, or the messages of one. It can go on with new messages. */
final class TalkReader {

  private final ParleyClient client;
  private final String user;
  private final Talks talks;
  private final TalkPrinter printer;
  private final PrintWriter out;
  private final Consumer<String> notices;

  /** Completes when the reader of the output has ended. */
  private final CompletableFuture<Void> nobodyReads = new CompletableFuture<>();

  TalkReader(
      ParleyClient client,
      String user,
      TalkPrinter printer,
      PrintWriter out,
      Consumer<String> notices) {
    this.client = client;
    this.user = user;
    this.talks = client.talks(user);
    this.printer = printer;
    this.out = out;
    this.notices = notices;
  }

  /**
   * Prints the newest talks or messages, the newest last.
   *
   * @param talk empty for the list of all talks
   * @param live goes on until Ctrl-C
   */
  void show(Optional<Long> talk, int count, boolean live)
      throws InterruptedException, ParleyException {
    // The cursor comes before the list, so that no message falls between the two.
    Optional<String> cursor =
        live
            ? Optional.of(
                ParleyClient.await(client.homeTimeline(user, PageRequest.first(1))).cursor())
            : Optional.empty();
    Consumer<Message> news = talk.isPresent() ? showMessages(talk.get(), count) : showTalks(count);
    if (!live) {
      return;
    }
    try (Subscription subscription = talks.watch(cursor, news)) {
      ParleyClient.await(CompletableFuture.anyOf(subscription.ended(), nobodyReads));
    } catch (InterruptedException ctrlC) {
      // People end the command with Ctrl-C.
    }
  }

  /** Returns the printer for later messages. */
  private Consumer<Message> showTalks(int count) throws InterruptedException, ParleyException {
    // At least one, also if none is to be shown: the call fails if the user may not read.
    List<Talk> newestFirst = Pages.first(Math.max(1, count), talks::list);
    if (newestFirst.isEmpty()) {
      notices.accept(
          "%1$s has no messages yet; to write one: parley message %1$s --to NAME TEXT"
              .formatted(user));
    }
    oldestFirst(newestFirst, count).forEach(talk -> print(printer.talk(talk)));
    return message -> print(printer.amongAllTalks(message));
  }

  /** Returns the printer for later messages. It skips those that were listed. */
  private Consumer<Message> showMessages(long talk, int count)
      throws InterruptedException, ParleyException {
    List<Message> newestFirst = new ArrayList<>();
    Set<String> deletedPeople = new TreeSet<>();
    String token = "";
    TalkPage page;
    do {
      int size = Math.max(1, Math.min(count - newestFirst.size(), Pages.SIZE));
      page = ParleyClient.await(talks.messages(talk, PageRequest.first(size).from(token)));
      newestFirst.addAll(page.messages());
      deletedPeople.addAll(page.deletedPeople());
      token = page.next().orElse("");
    } while (newestFirst.size() < count && !token.isEmpty());

    deletedPeople.forEach(name -> notices.accept(name + "'s account was deleted"));
    oldestFirst(newestFirst, count).forEach(message -> print(printer.inItsTalk(message)));
    long id = page.talk().id();
    long listed = newestFirst.isEmpty() ? 0 : newestFirst.get(0).index();
    if (count > 0 && listed > page.talk().readIndex() && !nobodyReads.isDone()) {
      ParleyClient.await(talks.markRead(id, listed));
    }
    return message -> {
      boolean isNew = message.index() > listed || message.kind() == Message.Kind.DELETED;
      if (message.talk() == id && isNew) {
        print(printer.inItsTalk(message));
      }
    };
  }

  private static <T> List<T> oldestFirst(List<T> newestFirst, int count) {
    return Lists.reverse(newestFirst.subList(0, Math.min(count, newestFirst.size())));
  }

  private void print(String line) {
    out.println(line);
    if (out.checkError()) {
      nobodyReads.complete(null);
    }
  }
}
