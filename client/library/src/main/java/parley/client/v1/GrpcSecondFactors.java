package parley.client.v1;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import parley.client.v1.RetryRules.Repeat;
import parley.proto.v1.CreateAuthenticatorSecretRequest;
import parley.proto.v1.DeleteAuthenticatorRequest;
import parley.proto.v1.GetSecondFactorsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RenewRecoveryCodesRequest;
import parley.proto.v1.SetAuthenticatorRequest;

/** Makes the calls about second factors. */
record GrpcSecondFactors(GrpcParleyClient client, String user) implements SecondFactors {

  @Override
  public CompletableFuture<Status> status() {
    return client.call(
        ParleyGrpc.getGetSecondFactorsMethod(),
        GetSecondFactorsRequest.newBuilder().setUser(user).build(),
        GrpcSecondFactors::decode);
  }

  @Override
  public CompletableFuture<Secret> createSecret() {
    return client.call(
        ParleyGrpc.getCreateAuthenticatorSecretMethod(),
        CreateAuthenticatorSecretRequest.newBuilder().setUser(user).build(),
        it -> new Secret(it.getSecret(), it.getUri(), List.copyOf(it.getQrCode().getRowsList())));
  }

  @Override
  public CompletableFuture<Status> setAuthenticator(
      String secret, String code, boolean endOtherSessions) {
    return client.call(
        ParleyGrpc.getSetAuthenticatorMethod(),
        SetAuthenticatorRequest.newBuilder()
            .setUser(user)
            .setSecret(secret)
            .setCode(code)
            .setEndOtherSessions(endOtherSessions)
            .build(),
        Repeat.NEVER,
        GrpcSecondFactors::decode);
  }

  @Override
  public CompletableFuture<Status> deleteAuthenticator() {
    return client.call(
        ParleyGrpc.getDeleteAuthenticatorMethod(),
        DeleteAuthenticatorRequest.newBuilder().setUser(user).build(),
        GrpcSecondFactors::decode);
  }

  @Override
  public CompletableFuture<Status> renewRecoveryCodes() {
    return client.call(
        ParleyGrpc.getRenewRecoveryCodesMethod(),
        RenewRecoveryCodesRequest.newBuilder().setUser(user).build(),
        Repeat.NEVER,
        GrpcSecondFactors::decode);
  }

  private static Status decode(parley.proto.v1.SecondFactors message) {
    return new Status(
        message.getEnabled(),
        switch (message.getAuthenticator()) {
          case ON -> Authenticator.ON;
          case LOST_IN_RESTORE -> Authenticator.LOST_IN_RESTORE;
          case OFF, AUTHENTICATOR_UNSPECIFIED, UNRECOGNIZED -> Authenticator.OFF;
        },
        message.getPasskeysList().stream().map(passkey -> passkey.getLabel()).toList(),
        message.getRecoveryCodesLeft(),
        List.copyOf(message.getRecoveryCodesList()),
        message.getFreshSignIn());
  }
}
