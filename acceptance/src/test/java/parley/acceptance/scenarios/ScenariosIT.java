package parley.acceptance.scenarios;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import parley.acceptance.cluster.InLaboratory;

/** Users notice nothing of what breaks. */
@InLaboratory
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScenariosIT extends SharedHosts
    implements Cuts,
        WrongClocks,
        LostFrontends,
        Sleepers,
        Monitoring,
        Strangers,
        OneTimeCodes,
        ScheduledPosts {}
