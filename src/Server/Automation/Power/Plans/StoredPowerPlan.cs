using System.Text.Json;
using Jarvis.Safety;

namespace Jarvis.Server.Automation.Power.Plans;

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
    /// <summary>Null while mains power is back. It outlasts a restart of Jarvis, unlike the UPS's own status.</summary>
    public DateTimeOffset? OnBatterySince { get; init; }

    /// <summary>The shutdown condition that was met. It holds until power returns, although the runtime grows as guests stop.</summary>
    public string? ShutdownReason { get; init; }
    public bool IsEarlyStopDone { get; init; }

    /// <summary>Whether the plan, in report-only mode, has reported that it would shut down.</summary>
    public bool IsShutdownReported { get; init; }

    /// <summary>The last refusal that was reported, so that retries do not repeat the message.</summary>
    public string? ReportedRefusal { get; init; }
}
