using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>How much a warning matters for the decision to approve a plan.</summary>
public enum WarningSeverity
{
    /// <summary>Explains how the action works. Ignoring it does no harm.</summary>
    Note,

    /// <summary>The action interrupts something, may fail, or needs a step afterwards.</summary>
    Warning,

    /// <summary>The action deletes or discards data, or can do so.</summary>
    DataLoss,
}

/// <summary>A warning of a plan. A plain string converts to one of <see cref="WarningSeverity.Warning"/>.</summary>
public sealed record PlanWarning(string Text, WarningSeverity Severity = WarningSeverity.Warning)
{
    public CauseCode? Cause { get; init; }

    /// <summary>
    /// Identifies a warning about data loss whose text a <see cref="StepOutline"/> cannot know. A job compares this
    /// instead of the text.
    /// </summary>
    public string? Key { get; init; }

    /// <summary>
    /// The display name of the guest that the warning is about. Needed only if the text does not contain it, or if the
    /// guest is not a target.
    /// </summary>
    public string? About { get; init; }

    /// <summary>The text for several guests with this warning, with <c>{0}</c> in place of their names.</summary>
    public string? Plural { get; init; }

    /// <summary>Whether the warning announces downtime or a risk of it. No client collapses it.</summary>
    public bool IsDowntime { get; init; }

    /// <summary>The resource whose remaining amount the warning states.</summary>
    [JsonIgnore]
    public ResourceUse? Uses { get; init; }

    /// <summary>The node or guest whose protection the warning reports.</summary>
    [JsonIgnore]
    public Target? ProtectedTarget { get; init; }

    /// <summary>The guest that the call selects but the plan leaves out, if the warning is about one.</summary>
    public SkippedGuest? Skipped { get; init; }

    /// <summary>Whether the plan leaves out a part of the request. A scheduled run then counts as incomplete.</summary>
    public bool IsOmission { get; init; }

    /// <inheritdoc cref="ShownWarning.Step"/>
    public int? Step { get; init; }

    /// <summary>The ID of the storage that the call writes to, if the warning is about its free space.</summary>
    public string? Storage { get; init; }

    /// <summary>The VMIDs of the guests whose data goes to <see cref="Storage"/>. Null stands for the call's only guest.</summary>
    public IReadOnlyList<int>? StorageGuests { get; init; }

    public static implicit operator PlanWarning(string text) => FromString(text);

    public static PlanWarning FromString(string text) => new(text);

    public static PlanWarning Note(string text) => new(text, WarningSeverity.Note);

    public static PlanWarning DataLoss(string text) => new(text, WarningSeverity.DataLoss);

    public static PlanWarning Downtime(string text) => new(text) { IsDowntime = true };

    public static PlanWarning Skip(int vmid, string displayName, string reason, CauseCode? cause) =>
        Omission($"Skipped {displayName}: {reason}", cause) with
        {
            Skipped = new(vmid, reason),
            About = displayName,
        };

    public static PlanWarning Omission(string text, CauseCode? cause = null) =>
        new(text) { Cause = cause, IsOmission = true };
}

public sealed record SkippedGuest(int Vmid, string Reason);

/// <summary>A warning as it is shown to the approver.</summary>
public sealed record ShownWarning(string Text, WarningSeverity Severity, CauseCode? Cause)
{
    /// <inheritdoc cref="PlanWarning.IsDowntime"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDowntime { get; init; }

    /// <summary>The guests that the call selects but the plan leaves out, if the warning is about those.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<int>? SkippedVmids { get; init; }

    /// <inheritdoc cref="PlanWarning.IsOmission"/>
    [JsonIgnore]
    public bool IsOmission { get; init; }

    /// <summary>The number of the step that has this warning, in the list of a whole job. The first step is 1.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Step { get; init; }

    /// <summary>The numbers of the steps, if several have this warning. None of them then lists it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<int>? Steps { get; init; }
}
