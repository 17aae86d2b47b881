namespace Jarvis.Server.Monitoring.Detection;

/// <summary>The inputs of an evaluation other than the cluster state.</summary>
/// <param name="Elapsed">The monotonic time.</param>
/// <param name="Now">The wall-clock time.</param>
/// <param name="FindMaintenance">
/// Given a target and its node, describes the active maintenance window, or returns null if there is none.
/// </param>
internal sealed record EvaluationContext(
    TimeSpan Elapsed,
    DateTimeOffset Now,
    Func<string, string?, string?> FindMaintenance
)
{
    public static EvaluationContext WithoutMaintenance(TimeSpan at, DateTimeOffset now) =>
        new(at, now, static (_, _) => null);
}
