package parley.frontend.v1.community;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import parley.log.EntryCodec;
import parley.proto.store.Entry;
import parley.proto.store.LogOptions;
import parley.proto.store.Mark;

class AuditTextsTest {
  @Test
  void everyCommandOfAdministratorsHasAText() {
    assertThat(
            Entry.getDescriptor().getRealOneofs().get(0).getFields().stream()
                .filter(field ->
                    field
                        .getMessageType()
                        .getOptions()
                        .getExtension(LogOptions.sentBy)
                        .contains(Mark.Sender.ADMINISTRATOR))
                .map(field ->
                    Entry.newBuilder()
                        .setField(field, Entry.getDefaultInstance().getField(field))
                        .build())
                .map(entry -> EntryCodec.entry(entry).command()))
        .isNotEmpty()
        .allMatch(AuditTexts.ROWS::has);
  }
}
