package parley.frontend.v1.steps;

import com.google.common.base.Ascii;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import parley.common.host.UserHandle;
import parley.frontend.cache.LruMap;
import parley.frontend.call.InputRules;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.log.Standing;
import parley.proto.store.Profile;
import parley.proto.v1.AddDocumentRequest;
import parley.proto.v1.AddReportRequest;
import parley.proto.v1.BatchGetUsersRequest;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.DeletePictureRequest;
import parley.proto.v1.SetPasswordRequest;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.UpdateCommunityRequest;

/**
 * Finds the users whom requests name in other letters. No two users' names differ in case alone, so
 * {@code Mia} can only mean {@code mia}. All methods behind this class get the names as the users
 * have chosen them. Owned by the loop.
 *
 * <p>An error repeats a name. So a name changes its letters only for a caller who may know the
 * user. Calls with a password are the exception: they answer the same for all names until it is
 * right.
 */
public final class UserNames {
  /** The fields of requests that name users. */
  private static final Set<String> FIELDS =
      Set.of(
          "name",
          "names",
          "user",
          "author",
          "viewer",
          "follower",
          "followee",
          "muted",
          "blocked",
          "other",
          "people",
          "member",
          "owner",
          "for_user");

  /** In other requests, a field of this name is a text. */
  private static final FieldDescriptor REPORTED =
      AddReportRequest.getDescriptor().findFieldByNumber(AddReportRequest.ABOUT_FIELD_NUMBER);

  private static final FieldDescriptor FILE_NAME =
      AddDocumentRequest.Opening.getDescriptor().findFieldByName("name");

  /** Its handler asks for these names in any case, which saves a call to a replica. */
  private static final FieldDescriptor BATCH =
      BatchGetUsersRequest.getDescriptor().findFieldByName("names");

  /** Requests whose name is a new one, or that of a picture or of the community. */
  private static final Set<Descriptor> OTHERS =
      Set.of(
          CreateUserRequest.getDescriptor(),
          DeletePictureRequest.getDescriptor(),
          UpdateCommunityRequest.getDescriptor());

  private static final int KNOWN_MAX = 10_000;

  private final Map<Descriptor, List<FieldDescriptor>> fields = new HashMap<>();

  /**
   * Names as their users have chosen them. They stay right for ever, because nobody else can take
   * the name of a user who was once a member. The last used is at the end.
   */
  private final Map<String, String> known = new LruMap<>(KNOWN_MAX);

  /** Continues with the users' own names in the request. Names that nobody has stay as they are. */
  public <Q extends Message> void find(PendingCall call, Q sent, Consumer<Q> then) {
    Q request = sent instanceof SignInRequest ? replace(sent, UserHandle::name) : sent;
    boolean hasPassword = request instanceof SignInRequest || request instanceof SetPasswordRequest;
    // A stranger must not learn from the time of an answer whether a name exists.
    boolean isSecret = !call.services().access().mayRead(call.caller());
    // The users' names by the names in the request.
    Map<String, String> users = new HashMap<>();
    Set<String> unknown = new LinkedHashSet<>();
    replace(
        request,
        name -> {
          if (call.caller() instanceof Principal.SignedIn caller
              && Ascii.equalsIgnoreCase(name, caller.name())) {
            users.put(name, caller.name());
          } else if (!name.isEmpty() && (isSecret || known.get(name) == null)) {
            unknown.add(name);
          }
          return name;
        });
    Runnable answer = () -> then.accept(replace(request, name -> users.getOrDefault(name, name)));
    if (unknown.isEmpty()
        || unknown.size() > Queries.PROFILES_MAX
        || unknown.contains(InputRules.CHECK_NAME)
        || !hasPassword && isSecret) {
      answer.run();
      return;
    }
    Reader reader = hasPassword ? Reader.HOST : call.reader();
    learn(
        call,
        reader,
        unknown,
        users,
        () -> {
          if (!isSecret && users.keySet().containsAll(unknown)) {
            answer.run();
          } else {
            // The user may have been created a moment ago.
            call.whenCurrent(() -> learn(call, reader, unknown, users, answer));
          }
        });
  }

  /** Adds the users behind these names to {@code users}. */
  private void learn(
      PendingCall call,
      Reader reader,
      Set<String> names,
      Map<String, String> users,
      Runnable then) {
    Consumer<List<Profile>> answer =
        found -> {
          Map<String, String> bySmallLetters = new HashMap<>();
          for (Profile user : found) {
            bySmallLetters.put(Ascii.toLowerCase(user.getName()), user.getName());
            if (Standing.of(user.getStandingValue()) != Standing.WAITING) {
              known.put(user.getName(), user.getName());
            }
          }
          for (String name : names) {
            users.computeIfAbsent(name, any -> bySmallLetters.get(Ascii.toLowerCase(name)));
          }
          then.run();
        };
    call.ask(reader, Queries.named(List.copyOf(names)), answer);
  }

  /** Replaces each name of a user in a request. Returns the same request if nothing has changed. */
  @SuppressWarnings("unchecked")
  private <Q extends Message> Q replace(Q request, UnaryOperator<String> names) {
    Message.Builder changed = null;
    for (FieldDescriptor field :
        fields.computeIfAbsent(request.getDescriptorForType(), UserNames::fieldsOf)) {
      Object before = request.getField(field);
      Object after = before;
      if (before instanceof Message part) {
        after = replace(part, names);
      } else if (before instanceof String name) {
        after = names.apply(name);
      } else {
        after = ((List<String>) before).stream().map(names).toList();
      }
      if (!after.equals(before)) {
        changed = changed == null ? request.toBuilder() : changed;
        changed.setField(field, after);
      }
    }
    return changed == null ? request : (Q) changed.build();
  }

  /** Returns the fields with names of users, and those with a message that has such fields. */
  private static List<FieldDescriptor> fieldsOf(Descriptor message) {
    return OTHERS.contains(message)
        ? List.of()
        : message.getFields().stream()
            .filter(field -> !field.equals(FILE_NAME) && !field.equals(BATCH))
            .filter(field ->
                field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    ? !field.isRepeated() && !fieldsOf(field.getMessageType()).isEmpty()
                    : field.getJavaType() == FieldDescriptor.JavaType.STRING
                        && (FIELDS.contains(field.getName()) || field.equals(REPORTED)))
            .toList();
  }
}
