package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.frontend.web.Response;
import parley.log.Command;
import parley.log.ReportText;
import parley.proto.v1.AddReportRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Report;

/**
 * Tells administrators about a user. A report has only a text. So the category and the rules that
 * an app sends become its first line, see {@link ReportText}.
 */
final class ReportEndpoints {
  private static final Map<String, String> CATEGORIES =
      Map.of("spam", "Spam.", "legal", "Illegal content.", "violation", "Breaks the rules.");

  private ReportEndpoints() {}

  static Response create(AppRequest request) {
    AddReportRequest.Builder report = AddReportRequest.newBuilder().setUser(request.self());
    if (request.form().value("account_id").isEmpty()) {
      throw AppErrors.impossible("name the reported account in account_id");
    }
    request.form().all("status_ids").stream().map(Form::id).distinct().forEach(report::addPosts);
    long about = Form.id(request.form().value("account_id"));
    List<String> rules = rules(request);
    report.setAboutId(about).setText(text(request, rules));
    Report added = request.call(ParleyGrpc.getAddReportMethod(), report.build());
    return answer(
        request,
        rules,
        NotificationEntities.report(
            request.entities(), added, request.read().accountOrPlaceholder(about, "")));
  }

  /** Returns the rules that the app names. Apps cache them, so it skips those that are gone. */
  private static List<String> rules(AppRequest request) {
    Set<String> present = InstanceEndpoints.rulesById(request.read().community()).keySet();
    return request.form().all("rule_ids").stream().distinct().filter(present::contains).toList();
  }

  /** Returns the category. As in Mastodon, rules make each report a violation. */
  private static String category(AppRequest request) {
    String category =
        request.form().all("rule_ids").isEmpty() ? request.form().value("category") : "violation";
    return CATEGORIES.containsKey(category) ? category : "other";
  }

  private static String text(AppRequest request, List<String> rules) {
    String comment = request.form().value("comment");
    String text =
        rules.isEmpty()
            ? (CATEGORIES.getOrDefault(category(request), "") + "\n" + comment).strip()
            : new ReportText(rules.stream().map(Integer::valueOf).toList(), comment).format();
    int excess = text.length() - Command.Report.TEXT_CHARS_MAX;
    if (excess > 0) {
      throw AppErrors.impossible(
          "the comment is too long: shorten it by %d characters".formatted(excess));
    }
    return text;
  }

  /** Answers with the report in the parts in which the app has sent it. */
  private static Response answer(AppRequest request, List<String> rules, JsonObject report) {
    report.addProperty("category", category(request));
    report.addProperty("comment", request.form().value("comment"));
    report.add("rule_ids", rules.isEmpty() ? null : Json.array(rules));
    return Response.json(report);
  }
}
