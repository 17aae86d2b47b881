using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>
/// A problem found by one evaluation. The same condition in consecutive evaluations maps to one <see cref="Alert"/>.
/// </summary>
internal sealed record AlertCondition(
    string Kind,
    string Target,
    string? Node,
    string Name,
    AlertSeverity Severity,
    string Summary,
    IReadOnlyList<Evidence> Evidence
)
{
    /// <summary>The key of the condition that causes this one.</summary>
    public (string Kind, string Target)? Parent { get; init; }

    /// <summary>
    /// The summary contains numbers that change between evaluations. Such a change alone does not update the alert.
    /// </summary>
    public bool HasVolatileSummary { get; init; }

    public (string Kind, string Target) Key => (Kind, Target);
}
