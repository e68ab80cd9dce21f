package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Photos;
import parley.log.GroupRef;
import parley.log.SeriesRecords;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.v1.AddDocumentRequest;
import parley.proto.v1.AddPictureRequest;
import parley.proto.v1.DeletePictureRequest;
import parley.proto.v1.NewPoll;
import parley.proto.v1.ParleyGrpc;

/**
 * Makes requests for each method of the descriptors and each route of the router. They try to learn
 * something about an index, some users and a word.
 *
 * @param names the users in whose names the requests act; each of the two names the other one
 * @param word the text to search for
 * @param picture the name of a picture
 * @param list the id of a list of people
 */
record Probes(
    List<String> names, long index, String word, String picture, GroupRef group, String list) {
  /** These texts would only make a request wrong or slow. All unknown texts get a user's name. */
  private static final Pattern EMPTY =
      Pattern.compile(
          "\\w*(password|token|token_id|_tags)|cursor|invitation|language|tag"
              + "|endpoint|p256dh|auth|policy|origin|list|group_key|ticket|passkey");

  private static final Set<String> WORDS = Set.of("text", "query", "warning", "description");

  /** A point on P-256, from RFC 8291. */
  private static final String PUBLIC_KEY =
      "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";

  private static final NewPoll POLL =
      NewPoll.newBuilder().addOptions("a").addOptions("b").setDurationSeconds(3_600).build();

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final Pattern LIST_ID = Pattern.compile("(?<=/lists?/)\\d+");
  private static final Message CLIP =
      AddPictureRequest.newBuilder().setPiece(ByteString.copyFrom(FakeConverter.video(99))).build();

  private static final Map<String, Pattern> COMPILED = new ConcurrentHashMap<>();

  private static boolean matches(String text, String pattern) {
    return COMPILED.computeIfAbsent(pattern, Pattern::compile).matcher(text).matches();
  }

  /** Returns requests for all doors whose {@link Probe#route} matches a regular expression. */
  List<Probe> of(String routes) {
    Stream<Probe> calls =
        Stream.of(ParleyGrpc.getServiceDescriptor(), MessengerServerGrpc.getServiceDescriptor())
            .flatMap(service -> service.getMethods().stream())
            .filter(method -> matches(new Probe.Call(method, List.of(), false).route(), routes))
            .flatMap(method -> names.stream().flatMap(name -> calls(method, name)));
    Stream<Probe> requests =
        GateTest.routes().stream()
            .filter(route -> matches(route, routes))
            .flatMap(route -> names.stream().flatMap(name -> requests(route, name)));
    return Stream.concat(calls, requests)
        .flatMap(probe -> Stream.concat(Stream.of(probe), variants(probe)))
        .distinct()
        .toList();
  }

  /**
   * Asks for the smallest page, whose token or link may reveal a hidden entry, and for the list,
   * the tag and the group.
   */
  private Stream<Probe> variants(Probe probe) {
    if (probe instanceof Probe.Call call) {
      Message request = call.messages().get(0);
      Map<String, Object> values =
          Map.of("page_size", 1, "list", list, "tag", word, "only_media", true);
      return request.getDescriptorForType().getFields().stream()
          .filter(field -> values.containsKey(field.getName()))
          .map(field -> request.toBuilder().setField(field, values.get(field.getName())).build())
          .map(changed -> new Probe.Call(call.method(), List.of(changed), false));
    }
    Probe.Http http = (Probe.Http) probe;
    String address = http.address();
    int account = group.id() + 1;
    return Stream.concat(
            Stream.of(
                address,
                address.replace("/accounts/1", "/accounts/" + account),
                address.replace("/accounts/1/statuses?", "/accounts/1/statuses?only_media=true&"),
                address.replace(
                    "/accounts/1/statuses?", "/accounts/" + account + "/statuses?only_media=true&"),
                address.replace(
                    "/accounts/1/statuses?", "/accounts/" + account + "/statuses?pinned=true&"),
                address.replace("/v2/search?", "/v2/search?account_id=" + account + "&")),
            Stream.of(list, "group:" + account)
                .map(id ->
                    LIST_ID
                        .matcher(address)
                        .replaceAll(id)
                        .replace("/list?", "/list?list=" + id + "&")))
        .flatMap(it ->
            matches(it, "/api/v./(?!streaming).*\\?.*")
                ? Stream.of(it, it + "&limit=1")
                : Stream.of(it))
        .map(it -> new Probe.Http(http.route(), it, http.json()));
  }

  private String other(String name) {
    return names.get(name.equals(names.get(0)) ? 1 : 0);
  }

  /**
   * Puts the index into no field, into each one alone, and into all. A wrong field may end a call
   * before another one is looked at. So the switches vary, too, and the optional users.
   */
  private Stream<Probe> calls(MethodDescriptor<?, ?> method, String name) {
    Message empty = (Message) ParleyClient.request(method, "");
    if (method.equals(MessengerServerGrpc.getChatMethod())) {
      String opening = "username: '%s' msg: 'Set Stream'".formatted(name);
      return Stream.of(
          new Probe.Call(method, List.of((Message) ParleyClient.request(method, opening)), true));
    }
    if (method.equals(ParleyGrpc.getCreateSeriesMethod())) {
      String series =
          """
          group: '%s' every_weeks: 1 last_day: '2096-10-02' post { author: '%s' request_id: 'series' poll { options: 'a'
          sheet { names: AUTHOR event { start_time { seconds: 4000000000 } time_zone: 'UTC' } } } }
          """
              .formatted(group.isNone() ? "none" : group.name(), name);
      return Stream.of(
          new Probe.Call(method, List.of((Message) ParleyClient.request(method, series)), false));
    }
    if (method.equals(ParleyGrpc.getSetAbsenceMethod())) {
      String absence =
          "user: '%s' id: %d first_day: '2096-10-02' last_day: '2096-10-02'"
              .formatted(name, SeriesRecords.key(group.id(), 1));
      return Stream.of(
          new Probe.Call(method, List.of((Message) ParleyClient.request(method, absence)), false));
    }
    List<Predicate<FieldDescriptor>> choices = new ArrayList<>();
    choices.add(field -> true);
    choices.add(field -> !isIndex(field));
    choices.add(field -> !isIndex(field) && !field.getName().equals("with_messages"));
    choices.add(field -> !isIndex(field) && field.getType() != FieldDescriptor.Type.BOOL);
    choices.add(field -> !isIndex(field) && !matches(field.getName(), "groups?|query"));
    if (method.equals(ParleyGrpc.getSearchPostsMethod())) {
      choices.add(field -> matches(field.getName(), "query|viewer"));
    }
    if (method.equals(ParleyGrpc.getListUpcomingMethod())) {
      choices.add(field -> matches(field.getName(), "user|with_series|with_polls"));
    }
    if (method.equals(ParleyGrpc.getListUsersMethod())) {
      // An order takes no filter.
      choices.replaceAll(isSet -> isSet.and(field -> !field.getName().equals("order")));
      choices.add(field -> matches(field.getName(), "order|viewer"));
    }
    indexFields(empty.getDescriptorForType())
        .forEach(one -> choices.add(field -> field.equals(one) || isNeeded(field, one)));
    return choices.stream()
        .map(isSet -> messages(empty, name, isSet))
        .map(sent ->
            method.equals(ParleyGrpc.getAddClipMethod()) ? List.of(sent.get(0), CLIP) : sent)
        .map(sent -> new Probe.Call(method, sent, false));
  }

  private static boolean isIndex(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.INT64 && !field.getName().equals("sequence");
  }

  /** A message names either its talk or its people. */
  private static boolean isNeeded(FieldDescriptor field, FieldDescriptor index) {
    return !isIndex(field)
        && field.getType() != FieldDescriptor.Type.BOOL
        && !(field.getName().equals("people") && index.getName().equals("talk"));
  }

  private static boolean hasFields(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.MESSAGE
        && !field.getMessageType().equals(Timestamp.getDescriptor());
  }

  private static Stream<FieldDescriptor> indexFields(Descriptor message) {
    return message.getFields().stream()
        .flatMap(field -> hasFields(field) ? indexFields(field.getMessageType()) : Stream.of(field))
        .filter(Probes::isIndex);
  }

  /**
   * A client's stream has one message for each of its fields, of which the opening is the first.
   */
  private List<Message> messages(Message empty, String name, Predicate<FieldDescriptor> isSet) {
    if (empty.getDescriptorForType().getRealOneofs().isEmpty()) {
      return List.of(fill(empty.toBuilder(), name, isSet));
    }
    return empty.getDescriptorForType().getFields().stream()
        .map(one ->
            fill(
                empty.toBuilder(),
                name,
                field ->
                    field.getRealContainingOneof() == null ? isSet.test(field) : field.equals(one)))
        .toList();
  }

  /** The first text of a message gets the user's name, and further ones that of another user. */
  private Message fill(Message.Builder message, String name, Predicate<FieldDescriptor> isSet) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      Optional<?> value = isSet.test(field) ? value(message, field, name, isSet) : Optional.empty();
      value.ifPresent(it -> message.setField(field, field.isRepeated() ? List.of(it) : it));
    }
    FieldDescriptor id = message.getDescriptorForType().findFieldByName("request_id");
    if (id != null) {
      // Otherwise each further request would be a repetition of the first one.
      message.setField(id, Integer.toString(message.build().toByteString().hashCode()));
    }
    return message.build();
  }

  private Optional<?> value(
      Message.Builder message,
      FieldDescriptor field,
      String name,
      Predicate<FieldDescriptor> isSet) {
    if (field.getName().equals("poll")) {
      // Requests without switches have no poll, so both ways of posting are probed.
      return Optional.of(POLL)
          .filter(it -> isSet.test(NewPoll.getDescriptor().findFieldByName("multiple")));
    }
    if (field.getName().equals("publish_time")) {
      // The fake cluster's clock starts at 0.
      return Optional.of(Timestamp.newBuilder().setSeconds(86_400).build());
    }
    return switch (field.getJavaType()) {
      case INT ->
          Optional.ofNullable(Map.of("choices", 0, "number", 1, "days", 1).get(field.getName()));
      case STRING -> text(field, name);
      case LONG -> Optional.of(isIndex(field) ? index : 1L);
      case BOOLEAN -> Optional.of(true).filter(it -> !field.getName().equals("only_media"));
      case BYTE_STRING ->
          Optional.of(
              message instanceof AddDocumentRequest.Builder
                  ? ByteString.copyFromUtf8("%PDF-")
                  : photo());
      case ENUM ->
          Optional.of(field.getEnumType().getValues().get(field.getName().equals("role") ? 2 : 1))
              // A reply has no reply policy, and the first limit is none for quotes.
              .filter(it -> !field.getName().endsWith("_policy"))
              .filter(it -> !field.isRepeated() || field.getName().equals("contexts"));
      case MESSAGE ->
          Optional.of(field)
              .filter(Probes::hasFields)
              .map(it -> fill(message.newBuilderForField(field), name, isSet))
              .filter(
                  it -> !field.isRepeated() || isWhole(it) || field.getName().equals("invitees"));
      default -> Optional.empty();
    };
  }

  private static ByteString photo() {
    try {
      return ByteString.copyFrom(Photos.jpeg(9, 9));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An entry of a list must have its index. */
  private static boolean isWhole(Message entry) {
    return entry.getAllFields().keySet().stream().anyMatch(Probes::isIndex);
  }

  private Optional<String> text(FieldDescriptor field, String name) {
    if (matches(field.getFullName(), ".*\\.(SignIn|SendEmailCode)Request\\.password")) {
      // After wrong ones, the answer would name a time to wait.
      return Optional.of(FakeStore.PASSWORD);
    } else if (field.getFullName().equals("parley.v1.TagRequest.tag")) {
      return Optional.of(word);
    } else if (matches(field.getFullName(), ".*Document.*\\.name")) {
      return Optional.of("a.pdf");
    } else if (field.getName().equals("address")) {
      return Optional.of("a@example.org");
    } else if (field.getFullName().equals("parley.v1.RenewPushKeyRequest.replaces")) {
      return Optional.of(PUBLIC_KEY);
    } else if (field.getName().equals("secret")) {
      return Optional.of("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
    } else if (field.getName().equals("code")) {
      return Optional.of("12345678");
    } else if (matches(field.getName(), "groups?|owner")) {
      return Optional.of(group.name());
    } else if (field.getName().equals("member")) {
      // An administrator who added herself would rightly read everything.
      return Optional.of(names.get(0));
    } else if (field.getName().equals("for_user")) {
      return Optional.of(other(name)).filter(it -> it.equals(names.get(0)));
    } else if (EMPTY.matcher(field.getName()).matches()) {
      return Optional.empty();
    } else if (WORDS.contains(field.getName())) {
      return Optional.of(word);
    } else if (field.getContainingType().equals(DeletePictureRequest.getDescriptor())) {
      return Optional.of(picture);
    }
    return Optional.of(field.getIndex() == 0 ? name : other(name));
  }

  /** Routes for apps ignore unknown fields. So each gets all that name a post, a user or a word. */
  private Stream<Probe> requests(String route, String name) {
    String template = route.split(" ", 2)[1];
    String path =
        PLACEHOLDER
            .matcher(template)
            .replaceAll(part -> pathPart(template.substring(0, part.start()), part.group(1), name));
    assertThat(path).as("a part of a path that this class cannot fill").doesNotContain("{");
    if (path.startsWith("/v1/")) {
      return Stream.of(new Probe.Http(route, path, ""));
    } else if (route.startsWith("GET ")) {
      String query = "?id=%d&q=%s&tag=%2$s&acct=%s".formatted(index, word, names.get(0));
      return Stream.of(new Probe.Http(route, path + query, ""));
    }
    String json =
        """
        {"status": "%s", "in_reply_to_id": "%d", "account_id": "1", "status_ids": ["%2$d"],
         "home": {"last_read_id": "%2$d"}, "choices": [0]}
        """;
    return Stream.of(new Probe.Http(route, path, json.formatted(word, index)));
  }

  /** Returns the value of a placeholder that follows a prefix; an unknown one stays. */
  private String pathPart(String prefix, String placeholder, String name) {
    return switch (placeholder) {
      case "name" ->
          prefix.startsWith("/media/") || prefix.endsWith("/v1/pictures/") ? picture : name;
      case "id" -> prefix.endsWith("/accounts/") ? "1" : Long.toString(index);
      case "index", "talk" -> Long.toString(index);
      case "user", "author", "follower" -> name;
      case "followee", "muted", "other", "blocked" -> other(name);
      case "reaction" -> "LIKE";
      case "position" -> "0";
      case "number" -> "1";
      case "group", "owner" -> group.name();
      case "member" -> names.get(0);
      case "tag", "action", "code", "token", "tokenId", "date", "key" -> word;
      default -> "{" + placeholder + "}";
    };
  }
}
