package parley.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Identities keep their formula, and reach the log only with a locked password. */
class IdentityTest {
  private static final Identity IDENTITY = Identity.of("https://id.example.org/a", "b1");

  @Test
  void formulaIsFixedAndSeparatesIssuerFromSubject() {
    assertThat(IDENTITY.sha256())
        .isEqualTo(
            ByteString.fromHex("889571c19f02c82a348df005bc24fa7f1ad3c032b053215a2f8f99b01dec691f"));
    assertThat(IDENTITY).isNotEqualTo(Identity.of("https://id.example.org/ab", "1"));
  }

  private static void check(Command command) {
    EntryCodec.check(EntryCodec.encode(List.of(new Entry(1, 1, command))), 1, 1, 1);
  }

  @Test
  void primaryRefusesAShortIdentityOrOneWithAPassword() {
    check(Command.SetPassword.linking("ann", IDENTITY));
    for (Command wrong :
        List.of(
            Command.SetPassword.linking("ann", new Identity(IDENTITY.sha256().substring(1))),
            new Command.SetPassword("ann", "hash", ByteString.EMPTY, IDENTITY, false, 0),
            new Command.CreateUser(
                "ann", Command.Profile.EMPTY, "", ByteString.EMPTY, List.of(), IDENTITY, 0))) {
      assertThatThrownBy(() -> check(wrong))
          .isInstanceOf(MalformedEntries.class)
          .hasMessageContaining("identity");
    }
  }
}
