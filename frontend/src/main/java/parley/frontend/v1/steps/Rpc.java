package parley.frontend.v1.steps;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import parley.frontend.call.Audience;
import parley.frontend.call.RouteScope;
import parley.frontend.call.ServiceBuilder;
import parley.frontend.call.StreamCall;
import parley.frontend.call.StreamHandler;
import parley.frontend.call.UnaryCall;
import parley.frontend.error.ApiError;
import parley.log.TokenScope;

/**
 * Declares a call: its method, HTTP route, handler and audience. Unless it says otherwise, a call
 * is for members. A route looks like {@code GET /v1/users/{name}}.
 *
 * <p>A call that writes counts as irreversible, unless it is declared {@link #fromAnywhere}. For a
 * user without a password, it then needs an operator's key or this host's own machine.
 *
 * @param <F> the class that has the handler
 */
public final class Rpc<F> {
  private final MethodDescriptor<? extends Message, ? extends Message> method;
  private final List<String> routes = new ArrayList<>();
  private final Binding<F> binding;
  private Function<Object, Audience> audience = request -> Audience.MEMBERS;
  private Optional<Function<Object, List<TokenScope>>> scopes = Optional.empty();
  private Optional<Predicate<Object>> fromAnywhere = Optional.empty();
  private boolean alwaysSeesGroups;
  private boolean isForAdministrators;

  private boolean isForMonitoring;

  /** Returns the reply, or throws an {@link ApiError}. */
  public interface Handler<F, Q, R> {
    R answer(F feature, Call call, Q request);
  }

  /**
   * Ends the call from a callback. It may throw an {@link ApiError}, but its callbacks must not.
   */
  public interface LoopHandler<F, Q, R> {
    void answer(F feature, UnaryCall<Q, R> call, Q request);
  }

  /** Creates the handler of a stream. */
  public interface Opener<Q, S> extends Function<StreamCall<Q, S>, StreamHandler<Q>> {}

  /** The parts that serve all calls. */
  public record Server(ServiceBuilder builder, UserNames names, Handlers handlers) {
    private <Q extends Message, R> void add(
        MethodDescriptor<Q, R> method, BiConsumer<UnaryCall<Q, R>, Q> handler) {
      builder.unary(
          method, (call, sent) -> names.find(call, sent, request -> handler.accept(call, request)));
    }
  }

  private interface Binding<F> {
    void bind(Server server, F feature, Rpc<F> declared);
  }

  private Rpc(
      MethodDescriptor<? extends Message, ? extends Message> method,
      String route,
      Binding<F> binding) {
    this.method = method;
    this.binding = binding;
    routes.add(route);
  }

  /** Declares a unary call with a blocking handler. */
  public static <F, Q extends Message, R extends Message> Rpc<F> of(
      MethodDescriptor<Q, R> method, String route, Handler<F, Q, R> handler) {
    return new Rpc<>(
        method,
        route,
        (server, feature, declared) ->
            server.add(
                method,
                (unary, request) ->
                    server.handlers.run(
                        unary,
                        request,
                        declared.isRead(),
                        call -> {
                          if (declared.needsProof(request)) {
                            call.requireProof();
                          }
                          unary.reply(handler.answer(feature, call, request));
                        })));
  }

  /**
   * Declares a unary call that takes no thread, because it is very frequent or must never queue.
   */
  public static <F, Q extends Message, R extends Message> Rpc<F> onLoop(
      MethodDescriptor<Q, R> method, String route, LoopHandler<F, Q, R> handler) {
    return new Rpc<>(
        method,
        route,
        (server, feature, declared) -> {
          declared.checkNeedsNoProof();
          server.add(method, (call, request) -> handler.answer(feature, call, request));
        });
  }

  /** Declares a stream. Its handler runs on the loop. */
  public static <Q extends Message, S> Rpc<Opener<Q, S>> stream(
      MethodDescriptor<Q, ? extends Message> method,
      String route,
      MethodDescriptor.Marshaller<S> responses) {
    return new Rpc<>(
        method,
        route,
        (server, opener, declared) -> {
          declared.checkNeedsNoProof();
          server.builder.stream(method, responses, opener);
        });
  }

  private void checkNeedsNoProof() {
    if (alwaysNeedsProof()) {
      throw new IllegalStateException(
          "only a blocking handler can demand proof: declare %s with Rpc.of, or as fromAnywhere"
              .formatted(method.getBareMethodName()));
    }
  }

  /**
   * Lets any machine and any site make a call that writes. Use it only if {@code hw2} can do the
   * same, if the change can be taken back, or if the call always needs a password or a token.
   */
  public Rpc<F> fromAnywhere() {
    return fromAnywhereIf(Object.class, request -> true);
  }

  /** Does the same for some requests of a call with a blocking handler. */
  public <Q> Rpc<F> fromAnywhereIf(Class<Q> type, Predicate<Q> test) {
    fromAnywhere = Optional.of(request -> test.test(type.cast(request)));
    return this;
  }

  /** Returns whether the call writes, and none of its requests may come from anywhere. */
  public boolean alwaysNeedsProof() {
    return !isRead() && fromAnywhere.isEmpty();
  }

  private boolean needsProof(Object request) {
    return !isRead() && fromAnywhere.filter(test -> test.test(request)).isEmpty();
  }

  private boolean isRead() {
    return routes.get(0).startsWith("GET ");
  }

  /**
   * Lets a token see its groups without the header {@code parley-features}. The header protects
   * clients that would take a group's post for a public one, and none of those makes this call.
   */
  public Rpc<F> seesGroups() {
    alwaysSeesGroups = true;
    return this;
  }

  /** Returns whether the call is declared with {@link #seesGroups}. */
  public boolean alwaysSeesGroups() {
    return alwaysSeesGroups;
  }

  /** Sets all scopes that a token needs. Every call declares them. */
  public Rpc<F> needs(TokenScope... all) {
    List<TokenScope> fixed = List.of(all);
    return needs(Object.class, request -> fixed);
  }

  /** Does the same for a unary call whose scopes depend on the request. */
  public <Q> Rpc<F> needs(Class<Q> type, Function<Q, List<TokenScope>> all) {
    scopes = Optional.of(all.compose(type::cast));
    return this;
  }

  /** Needs the whole account, except within a {@link RouteScope}, where this scope is enough. */
  public Rpc<F> onlyForRoutesWith(TokenScope scope) {
    return needs(TokenScope.ACCOUNT, scope);
  }

  /** Returns false if the declaration is incomplete. Such a call refuses all scoped tokens. */
  public boolean declaresScopes() {
    return scopes.isPresent();
  }

  /** Sets who may call. A call for administrators needs the whole account. */
  public Rpc<F> allow(Audience callers) {
    audience = request -> callers;
    isForAdministrators = callers == Audience.ADMINISTRATORS;
    return isForAdministrators ? needs(TokenScope.ACCOUNT) : this;
  }

  /** Returns whether all requests of the call are for administrators. */
  public boolean isForAdministrators() {
    return isForAdministrators;
  }

  /** Sets who may send some requests. The others are for members. */
  public <Q> Rpc<F> allowIf(Audience callers, Class<Q> type, Predicate<Q> test) {
    audience = request -> test.test(type.cast(request)) ? callers : Audience.MEMBERS;
    return this;
  }

  /** See {@link ServiceBuilder#watching}. */
  public Rpc<F> forMonitoring() {
    isForMonitoring = true;
    return this;
  }

  /** Adds a second route. */
  public Rpc<F> alsoAt(String route) {
    routes.add(route);
    return this;
  }

  public MethodDescriptor<? extends Message, ? extends Message> method() {
    return method;
  }

  public List<String> routes() {
    return List.copyOf(routes);
  }

  /** Serves the call with this object. */
  public void bind(Server server, F feature) {
    server.builder.audience(audience).impliesGroups(alwaysSeesGroups);
    scopes.ifPresent(declared -> server.builder.needs(declared));
    if (isForMonitoring) {
      server.builder.watching();
    }
    binding.bind(server, feature, this);
  }
}
