package parley.frontend.hw2;

import io.grpc.ServerServiceDefinition;
import java.util.function.Function;
import parley.frontend.call.EncodedMarshaller;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.ServiceBuilder;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.PostJournal;
import parley.frontend.replicas.Query;
import parley.log.More;
import parley.log.TokenScope;
import parley.proto.hw2.MessengerServerGrpc;

/** Connects each method of {@code hw2.MessengerServer} with the class that answers it. */
public final class MessengerService {
  private MessengerService() {}

  /** Returns the service for the server. */
  public static ServerServiceDefinition define(
      FrontendLoop loop,
      FrontendServices services,
      PostJournal journal,
      Function<String, Query<More>> postDefaults) {
    UnaryMethods unaryMethods = new UnaryMethods(services);
    JournaledPosts posts = new JournaledPosts(services, journal, postDefaults);
    return new ServiceBuilder(MessengerServerGrpc.getServiceDescriptor(), loop, services)
            .patient()
            .withoutSignIn()
            .anybody()
            .needs(TokenScope.READ_ACCOUNTS)
            .unary(MessengerServerGrpc.getLoginMethod(), unaryMethods::login)
            .needs(TokenScope.READ_ACCOUNTS)
            .unary(MessengerServerGrpc.getListMethod(), new EncodedMarshaller(), unaryMethods::list)
            .needs(TokenScope.WRITE_FOLLOWS)
            .unary(MessengerServerGrpc.getJoinMethod(), unaryMethods::join)
            .needs(TokenScope.WRITE_FOLLOWS)
            .unary(MessengerServerGrpc.getLeaveMethod(), unaryMethods::leave)
            .needs(TokenScope.READ_STATUSES, TokenScope.WRITE_STATUSES)
            .stream(
                MessengerServerGrpc.getChatMethod(),
                new EncodedMarshaller(),
                call -> new Chat(services, posts, call))
            .build();
  }
}
