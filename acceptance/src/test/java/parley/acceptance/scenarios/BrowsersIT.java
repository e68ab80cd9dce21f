package parley.acceptance.scenarios;

/** People use the page, also while hosts break. */
class BrowsersIT extends SharedHosts
    implements Browsers, Communities, Corrections, Messages, Ringing {}
