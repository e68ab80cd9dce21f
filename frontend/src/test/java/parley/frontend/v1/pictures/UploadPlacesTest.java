package parley.frontend.v1.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Uploads take turns fairly, and a slow one gives way to those that wait. */
class UploadPlacesTest {
  private long nanos;
  private final UploadPlaces places = new UploadPlaces(() -> nanos);
  private final List<String> events = new ArrayList<>();

  /** Ends at once when it has to give way. */
  private final class Upload implements UploadPlaces.Upload {
    private final String address;
    private final int number;

    Upload(String address, int number) {
      this.address = address;
      this.number = number;
    }

    @Override
    public String address() {
      return address;
    }

    @Override
    public void begin() {
      events.add(address + number);
    }

    @Override
    public void giveWay() {
      events.add("without " + address + number);
      places.leave(this);
    }
  }

  private void tickAt(long time) {
    nanos = time;
    places.tick();
  }

  private Upload join(String address, int number) {
    Upload upload = new Upload(address, number);
    places.join(upload);
    return upload;
  }

  @Test
  void theNextPlaceGoesToAnAddressThatHasFewerAndThenToWhoeverCameFirst() {
    Upload first = join("a", 1);
    Upload second = join("a", 2);
    for (int i = 3; i <= 6; i++) {
      join("a", i);
    }
    join("b", 1);
    assertThat(events).containsExactly("a1", "a2", "a3", "a4");
    events.clear();
    places.leave(first);
    places.leave(first);
    assertThat(events).containsExactly("b1");
    places.leave(second);
    assertThat(events).containsExactly("b1", "a5");
  }

  @Test
  void whoeverTakesLongGivesWayOnlyWhileOthersWait() {
    for (int i = 1; i <= UploadPlaces.PLACES; i++) {
      join("a", i);
    }
    events.clear();
    long late = TimeUnit.SECONDS.toNanos(UploadPlaces.ARRIVAL_S + 1);
    tickAt(late);
    assertThat(events).isEmpty();
    join("b", 1);
    tickAt(0);
    assertThat(events).isEmpty();
    tickAt(late);
    assertThat(events).contains("without a1", "b1");
  }
}
