using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Clusters;

/// <summary>The overall health of a cluster.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<HealthLevel>))]
public enum HealthLevel
{
    /// <summary>The cluster is unreachable, paused or not visible to the token, or alerts cannot be read.</summary>
    Unknown,

    /// <summary>No problem is known, but the first checks have not finished.</summary>
    Checking,
    Healthy,
    Warning,
    Critical,
}

/// <summary>A cluster's health with total counts. Contains no untrusted text, so it is safe in prompts and trusted tool results.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Level">The overall health.</param>
/// <param name="Summary">One or two sentences that explain the level.</param>
/// <param name="FirstChecksFinished">Whether every kind of check has run since monitoring of this cluster started.</param>
/// <param name="ProblemCount">Open problems, including those of backup servers and of Jarvis itself. One cause counts once.</param>
/// <param name="AlertCount">All open alerts, including acknowledged and silenced ones.</param>
/// <param name="IncidentCount">Open incidents.</param>
/// <param name="PendingFixCount">Proposed fixes that await approval.</param>
/// <param name="UncheckedCount">Items that could not be checked, whether or not the cause is an error.</param>
public sealed record HealthState(
    string Cluster,
    HealthLevel Level,
    string Summary,
    bool FirstChecksFinished,
    [Unit(UnitKind.Count)] int ProblemCount,
    [Unit(UnitKind.Count)] int AlertCount,
    [Unit(UnitKind.Count)] int IncidentCount,
    [Unit(UnitKind.Count)] int PendingFixCount,
    [Unit(UnitKind.Count)] int UncheckedCount
)
{
    /// <summary>Whether the cluster is unreachable because Jarvis has shut it down.</summary>
    public bool IsShutDown { get; init; }
}

/// <summary>One reason why a cluster is not healthy.</summary>
/// <param name="Level">Warning or critical.</param>
/// <param name="Target"><c>node/NAME</c>, <c>guest/VMID</c>, <c>storage/ID</c> or <c>cluster</c>.</param>
/// <param name="Title">A short statement without untrusted text and without a final period.</param>
/// <param name="Detail">The alert's or incident's summary. May contain untrusted text.</param>
/// <param name="IncidentId">The open incident for this problem.</param>
public sealed record HealthProblem(HealthLevel Level, string Target, string Title, string? Detail, string? IncidentId)
{
    /// <summary>The ID under <c>/api/problems</c>.</summary>
    public string Id { get; init; } = "";
}

/// <summary>A proposed fix. <c>ApprovalId</c> is set once a user has opened the proposal.</summary>
public sealed record PendingFix(string IncidentId, string Problem, string Action, string? ApprovalId);

/// <summary>A health state with its worst problems and oldest pending fixes. The lists are limited; the state has the totals.</summary>
public sealed record HealthDetails(
    HealthState State,
    IReadOnlyList<HealthProblem> Problems,
    IReadOnlyList<PendingFix> PendingFixes
);
