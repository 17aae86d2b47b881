using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace Jarvis.Automation.Schedules;

/// <summary>A schedule and its standing approval.</summary>
internal sealed class ScheduleEntity : IClusterOwned
{
    public required string Id { get; set; }

    /// <summary>Empty for a tool that acts outside any cluster.</summary>
    public required string Cluster { get; set; }
    public required string Tool { get; set; }

    /// <summary>The names of the targets, for display. Those of a selector are updated by each run.</summary>
    public required string Targets { get; set; }

    /// <summary>The names of all guests that the selector has matched so far, by VMID, as JSON.</summary>
    public string? Selection { get; set; }

    /// <summary>The approval that the gate issued, as JSON.</summary>
    public required string Approval { get; set; }

    /// <inheritdoc cref="ScheduleTiming.Text"/>
    public required string Schedule { get; set; }
    public required string TimeZone { get; set; }
    public required string Owner { get; set; }

    /// <summary>Whether the owner's account was deleted. A later account with that name is not the owner.</summary>
    public bool OwnerDeleted { get; set; }

    /// <summary>The creator's scope when the schedule was approved, as JSON. Null for unrestricted access.</summary>
    public string? Scope { get; set; }
    public required DateTimeOffset CreatedAt { get; set; }

    /// <summary>Null while the schedule is paused, and after its last run.</summary>
    public DateTimeOffset? NextRunAt { get; set; }
    public bool Paused { get; set; }

    /// <summary>Why the schedule can never run again. Null if it can.</summary>
    public string? PausedReason { get; set; }

    public ScheduleApproval GetApproval() =>
        JsonSerializer.Deserialize(Approval, ScheduleApprovalJson.Default.ScheduleApproval)!;

    /// <summary>Stops the schedule for good, because the account of its creator or approver was deleted.</summary>
    public void Disown(string user)
    {
        OwnerDeleted |= user == Owner;
        var relation = user == Owner ? "creator" : "approver";
        PausedReason ??= $"The account of its {relation}, {user}, was deleted. Create the schedule again.";
        Paused |= NextRunAt is not null;
        NextRunAt = null;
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

    internal sealed class Configuration : IEntityTypeConfiguration<ScheduleEntity>
    {
        public void Configure(EntityTypeBuilder<ScheduleEntity> builder)
        {
            builder.ToTable("schedules");
            builder.Property(e => e.OwnerDeleted).HasDefaultValue(false);
        }
    }
}
