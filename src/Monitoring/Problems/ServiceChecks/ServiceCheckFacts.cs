using System.Text.Json.Serialization;

namespace Jarvis.Monitoring.Problems;

/// <summary>The check that an alert of a guest is about. An alert of data formats 1 to 5 can have several.</summary>
internal sealed record ServiceCheckFacts(IReadOnlyList<ServiceCheckProblem> Checks);

internal sealed record ServiceCheckProblem(string Name, string Problem, DateTimeOffset? CheckedAt)
{
    /// <inheritdoc cref="ServiceCheck.FormerNames"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? FormerNames { get; init; }
}
