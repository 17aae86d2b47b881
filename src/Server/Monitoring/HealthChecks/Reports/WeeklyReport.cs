using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.HealthChecks.Audit;

namespace Jarvis.Server.Monitoring.HealthChecks.Reports;

/// <summary>The state of every cluster, and what happened in the last seven days.</summary>
public sealed record WeeklyReport(DateTimeOffset From, DateTimeOffset To, IReadOnlyList<WeeklyClusterReport> Clusters);

/// <summary>One cluster in the weekly report.</summary>
public sealed record WeeklyClusterReport
{
    public required string Cluster { get; init; }
    public required string Name { get; init; }

    /// <summary>The current health, in a sentence.</summary>
    public required string Health { get; init; }

    /// <summary>When the last health check finished. Null if none has run, so that the findings are unknown.</summary>
    public required DateTimeOffset? CheckedAt { get; init; }
    public required int IncidentsOpened { get; init; }
    public required int IncidentsResolved { get; init; }
    public required int FindingsFixed { get; init; }
    public required IReadOnlyList<WeeklyStorageUsage> Storages { get; init; }

    /// <summary>The open findings by kind, most important first.</summary>
    public required IReadOnlyList<WeeklyFindingGroup> Findings { get; init; }
    public required IReadOnlyList<WeeklyIgnoredFinding> Ignored { get; init; }
    public required IReadOnlyList<UnreadAuditData> NotChecked { get; init; }
}

/// <summary>A storage and the fraction of it that is used, which is null if unknown.</summary>
public sealed record WeeklyStorageUsage(string Storage, double? Usage);

/// <summary>The findings of one kind. <c>Count</c> can exceed the number of listed items.</summary>
public sealed record WeeklyFindingGroup(
    string Kind,
    string Title,
    string Impact,
    string Fix,
    int Count,
    IReadOnlyList<WeeklyFinding> Items
);

/// <summary>A finding. <c>IsNew</c> means that it was found in the report's period.</summary>
public sealed record WeeklyFinding(string Id, string Summary, bool IsNew, IReadOnlyList<Evidence> Evidence);

public sealed record WeeklyIgnoredFinding(string Id, string Summary, string By, string Reason);

/// <summary>The e-mail channels for which the report was queued.</summary>
public sealed record WeeklyReportRecipients(IReadOnlyList<string> Channels);
