using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The facts of a <see cref="AlertKinds.MassCrash"/> alert. They include the guests that have recovered.</summary>
/// <param name="Count">The number of guests.</param>
/// <param name="Nodes">Their nodes, sorted.</param>
/// <param name="BeganAt">When the latest series of stops began.</param>
/// <param name="GrewAt">When the last guest was added.</param>
internal sealed record MassCrashFacts(
    int Count,
    IReadOnlyList<string> Nodes,
    DateTimeOffset BeganAt,
    DateTimeOffset GrewAt
)
{
    /// <summary>The operations after which the guests did not restart. Null if any guest stopped without one.</summary>
    public IReadOnlyList<string>? Interruptions { get; init; }

    public string CreateTitle() =>
        $"{Plural.Format(Count, "guest")} {(Interruptions is null ? "stopped unexpectedly" : "did not restart")}";
}
