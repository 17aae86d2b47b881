using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Lists the steps of a job for channels that show a plan as text. The gate has escaped each text to one line.</summary>
internal static class JobPlanText
{
    /// <summary>Returns one line for each step and one for each of its changes. Empty for a plan without steps.</summary>
    public static IEnumerable<string> ListSteps(ShownPlan plan) =>
        (plan.Steps ?? []).SelectMany(
            (step, index) =>
                step
                    .Changes.Where(change => !change.NamesSubject)
                    .Select(change => $"  {change.Describe()}")
                    .Prepend($"Step {index + 1}{(step.IsIrreversible ? " (cannot be undone)" : "")}: {step.Summary}")
        );
}
