package parley.acceptance.scenarios;

import org.junit.jupiter.api.Tag;
import parley.acceptance.cluster.InLaboratory;

/** Users notice nothing of what breaks. */
@InLaboratory
@Tag("system")
class ScenariosIT extends SharedHosts
    implements Cuts,
        WrongClocks,
        LostFrontends,
        Sleepers,
        Monitoring,
        Strangers,
        OneTimeCodes,
        ScheduledPosts {}
