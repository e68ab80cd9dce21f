package parley.acceptance.scenarios;

import org.junit.jupiter.api.Tag;

/** People use Parley through programs that others made. */
@Tag("operations")
class AppsIT extends SharedHosts
    implements Apps,
        AppsOfMembers,
        AppsInTalks,
        AppsInGroups,
        AppsThatEdit,
        AppsThatQuote,
        AppsWithPolls,
        AppsWithLocks,
        AppsWithProfiles,
        AppsThatSchedule,
        AppsThatRing {}
