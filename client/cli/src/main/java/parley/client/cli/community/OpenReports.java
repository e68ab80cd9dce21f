package parley.client.cli.community;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.UserError;
import parley.client.v1.Community;
import parley.client.v1.Community.Report;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.PostDetails;
import parley.common.terminal.Printable;

/**
 * Shows and closes reports. The page does the same, but not for operators. Only they can read a
 * report about the only administrator.
 */
record OpenReports(Community community, PrintWriter out, ErrorOutput err, boolean json) {

  private record ReportFields(
      long index,
      String user,
      String about,
      String text,
      List<PostFields> posts,
      Instant created) {}

  /**
   * A reported post or message.
   *
   * @param message null for a post
   * @param group null outside groups
   */
  private record PostFields(long index, String text, Boolean message, String group) {
    static PostFields of(PostDetails details) {
      return new PostFields(
          details.post().index(),
          details.post().text(),
          details.isMessage() ? true : null,
          details.group().isEmpty() ? null : details.group());
    }

    String line() {
      String place = group == null ? "" : ", in " + group;
      return "  %s %d%s: %s".formatted(message == null ? "post" : "message", index, place, text);
    }
  }

  private record ClosedFields(long index, boolean closed) {}

  /** Prints all open reports, the newest last. */
  void show() throws InterruptedException, ParleyException {
    List<Report> reports = Pages.all(community::reports);
    if (reports.isEmpty()) {
      err.notice("no report is open");
    }
    Collections.reverse(reports);
    reports.forEach(this::print);
  }

  private void print(Report report) {
    List<PostFields> posts = report.posts().stream().map(PostFields::of).toList();
    if (json) {
      out.println(
          Json.of(
              new ReportFields(
                  report.index(),
                  report.user(),
                  report.about(),
                  report.text(),
                  posts,
                  report.created())));
      return;
    }
    String why = report.text().isEmpty() ? "" : ": " + report.text();
    out.println(
        Printable.of(
            "[%s] %d: %s reported %s%s"
                .formatted(
                    Words.of(report.created()),
                    report.index(),
                    report.user(),
                    report.about(),
                    why)));
    posts.forEach(post -> out.println(Printable.of(post.line())));
  }

  void close(long index, Optional<Community.ReportResult> result)
      throws InterruptedException, ParleyException, UserError {
    if (!ParleyClient.await(
        result.isPresent()
            ? community.closeReport(index, result.get())
            : community.closeReport(index))) {
      throw new UserError(
          "there is no open report %d; see parley community --reports".formatted(index));
    }
    out.println(json ? Json.of(new ClosedFields(index, true)) : "closed the report " + index);
  }
}
