using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>The latest investigation of an incident, with the readers that the JSON of a result leaves out.</summary>
internal sealed record StoredInvestigation(string Id, string Cluster, InvestigationResult Result, ReportReaders Readers)
{
    [Limit("Stored investigations per cluster")]
    private const int MaxInvestigations = 500;

    public static readonly DocumentKind<StoredInvestigation> Kind = new(
        "investigation",
        InvestigationJson.Default.StoredInvestigation
    )
    {
        Id = investigation => investigation.Id,
        IsCached = false,
        Retention = new(MaxInvestigations, investigation => investigation.Result.StartedAt),
        Cluster = investigation => investigation.Cluster,
        ClusterLabel = "Investigations",
    };

    public static StoredInvestigation Create(string id, string cluster, InvestigationResult result) =>
        new(id, cluster, result, result.Readers);

    /// <summary>Use it instead of <see cref="Result"/>, which everyone could read.</summary>
    public InvestigationResult ToResult() => Result with { Readers = Readers };
}
