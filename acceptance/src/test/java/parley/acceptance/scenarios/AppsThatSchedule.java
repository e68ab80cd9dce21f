package parley.acceptance.scenarios;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mastodon.py and masto schedule posts, and list, move and cancel them. */
interface AppsThatSchedule extends Apps {
  String SCHEDULE_IN_PYTHON =
      """
      from datetime import datetime, timedelta, timezone
      phone, laptop = sign_in('py-planner', here), sign_in('py-planner', elsewhere)
      tomorrow = datetime.now(timezone.utc).replace(microsecond=0) + timedelta(days=1)
      planned = phone.status_post('When?', scheduled_at=tomorrow, poll=phone.make_poll(['Mon', 'Tue'], 3600))
      assert (planned.scheduled_at, planned.params.text, planned.params.poll.options) == (tomorrow, 'When?', ['Mon', 'Tue']), planned
      assert [each.id for each in laptop.scheduled_statuses()] == [planned.id]
      later = tomorrow + timedelta(hours=1)
      laptop.scheduled_status_update(planned, later)
      assert phone.scheduled_status(planned).scheduled_at == later
      phone.scheduled_status_delete(planned)
      assert laptop.scheduled_statuses() == [] and laptop.account_statuses(laptop.me()) == []
      print('done')
      """;

  String SCHEDULE_IN_JAVASCRIPT =
      """
      const phone = await signIn('js-planner', here);
      const laptop = await signIn('js-planner', elsewhere);
      const inDays = days => new Date(Math.floor(Date.now() / 1000 + days * 86400) * 1000).toISOString();
      await phone.v1.accounts.updateCredentials({ locked: true });
      const planned = await phone.v1.statuses.create({ status: 'Later', visibility: 'private', scheduledAt: inDays(1) });
      assert.deepEqual([planned.params.text, planned.params.visibility], ['Later', 'private']);
      assert.deepEqual(await laptop.v1.scheduledStatuses.list(), [planned]);
      const own = laptop.v1.scheduledStatuses.$select(planned.id);
      const scheduledAt = inDays(2);
      assert.equal((await own.update({ scheduledAt })).scheduledAt, scheduledAt);
      await assert.rejects(own.update({ scheduledAt: inDays(-1) }), { statusCode: 422 });
      await own.remove();
      await assert.rejects(own.fetch(), { statusCode: 404 });
      console.log('done');
      """;

  @Test
  default void aLibrarySchedulesAPoll(@TempDir Path folder) throws Exception {
    Apps.assumeMastodonPy(folder);
    newUser("py-planner");
    assertDone(List.of(PYTHON, "-c", SIGN_IN + SCHEDULE_IN_PYTHON), folder);
  }

  @Test
  default void aWebAppSchedulesAPostForFollowers(@TempDir Path folder) throws Exception {
    newUser("js-planner");
    assertDone(Apps.masto(SCHEDULE_IN_JAVASCRIPT, folder), folder);
  }
}
