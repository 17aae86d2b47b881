using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>
/// The standing approval of a schedule. The kernel issues it as <see cref="ToolRun.ScheduleApproval"/>, the host
/// stores it and passes it with every run, and the gate refuses any call that it does not cover.
/// </summary>
public sealed record ScheduleApproval
{
    public required string Tool { get; init; }

    /// <summary>The arguments as canonical JSON, with guest names resolved to VMIDs.</summary>
    public required string Arguments { get; init; }

    /// <summary>The tier of the call when it was approved.</summary>
    public required Tier Tier { get; init; }

    /// <summary>The guests that the call named or selected when it was approved.</summary>
    public required IReadOnlyList<PinnedGuest> Guests { get; init; }

    /// <summary>What the approver consented to in <see cref="Plan.OnSchedule"/>. Null if the call had no such plan.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Binds { get; init; }

    /// <summary>The approval of each step if the call runs a job, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ScheduleApproval>? Steps { get; init; }

    /// <summary>Whether the call needed no passphrase because its targets were simulated. It never runs on real ones.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSimulated { get; init; }

    public string ApprovedBy { get; init; } = "";

    /// <summary>Whether a user other than the creator approved the schedule.</summary>
    public bool ApprovedBySecondPerson { get; init; }
}

/// <summary>A guest and the value that distinguishes it from a later guest with the same VMID.</summary>
public sealed record PinnedGuest(Target Target, string Identity);
