package parley.client.cli.shared;

import picocli.CommandLine.Option;

/**
 * The option that shows the index of each post, in all commands that show posts. People need the
 * index to answer a post.
 */
public final class IndexOption {

  @Option(
      names = {"-i", "--indexes"},
      description =
          "Also show the index of each post, for --reply-to, like, thread and so on, and whom it"
              + " answers.")
  private boolean indexes;

  public PostPrinter printer() {
    return PostPrinter.here(indexes);
  }
}
