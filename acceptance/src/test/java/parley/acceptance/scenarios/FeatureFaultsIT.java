package parley.acceptance.scenarios;

import org.junit.jupiter.api.Tag;
import parley.acceptance.cluster.InLaboratory;

/** Clips and sign-up sheets stay whole while hosts die. */
@InLaboratory
@Tag("operations")
class FeatureFaultsIT extends SharedHosts implements LostClips, LastPlaces {}
