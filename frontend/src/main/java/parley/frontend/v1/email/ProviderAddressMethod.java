package parley.frontend.v1.email;

import com.google.protobuf.ByteString;
import java.util.List;
import parley.frontend.call.Audience;
import parley.frontend.mail.smtp.MailAddress;
import parley.frontend.v1.email.state.EmailRecords;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.RecordKind;
import parley.proto.records.MailRequests;
import parley.proto.records.StoredEmail;
import parley.proto.signon.AdoptEmailRequest;
import parley.proto.signon.LinkedAccount;
import parley.proto.signon.LinkedAccountsGrpc;
import parley.proto.v1.Preferences;

/** Takes a member's address from single sign-on, unless the member has chosen or removed one. */
public record ProviderAddressMethod() {
  public static final List<Rpc<ProviderAddressMethod>> CALLS =
      List.of(
          Rpc.of(LinkedAccountsGrpc.getAdoptEmailMethod(), "", ProviderAddressMethod::adopt)
              .allow(Audience.ANYBODY));

  private LinkedAccount adopt(Call call, AdoptEmailRequest request) {
    call.sync();
    EmailRecords records = new EmailRecords(call, request.getUsername());
    StoredEmail old = records.email();
    String address = request.getAddress();
    boolean isUnset = old.getAddress().isEmpty() && !old.getRemoved();
    if (MailAddress.isValid(address) && !AddressChange.isSame(address, old.getAddress())) {
      if (request.getVerified() && (isUnset || old.getFromProvider())) {
        AddressChange.set(records, address, true);
        records.update(MailRequests.Builder::clearSuggestedAddress);
        ByteString language =
            Preferences.newBuilder().setDeviceLocale(request.getLanguage()).build().toByteString();
        records
            .write(RecordKind.PREFERENCES.put(records.user(), 0, language, Command.RecordWrite.NEW))
            .checkOrConflict();
      } else if (isUnset) {
        records.update(requests -> requests.setSuggestedAddress(address));
      }
    }
    return LinkedAccount.newBuilder().setUsername(records.user()).build();
  }
}
