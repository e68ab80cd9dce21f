package parley.acceptance.scenarios;

import org.junit.jupiter.api.Tag;

/** People use the page, also while hosts break. */
@Tag("system")
class BrowsersIT extends SharedHosts
    implements AttachmentsOnThePage,
        Browsers,
        ChoosingLanguage,
        Communities,
        Corrections,
        GroupsOnThePage,
        Filtering,
        FindingPeople,
        Messages,
        OwnTimelines,
        Ringing,
        SignUpSheets,
        UnsavedInput {}
