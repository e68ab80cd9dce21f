package parley.acceptance.scenarios;

/** People use Parley through programs that others made. */
class AppsIT extends SharedHosts
    implements Apps, AppsOfMembers, AppsInTalks, AppsThatEdit, AppsThatRing {}
