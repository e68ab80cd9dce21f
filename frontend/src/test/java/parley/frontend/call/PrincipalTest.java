package parley.frontend.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.log.Standing;

/** Only a token of this very user proves a name. */
class PrincipalTest {
  @ParameterizedTest
  @EnumSource
  void aTokenProvesItsOwnUserAlone(Standing standing) {
    Principal ann = new Principal.SignedIn("ann", ByteString.EMPTY, standing);
    assertThat(List.of("ann", "Ann", "bob", "")).filteredOn(ann::proves).containsExactly("ann");
  }

  @Test
  void noOtherKindOfPrincipalProvesAName() {
    List<Principal> others =
        List.of(Principal.ANYBODY, new Principal.Anybody("ann"), Principal.OPERATOR);
    assertThat(Principal.class.getPermittedSubclasses())
        .containsExactlyInAnyOrder(Principal.WithoutToken.class, Principal.SignedIn.class);
    assertThat(Principal.WithoutToken.class.getPermittedSubclasses())
        .containsExactlyInAnyOrder(Principal.Anybody.class, Principal.Operator.class);
    assertThat(others).noneMatch(other -> other.proves("ann") || other.proves(""));
    assertThat(Principal.OPERATOR.mayActAs("ann")).isTrue();
  }
}
