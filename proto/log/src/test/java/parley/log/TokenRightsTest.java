package parley.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scopes include each other as in Mastodon, and keep their meaning in the log. */
class TokenRightsTest {
  @Test
  void followIncludesFollowsBlocksAndMutes() {
    assertThat(TokenScope.OF_APPS)
        .filteredOn(TokenRights.parse("follow")::allows)
        .map(TokenScope::word)
        .hasSize(7)
        .allMatch(word -> word.matches("follow|(read|write):(follows|blocks|mutes)"));
  }

  @Test
  void storedBitsKeepTheirMeaning() {
    assertThat(String.join(" ", new TokenRights(0x7FFF_FFFDL).words()))
        .isEqualTo(
            "read write follow push read:accounts read:blocks read:bookmarks read:favourites"
                + " read:filters read:follows read:lists read:mutes read:notifications read:search"
                + " read:statuses write:accounts write:blocks write:bookmarks write:conversations"
                + " write:favourites write:filters write:follows write:lists write:media"
                + " write:mutes write:notifications write:reports write:statuses profile");
  }

  @Test
  void aTokenKeepsItsRightsInTheLogAndAfterARenewal() {
    TokenRights rights = TokenRights.parse("unknown");
    var token = new Command.Token(ByteString.EMPTY, "", 0, 9, ByteString.EMPTY, false, rights);
    Entry entry = new Entry(1, 1, new Command.AddToken("ann", token.until(10)).at(5));
    Command read = EntryCodec.decode(EntryCodec.encode(List.of(entry))).get(0).command();
    assertThat(((Command.AddToken) read).token().rights())
        .isEqualTo(rights)
        .isNotEqualTo(TokenRights.WHOLE);
  }
}
