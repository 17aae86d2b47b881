using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Reports;

/// <summary>The state of every cluster, and what happened in the last seven days.</summary>
public sealed record WeeklyReport(DateTimeOffset From, DateTimeOffset To, IReadOnlyList<WeeklyClusterReport> Clusters)
{
    /// <summary>The time zone of the days.</summary>
    public string TimeZone { get; init; } = TimeZoneInfo.Utc.Id;

    /// <summary>The new problems of all clusters. That of a UPS or backup server is listed with each, and counted once.</summary>
    [Unit(UnitKind.Count)]
    public int NewProblems { get; init; }
}

/// <summary>One cluster in the weekly report.</summary>
public sealed record WeeklyClusterReport
{
    public required string Cluster { get; init; }
    public required string Name { get; init; }

    /// <summary>The current health, in a sentence.</summary>
    public required string Health { get; init; }

    /// <summary>When the last health check finished. Null if none has run, so that the recommendations are unknown.</summary>
    public required DateTimeOffset? CheckedAt { get; init; }

    /// <summary>The problems that began in the week, as the Problems page counts them.</summary>
    [Unit(UnitKind.Count)]
    public int NewProblems { get; init; }

    /// <summary>The problems and backup tasks by day, oldest first.</summary>
    public IReadOnlyList<WeeklyDay> Days { get; init; } = [];

    /// <summary>The worst of the new problems. <c>NewProblems</c> can exceed their number.</summary>
    public IReadOnlyList<WeeklyProblem> Problems { get; init; } = [];

    /// <summary>How long Jarvis could not reach the cluster. It counts against a node only if the node was off.</summary>
    [Unit(UnitKind.Seconds)]
    public long UnreachableSeconds { get; init; }

    [Unit(UnitKind.Count)]
    public required int RecommendationsFixed { get; init; }
    public required IReadOnlyList<WeeklyStorageUsage> Storages { get; init; }

    /// <summary>The open recommendations by kind, most important first.</summary>
    public required IReadOnlyList<WeeklyRecommendationGroup> Recommendations { get; init; }
    public required IReadOnlyList<WeeklyIgnoredRecommendation> Ignored { get; init; }
    public required IReadOnlyList<UnreadAuditData> NotChecked { get; init; }
    public required IReadOnlyList<WeeklyAvailability> Nodes { get; init; }

    /// <summary>The guests' service checks, least available first.</summary>
    public required IReadOnlyList<WeeklyAvailability> Services { get; init; }

    /// <summary>Null if the backups cannot be read.</summary>
    public required WeeklyBackups? Backups { get; init; }

    /// <summary>The problems that a fix by Jarvis resolved, newest first. <c>FixCount</c> can exceed their number.</summary>
    public required IReadOnlyList<WeeklyFix> Fixes { get; init; }

    [Unit(UnitKind.Count)]
    public required int FixCount { get; init; }

    /// <summary>The three most important kinds of recommendations.</summary>
    public required IReadOnlyList<WeeklyTopRecommendation> TopRecommendations { get; init; }
}

/// <summary>The availability of a node or service while it was measured. Time without data counts neither way.</summary>
/// <param name="Name">The node, or the check and its guest.</param>
/// <param name="Availability">From 0 to 1. Null if there is no data.</param>
/// <param name="Measured">The fraction of the period for which there is data.</param>
public sealed record WeeklyAvailability(
    string Name,
    [Unit(UnitKind.Fraction)] double? Availability,
    [Unit(UnitKind.Fraction)] double Measured
);

/// <summary>The backups of the period, and the protection of the guests now.</summary>
/// <param name="Summary">The figures in sentences.</param>
/// <param name="Succeeded">The backup tasks that succeeded. A job has one task per node. Null if no task was found.</param>
/// <param name="Failed">The backup tasks that failed, without cancelled ones. Null if no task was found.</param>
/// <param name="Unprotected">The guests without a good, recent backup.</param>
public sealed record WeeklyBackups(
    string Summary,
    [Unit(UnitKind.Count)] int? Succeeded,
    [Unit(UnitKind.Count)] int? Failed,
    IReadOnlyList<string> Unprotected
)
{
    /// <summary>The guests with a good, recent backup.</summary>
    [Unit(UnitKind.Count)]
    public int ProtectedGuests { get; init; }

    /// <summary>The guests whose backups are unknown.</summary>
    [Unit(UnitKind.Count)]
    public int UnknownGuests { get; init; }
}

/// <summary>The problems and backup tasks that began on one day. <c>Date</c> is a date such as 2026-01-31.</summary>
public sealed record WeeklyDay(
    string Date,
    [Unit(UnitKind.Count)] int NewProblems,
    [Unit(UnitKind.Count)] int BackupsSucceeded,
    [Unit(UnitKind.Count)] int BackupsFailed
);

/// <summary>A problem that began in the period. <c>EndedAt</c> is null while it is open.</summary>
public sealed record WeeklyProblem(string Id, string Title, DateTimeOffset Since, DateTimeOffset? EndedAt);

/// <summary>An incident, and the action that resolved it.</summary>
public sealed record WeeklyFix(string Incident, DateTimeOffset At, string Problem, string Action);

/// <summary>A kind of recommendation. <c>Summary</c> describes the first of its <c>Count</c> recommendations.</summary>
public sealed record WeeklyTopRecommendation(
    string Title,
    string Summary,
    [Unit(UnitKind.Count)] int Count,
    string Impact,
    string Fix
);

/// <summary>A storage and the fraction of it that is used, which is null if unknown.</summary>
public sealed record WeeklyStorageUsage(string Storage, [Unit(UnitKind.Fraction)] double? Usage)
{
    /// <summary>The change of the used space since <see cref="ChangeSince"/>. Null if there is less than a day of history.</summary>
    [Unit(UnitKind.Bytes)]
    public long? ChangeBytes { get; init; }

    /// <summary>The first measurement in the period.</summary>
    public DateTimeOffset? ChangeSince { get; init; }

    /// <summary>Null unless the storage grows steadily.</summary>
    [Unit(UnitKind.Days)]
    public double? DaysUntilFull { get; init; }
}

/// <summary>The recommendations of one kind. <c>Count</c> can exceed the number of listed items.</summary>
public sealed record WeeklyRecommendationGroup(
    string Kind,
    string Title,
    string Impact,
    string Fix,
    [Unit(UnitKind.Count)] int Count,
    IReadOnlyList<WeeklyRecommendation> Items
)
{
    /// <inheritdoc cref="Recommendation.CountAffected"/>
    internal int AffectedCount { get; init; }
}

/// <summary>A recommendation. <c>IsNew</c> means that it was found in the report's period.</summary>
public sealed record WeeklyRecommendation(string Id, string Summary, bool IsNew, IReadOnlyList<Evidence> Evidence);

public sealed record WeeklyIgnoredRecommendation(string Id, string Summary, string By, string Reason);

/// <summary>The e-mail channels for which the report was queued.</summary>
public sealed record WeeklyReportRecipients(IReadOnlyList<string> Channels);
