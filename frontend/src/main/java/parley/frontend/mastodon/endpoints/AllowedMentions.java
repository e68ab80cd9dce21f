package parley.frontend.mastodon.endpoints;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.AddressPrefix;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.Group;
import parley.proto.v1.User;

/**
 * Enforces {@code allowed_mentions}, in which an app lists the accounts that a new status may
 * reach. If it would reach others, nothing is sent, and the error names them. An empty list allows
 * nobody, and a missing one everybody.
 */
final class AllowedMentions {
  private static final String FIELD = "allowed_mentions";

  private AllowedMentions() {}

  /** Sends a post if all users whom its text mentions are allowed. */
  static Response forPost(AppRequest request, String text, Supplier<Response> send) {
    return request.hasList(FIELD)
        ? ifAllowed(request, AddressedText.mentions(request, text), send)
        : send.get();
  }

  /** Does the same, and also requires that the group is allowed. */
  static Response forGroupPost(
      AppRequest request, CreateGroupPostRequest post, Supplier<Response> send) {
    Optional<Group> group =
        request.hasList(FIELD) ? request.groups().named(post.getGroup()) : Optional.empty();
    return group
        .filter(found -> !request.ids(FIELD).contains(found.getId()))
        .map(unexpected -> refusal(request, List.of(AccountEntities.asUser(unexpected))))
        .orElseGet(() -> forPost(request, post.getPost().getText(), send));
  }

  /**
   * Sends a direct message if all its recipients are allowed. Pleroma's apps list them in {@code
   * to}, and then expect that other names in the text reach nobody.
   */
  static Response forPeople(AppRequest request, List<String> people, Supplier<Response> send) {
    List<String> addressed =
        request.all("to").stream()
            .flatMap(name -> AddressedText.local(request, name.replaceFirst("^@", "")).stream())
            .toList();
    List<String> others =
        people.stream()
            .filter(name -> !name.equals(request.self()))
            .filter(name -> addressed.stream().noneMatch(name::equalsIgnoreCase))
            .toList();
    return request.all("to").isEmpty() || others.isEmpty()
        ? ifAllowed(request, people, send)
        : refusal(request, request.users(BatchGetUsersRequest.newBuilder().addAllNames(others)));
  }

  /** Sends a status if all these people are allowed. The author always is. */
  private static Response ifAllowed(
      AppRequest request, List<String> people, Supplier<Response> send) {
    if (!request.hasList(FIELD) || people.isEmpty()) {
      return send.get();
    }
    Set<Long> allowed = Set.copyOf(request.ids(FIELD));
    List<User> unexpected =
        request.users(BatchGetUsersRequest.newBuilder().addAllNames(people)).stream()
            .filter(user -> !allowed.contains(user.getId()))
            .filter(user -> !user.getName().equals(request.self()))
            .toList();
    return unexpected.isEmpty() ? send.get() : refusal(request, unexpected);
  }

  private static Response refusal(AppRequest request, List<User> unexpected) {
    String names = AddressPrefix.withPeople(unexpected.stream().map(User::getName).toList(), "");
    return Response.json(
            Json.object(
                "error",
                "Nothing was sent, because it would reach unexpected accounts: " + names,
                "code",
                "INVALID_ARGUMENT",
                "unexpected_accounts",
                AccountEndpoints.accounts(request, unexpected)))
        .withStatus(422);
  }
}
