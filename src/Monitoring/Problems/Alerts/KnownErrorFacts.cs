using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>The fix that the catalog of known errors offers for an alert.</summary>
internal sealed record KnownErrorFacts(OfferedFix? Offer)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FixCommand? Command { get; init; }
}
