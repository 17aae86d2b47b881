using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>A schedule and its standing approval.</summary>
internal sealed record StoredSchedule
{
    public static readonly DocumentKind<StoredSchedule> Kind = new("schedule", SchedulesJson.Default.StoredSchedule)
    {
        Id = schedule => schedule.Id,
        Cluster = schedule => schedule.Cluster,
        ClusterLabel = "Schedules and their runs",
    };

    public required string Id { get; init; }

    /// <summary>Empty for a tool that acts outside any cluster.</summary>
    public required string Cluster { get; init; }
    public required string Tool { get; init; }

    /// <summary>The names of the targets, for display. Those of a selector are updated by each run.</summary>
    public required string Targets { get; init; }

    /// <summary>The names of all guests that the selector has matched so far, by VMID.</summary>
    public required IReadOnlyDictionary<int, string> Selection { get; init; }

    /// <summary>The approval that the gate issued.</summary>
    public required ScheduleApproval Approval { get; init; }

    /// <inheritdoc cref="ScheduleTiming.Text"/>
    public required string Schedule { get; init; }
    public required string TimeZone { get; init; }
    public required string Owner { get; init; }

    /// <summary>Whether the owner's account was deleted. A later account with that name is not the owner.</summary>
    public bool OwnerDeleted { get; init; }

    /// <summary>The creator's scope when the schedule was approved. Null for unrestricted access.</summary>
    public AccessScope? Scope { get; init; }
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>Null while the schedule is paused, and after its last run.</summary>
    public DateTimeOffset? NextRunAt { get; init; }
    public bool Paused { get; init; }

    /// <summary>Why the schedule can never run again. Null if it can.</summary>
    public string? PausedReason { get; init; }

    public bool IsCreatorOrApprover(string user) => Owner == user || Approval.ApprovedBy == user;

    /// <summary>Returns the schedule stopped for good, because the account of its creator or approver was deleted.</summary>
    public StoredSchedule Disown(string user)
    {
        var relation = user == Owner ? "creator" : "approver";
        return this with
        {
            OwnerDeleted = OwnerDeleted || user == Owner,
            PausedReason = PausedReason
                ?? $"The account of its {relation}, {user}, was deleted. Create the schedule again.",
            Paused = Paused || NextRunAt is not null,
            NextRunAt = null,
        };
    }

    /// <exception cref="FormatException">The server no longer knows the time zone.</exception>
    public ScheduleTiming GetTiming() => ScheduleTiming.FromStored(Schedule, TimeZone);

    /// <summary>Null if the time zone is missing, as after the data folder was moved to another host.</summary>
    public ScheduleTiming? TryGetTiming()
    {
        try
        {
            return GetTiming();
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
