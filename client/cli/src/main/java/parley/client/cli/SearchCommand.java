package parley.client.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.IndexOption;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.v1.Conversations;
import parley.client.v1.Page;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.PostDetails;
import parley.log.SearchQuery;
import parley.log.TextFolding;
import parley.log.TextLinks;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds posts by words in their texts. */
@Command(
    name = "search",
    description = {
      "Shows the newest posts that contain all of the words. The newest post is last.",
      "Ignores case and accents. Put a phrase in double quotes, inside the shell's quotes.",
      "Operators: from:USER, has:media, is:reply, and before:, after: or during:YYYY-MM-DD (UTC).",
      "With a hashtag, such as '#tea', searches all posts that have it.",
      "Put -- before words that begin with two dashes."
    },
    footer = {
      "",
      "Examples:",
      "  parley search --by alice white rabbit",
      "  parley search '\"white rabbit\"' after:2026-03-31",
      "  parley search '#tea' green"
    },
    mixinStandardHelpOptions = true)
final class SearchCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(arity = "1..*", paramLabel = "WORD", description = "A word, or a part of one.")
  private List<String> words;

  @Option(names = "--by", paramLabel = "USER", description = "Only posts by this user.")
  private String author = "";

  @Option(
      names = {"-n", "--newest"},
      defaultValue = "20",
      paramLabel = "N",
      description = "Show at most this many posts (${DEFAULT-VALUE}).")
  private int newest;

  @Mixin private IndexOption indexes;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    Function<PostDetails, String> format = json ? Json::ofPost : indexes.printer()::format;
    try (ParleyClient client = callers.reader()) {
      List<PostDetails> found = find(client.conversations(""));
      if (found.isEmpty()) {
        ErrorOutput.of(spec).notice("no posts found");
      }
      Collections.reverse(found);
      found.forEach(post -> spec.commandLine().getOut().println(format.apply(post)));
      return ExitCode.OK;
    }
  }

  private List<PostDetails> find(Conversations conversations)
      throws InterruptedException, ParleyException {
    String query = String.join(" ", words);
    List<String> others = new ArrayList<>(List.of(query.split(" ")));
    // A hashtag inside a phrase is no term of its own.
    List<String> terms = SearchQuery.parse(query, true).terms();
    Optional<String> tag =
        others.stream()
            .filter(word -> isTag(word) && terms.contains(TextFolding.fold(word)))
            .findFirst();
    if (tag.isPresent() && author.isEmpty()) {
      others.remove(tag.get());
      String text = String.join(" ", others);
      return collect(
          newest,
          ErrorOutput.of(spec),
          page -> conversations.searchWithOperators(text, "", tag.get(), page));
    }
    return collect(
        newest,
        ErrorOutput.of(spec),
        page -> conversations.searchWithOperators(query, author, "", page));
  }

  /** Reads pages until there are enough results, and reports once that a page has ended early. */
  static <T> List<T> collect(
      int count, ErrorOutput err, Function<PageRequest, CompletableFuture<Page<T>>> search)
      throws InterruptedException, ParleyException {
    AtomicBoolean hasReported = new AtomicBoolean();
    return Pages.first(
        count,
        request ->
            search
                .apply(request)
                .thenApply(page -> {
                  if (page.items().size() < request.size()
                      && page.next().isPresent()
                      && !hasReported.getAndSet(true)) {
                    err.notice(
                        "still searching older posts, which is slow while the search"
                            + " index is behind; press Ctrl-C to stop");
                  }
                  return page;
                }));
  }

  private static boolean isTag(String word) {
    return (word.startsWith("#") || word.startsWith("\uFF03")) && TextLinks.asTag(word).isPresent();
  }
}
