package parley.acceptance.scenarios;

import org.junit.jupiter.api.Tag;
import parley.acceptance.cluster.InLaboratory;

/**
 * Operators can do what design/operators/README.md says, and hosts heal by themselves, whoever else
 * does.
 */
@InLaboratory
@Tag("operations")
class OperationsIT extends SharedHosts
    implements CommandLine, Operators, OwnNames, Recoveries, Supervision, LostHosts {}
