package parley.frontend.v1.pages;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.IndexedPost;
import parley.frontend.replicas.Lookup;
import parley.log.Command;
import parley.proto.v1.Post;
import parley.proto.v1.Quote;

/**
 * Reads the posts that a page quotes. It asks a replica as the page's reader, and caches nothing,
 * so each quote is as current and as secret as the quoted post itself. Owned by the loop.
 */
record QuotedPosts(FrontendServices services, Details details) {
  /** This many posts of any length fit into one answer of a replica. */
  private static final int QUOTED_MAX = 100;

  private static final Quote UNAVAILABLE =
      Quote.newBuilder().setState(Quote.State.UNAVAILABLE).build();

  /** Continues with a function that adds the details to any of some quoted posts. */
  interface Details {
    void read(List<Post> quoted, Consumer<UnaryOperator<Post>> then);
  }

  /** Continues with a function that adds its {@link Quote} to any of these posts. */
  void read(PendingCall call, Viewer viewer, List<Post> page, Consumer<UnaryOperator<Post>> then) {
    List<Post> quoting = page.stream().filter(post -> post.getQuoteOf() != 0).toList();
    if (quoting.isEmpty()) {
      then.accept(UnaryOperator.identity());
      return;
    }
    List<Long> indexes =
        quoting.stream().map(Post::getQuoteOf).distinct().limit(QUOTED_MAX).toList();
    Lookup lookup = new Lookup(services.timeline().appliedIndex());
    indexes.forEach(lookup::command);
    Consumer<Lookup.Found> onAnswer =
        found -> readQuotes(indexes, found, quotes -> then.accept(adding(quotes, quoting)));
    services.replicas().as(viewer.reader(call)).lookup(lookup, call.callback(onAnswer));
  }

  private void readQuotes(List<Long> indexes, Lookup.Found found, Consumer<Map<Long, Quote>> then) {
    Map<Long, Quote> quotes = new HashMap<>();
    List<Post> readable = new ArrayList<>();
    for (long index : indexes) {
      if (found.commands().get(index) instanceof Command.Post post) {
        readable.add(PostMapping.encode(new IndexedPost(index, post, found.group(index))));
      } else {
        quotes.put(index, UNAVAILABLE);
      }
    }
    if (readable.isEmpty()) {
      then.accept(quotes);
      return;
    }
    details.read(
        readable,
        detailed -> {
          for (Post post : readable) {
            boolean isMuted = found.muted().contains(post.getIndex());
            quotes.put(
                post.getIndex(),
                Quote.newBuilder()
                    .setState(isMuted ? Quote.State.MUTED : Quote.State.SHOWN)
                    .setPost(detailed.apply(post))
                    .build());
          }
          then.accept(quotes);
        });
  }

  /** Limits the bytes, because a thousand short posts may quote the same long one. */
  private static UnaryOperator<Post> adding(Map<Long, Quote> quotes, List<Post> quoting) {
    Map<Long, Quote> byQuoting = new HashMap<>();
    int bytes = 0;
    for (Post post : quoting) {
      Quote quote = quotes.get(post.getQuoteOf());
      if (quote != null && bytes < PageSize.BYTES_MAX) {
        byQuoting.put(post.getIndex(), quote);
        bytes += quote.getSerializedSize();
      }
    }
    return post -> {
      Quote quote = byQuoting.get(post.getIndex());
      return quote == null ? post : post.toBuilder().setQuote(quote).build();
    };
  }
}
