namespace Jarvis.Server.Monitoring;

/// <summary>Something that is wrong at this moment, as one look finds it. What the looks find again and again is one <see cref="Alert"/>.</summary>
internal sealed record Condition(
    string Kind,
    string Target,
    string? Node,
    string Name,
    AlertSeverity Severity,
    string Summary,
    IReadOnlyList<Evidence> Why
)
{
    /// <summary>The condition that this one follows from.</summary>
    public (string Kind, string Target)? Follows { get; init; }

    /// <summary>Its summary holds numbers that differ from look to look, which alone is no news.</summary>
    public bool Moves { get; init; }

    public (string Kind, string Target) Key => (Kind, Target);
}
