namespace Jarvis.Safety;

/// <summary>The words that differ between the verdicts on a schedule and on a power plan.</summary>
/// <param name="Noun">The name for the caller.</param>
/// <param name="Renewal">The sentence that tells how to get a new approval.</param>
internal sealed record ScheduleTerms(string Noun, string Renewal)
{
    public static ScheduleTerms Schedule { get; } = new("schedule", "Create the schedule again.");
    public static ScheduleTerms PowerPlan { get; } = new("power plan", "Set up the power plan again.");
}
