using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>A power plan and its standing approval. Its settings are the approved arguments, and exist nowhere else.</summary>
internal sealed record StoredPowerPlan(
    ScheduleApproval Approval,
    string Owner,
    Guid? OwnerId,
    DateTimeOffset CreatedAt,
    PowerPlanMode Mode
)
{
    /// <summary>Why the plan can never run again. Null if it can.</summary>
    public string? DisabledReason { get; init; }

    public PowerPlanArguments GetArguments() =>
        JsonSerializer.Deserialize(Approval.Arguments, PowerPlanArgumentsJson.Default.PowerPlanArguments)!;

    /// <summary>The gate checks that the owner is still an administrator.</summary>
    public Caller.PowerPlan CreateCaller(string cluster) =>
        new()
        {
            Id = cluster,
            Owner = Owner,
            AccountId = OwnerId,
            Role = Role.Admin,
            Approval = Approval,
        };
}

/// <summary>A power cut, from its beginning until the power plan has nothing left to do.</summary>
internal sealed record PowerOutage(DateTimeOffset StartedAt)
{
    /// <summary>The UPSes that are on battery, or just were.</summary>
    public IReadOnlyList<UpsCut> Cuts { get; init; } = [];

    /// <summary>Whether the plan's other UPSes have so far made up for those on battery, so that the outage has not begun.</summary>
    public bool IsBridged { get; init; }

    /// <summary>The latest <see cref="PowerFacts.BootedAt"/>, which a failed poll of the cluster must not undo.</summary>
    public DateTimeOffset? BootedAt { get; init; }

    /// <summary>Since when too few UPSes have had mains power. Null while enough have.</summary>
    public DateTimeOffset? OnBatterySince { get; init; }

    /// <summary>Why the shutdown is due, or null.</summary>
    public string? ShutdownReason { get; init; }
    public bool IsEarlyStopDone { get; init; }

    /// <summary>Whether the plan, in report-only mode, has reported that it would shut down.</summary>
    public bool IsShutdownReported { get; init; }

    /// <summary>The last refusal that was reported, so that retries do not repeat the message.</summary>
    public string? ReportedRefusal { get; init; }
}
