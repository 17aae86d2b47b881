using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>An observed value with its label and its threshold or expected value, formatted for display.</summary>
public sealed record Evidence(string Label, string Value, string? Expected = null, DateTimeOffset? At = null)
{
    internal Evidence(string label, LiveText value, string? expected = null, DateTimeOffset? at = null)
        : this(label, value.Text, expected, at) => Mentions = value.Mentions;

    /// <summary>Where the value refers to guests. For the monitor's own use.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Mentions { get; init; }

    /// <summary>Where the label refers to guests. For the monitor's own use.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? LabelMentions { get; init; }

    internal LiveText LiveValue
    {
        get => new(Value, Mentions);
        init => (Value, Mentions) = (value.Text, value.Mentions);
    }

    internal LiveText LiveLabel
    {
        get => new(Label, LabelMentions);
        init => (Label, LabelMentions) = (value.Text, value.Mentions);
    }

    /// <summary>What the value is. The label is only for display.</summary>
    public EvidenceKind Kind { get; init; }

    /// <summary>The disk that the value describes, such as <c>scsi0</c>. Not stored.</summary>
    internal string? Slot { get; init; }

    /// <summary>What a command or button needs to name the evidence's subject, if the label is not enough. Not stored.</summary>
    internal AlertItem? Item { get; init; }

    /// <summary>A task's ID is for a link to its log, and is never shown as text.</summary>
    internal bool IsTaskId => Value.StartsWith("UPID:", StringComparison.Ordinal);

    /// <summary>Whether this is a fact to show, rather than a cause, advice or a link.</summary>
    internal bool IsFact => !IsTaskId && Kind is not (EvidenceKind.Advice or EvidenceKind.Cause);

    internal static Evidence ForDisk(string slot, string value) => new(slot, value) { Slot = slot };

    internal static Evidence ForMismatch(string label, string value, string? expected, DateTimeOffset? at = null) =>
        new(label, value, expected, at) { Kind = EvidenceKind.Mismatch };

    internal static Evidence ForState(string state, string expected, DateTimeOffset? at = null) =>
        new("state", state, expected, at) { Kind = EvidenceKind.State };

    internal static Evidence ForFailure(string label, string error, DateTimeOffset? at) =>
        new(label, error, "OK", at) { Kind = EvidenceKind.Failure };

    internal static Evidence ForCause(LiveText cause) => new("cause", cause) { Kind = EvidenceKind.Cause };

    internal static Evidence ForAdvice(LiveText advice) => new("what to do", advice) { Kind = EvidenceKind.Advice };

    /// <summary>Returns the cause and the advice as plain text. Empty if the catalog had no match.</summary>
    internal static Evidence[] FromExplanation(ErrorExplanation? explanation) =>
        explanation is { Cause: { } cause, NextStep: { } nextStep }
            ? [ForCause(cause.Replace('`', '"')), ForAdvice(nextStep.Replace('`', '"'))]
            : [];

    internal static string? Find(IEnumerable<Evidence> evidence, EvidenceKind kind) =>
        evidence.FirstOrDefault(item => item.Kind == kind)?.Value;

    internal static string? FindCause(IEnumerable<Evidence> evidence) => Find(evidence, EvidenceKind.Cause);

    internal static string? FindTaskId(IEnumerable<Evidence> evidence) =>
        evidence.FirstOrDefault(item => item.IsTaskId)?.Value;

    internal Evidence Render(GuestResolver guests) =>
        Mentions is null && LabelMentions is null
            ? this
            : this with
            {
                LiveLabel = LiveLabel.Render(guests),
                LiveValue = LiveValue.Render(guests),
            };

    internal string Describe()
    {
        if (Expected is null || Kind is EvidenceKind.Failure)
        {
            return $"{Label}: {Value}";
        }

        var comparison = Kind is EvidenceKind.Mismatch or EvidenceKind.State ? "expected" : "threshold";
        return $"{Label}: {Value} ({comparison} {Expected})";
    }
}

[JsonConverter(typeof(CamelCaseEnumConverter<EvidenceKind>))]
public enum EvidenceKind
{
    /// <summary>A measurement or another observation. Its limit, if any, is a threshold.</summary>
    Fact,

    /// <summary>A value that is not the expected one.</summary>
    Mismatch,

    /// <summary>The state of the alert's target, which is not the expected one.</summary>
    State,

    /// <summary>The result of a task or job that did not succeed.</summary>
    Failure,

    /// <summary>The time of a guest's last backup.</summary>
    LastBackup,

    /// <summary>An event of the same target from shortly before the alert.</summary>
    Event,

    /// <summary>The cause, from the catalog of known errors.</summary>
    Cause,

    /// <summary>Replaces the general advice for the alert's kind.</summary>
    Advice,

    /// <summary>The ways to free space that fit a storage's content.</summary>
    FreeSpaceAdvice,
}
