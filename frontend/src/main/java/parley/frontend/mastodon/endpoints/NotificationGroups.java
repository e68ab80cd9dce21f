package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.NotificationLookup;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.notifications.NotificationKind;
import parley.frontend.web.Response;
import parley.log.NoticeGroup;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.Notification;

/**
 * Shows notifications in the second form of Mastodon's API, which has groups. See {@link
 * NoticeGroup}. Any other notification is a group of its own.
 */
final class NotificationGroups {

  private NotificationGroups() {}

  static Response list(AppRequest request) {
    PageLinks links = PageLinks.of(request, NotificationLookup.PAGE_MAX);
    ForwardPage<Notification> page =
        NotificationEndpoints.source(request, question(request).setRange(links.range()))
            .read(links.limit(), "");
    List<Long> covered =
        page.items().stream()
            .flatMap(one -> Stream.of(newestOnPage(one), oldestOnPage(one)))
            .sorted(Comparator.reverseOrder())
            .toList();
    List<Notification> newestFirst =
        page.items().stream()
            .sorted(Comparator.comparingLong(NotificationGroups::newestOnPage).reversed())
            .toList();
    return links.answer(
        covered,
        NotificationEndpoints.entities(request, newestFirst, page.users()).grouped(),
        !page.next().isEmpty());
  }

  private static long newestOnPage(Notification one) {
    return one.hasSummary() ? one.getSummary().getPageNewestIndex() : one.getIndex();
  }

  private static long oldestOnPage(Notification one) {
    return one.hasSummary() ? one.getSummary().getPageOldestIndex() : one.getIndex();
  }

  static Response countUnread(AppRequest request) {
    return NotificationEndpoints.countUnread(request, question(request));
  }

  private static ListNotificationsRequest.Builder question(AppRequest request) {
    List<String> types = request.form().all("grouped_types");
    return NotificationLookup.question(request, NotificationEndpoints.kinds(request))
        .addAllGroupedKinds(
            NotificationKind.GROUPABLE.stream()
                .filter(
                    kind -> types.isEmpty() || types.contains(NotificationKind.mastodonType(kind)))
                .toList());
  }

  static Response one(AppRequest request) {
    if (!namesGroup(request)) {
      return NotificationEndpoints.find(request, id(request)).grouped().response();
    }
    ForwardPage<Notification> newest = newestMember(request);
    return NotificationEndpoints.entities(request, newest.items(), newest.users())
        .grouped()
        .response();
  }

  static Response accounts(AppRequest request) {
    if (!namesGroup(request)) {
      NotificationEntities found = NotificationEndpoints.find(request, id(request));
      return JsonText.array(List.of(found.account(found.known().get(0)))).response();
    }
    PageLinks links = PageLinks.of(request, NotificationLookup.PAGE_MAX);
    ForwardPage<Notification> page =
        NotificationEndpoints.source(request, members(request).setRange(links.range()))
            .read(links.limit(), "");
    List<String> names = Lists.transform(page.items(), Notification::getUser);
    return links.answer(
        Lists.transform(page.items(), Notification::getIndex),
        accountsOf(
            request.await(() -> request.read().namingAsync(names.stream(), page.users())), names),
        !page.next().isEmpty());
  }

  static Response dismiss(AppRequest request) {
    if (!namesGroup(request)) {
      return NotificationEndpoints.dismiss(request, id(request));
    }
    Notification newest = newestMember(request).items().get(0);
    return NotificationEndpoints.dismiss(request, newest.getIndex(), newest.getKind());
  }

  private static boolean namesGroup(AppRequest request) {
    return NoticeGroup.parse(request.http().part("id")).isPresent();
  }

  private static ListNotificationsRequest.Builder members(AppRequest request) {
    return NotificationLookup.question(request, NotificationKind.GROUPABLE)
        .setGroupKey(request.http().part("id"));
  }

  /** Returns a page with exactly one notification. */
  private static ForwardPage<Notification> newestMember(AppRequest request) {
    ForwardPage<Notification> page =
        NotificationEndpoints.source(
                request, members(request).addAllGroupedKinds(NotificationKind.GROUPABLE))
            .read(1, "");
    if (page.items().isEmpty()) {
      throw AppErrors.notFound("no notification has the group key " + request.http().part("id"));
    }
    return page;
  }

  private static List<JsonText> accountsOf(Entities named, List<String> names) {
    return names.stream()
        .map(named.users()::get)
        .filter(Objects::nonNull)
        .map(named.accounts()::account)
        .toList();
  }

  /** Returns the id of the notification whose group is in the path. */
  private static long id(AppRequest request) {
    return Form.id(request.http().part("id").replaceFirst("^" + NotificationEntities.GROUP, ""));
  }
}
