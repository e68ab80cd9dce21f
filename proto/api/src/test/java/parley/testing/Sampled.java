package parley.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Selects the sample that {@code make test} runs: some cases of a slow parameterized test, or a
 * test of a class that is tagged {@code exhaustive}. {@code make exhaustive} and {@code make test
 * ONLY=…} run everything.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("sampled")
@ExtendWith(Sampled.Condition.class)
public @interface Sampled {
  /** The cases of the sample, numbered from 1 as in the reports. */
  int[] value() default 1;

  /** Skips the other cases if the parameter {@code test.sample} is set. Thread-safe. */
  final class Condition implements ExecutionCondition {
    private static final Pattern CASE = Pattern.compile("invocation:#(\\d+)]$");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      Matcher number = CASE.matcher(context.getUniqueId());
      if (context.getConfigurationParameter("test.sample").isEmpty() || !number.find()) {
        return ConditionEvaluationResult.enabled("not sampled");
      }
      int[] sample = context.getRequiredTestMethod().getAnnotation(Sampled.class).value();
      // summarize_tests.sh recognizes the second reason.
      return Arrays.stream(sample).anyMatch(one -> one == Integer.parseInt(number.group(1)))
          ? ConditionEvaluationResult.enabled("in the sample")
          : ConditionEvaluationResult.disabled("outside the sample; make exhaustive runs it");
    }
  }
}
