using System.Text.Json.Serialization;

namespace Jarvis.Safety;

/// <summary>Describes what a call will do, before it runs.</summary>
public sealed record Plan
{
    public required string Summary { get; init; }

    /// <summary>The first clause of a summary that continues with details. It is the title of the approval.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Headline { get; init; }

    /// <summary>What the call is about, if neither its targets nor its arguments name it.</summary>
    public PlanSubject? Subject { get; init; }
    public IReadOnlyList<Change> Changes { get; init; } = [];

    /// <summary>The diffs and scripts, which the approver sees whole.</summary>
    public IReadOnlyList<PlanBlock> Blocks { get; init; } = [];

    /// <summary>Targets in addition to those in the arguments, such as the guests that a selector matches.</summary>
    public IReadOnlyList<PlannedTarget> Touches { get; init; } = [];

    /// <summary>The VMIDs that a selector matches, but that the plan leaves out because of their current state.</summary>
    public IReadOnlyList<int> Excludes { get; init; } = [];

    public IReadOnlyList<PlanWarning> WarningDetails { get; init; } = [];
    public string? Duration { get; init; }
    public string? Undo { get; init; }

    /// <summary>
    /// Additional values that the approval is bound to. If they change, the approval becomes invalid. The tool can read
    /// them from <see cref="ToolRun.Plan"/>.
    /// </summary>
    public IReadOnlyList<string> Binds { get; init; } = [];

    /// <summary>
    /// Whether <see cref="Binds"/> only describes the present state, and is not consent to anything. An earlier step of a
    /// job may then change the values.
    /// </summary>
    public bool BindsOnlyState { get; init; }

    /// <summary>
    /// Skips the snapshot that the tool normally takes first, because it would interfere with this operation.
    /// </summary>
    public bool WithoutSnapshot { get; init; }

    /// <summary>The change after which the safety snapshot is named. By default, it is named after the tool.</summary>
    public string? SnapshotTitle { get; init; }

    /// <summary>
    /// The call that this tool schedules. The request then needs that call's approval, at least a confirmation, and the
    /// tool receives <see cref="ToolRun.ScheduleApproval"/>.
    /// </summary>
    public ScheduledCall? Schedules { get; init; }

    /// <summary>
    /// The plan that a request for a schedule shows, if a scheduled run differs from an immediate one. Its
    /// <see cref="Binds"/> become <see cref="ScheduleApproval.Binds"/>, so they must hold no secret.
    /// </summary>
    public Plan? OnSchedule { get; init; }

    /// <summary>
    /// Set it if the call needs a <see cref="SecretText"/> argument that is missing. The approver then enters the secret,
    /// and the call cannot run without it. The rest of the plan must be the same with and without the secret.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SecretRequest? AsksForSecret { get; init; }

    /// <summary>Continues the summary, and keeps the headline.</summary>
    public Plan Append(string sentence) =>
        this with
        {
            Summary = $"{Summary} {sentence}",
            Headline = Headline ?? Summary,
        };
}

/// <param name="Argument">The name of the tool's <see cref="SecretText"/> argument, in snake_case.</param>
/// <param name="Label">The label of its field, such as "Password".</param>
public sealed record SecretRequest(string Argument, string Label);

/// <summary>A tool and its arguments as JSON.</summary>
public sealed record ScheduledCall(string Tool, string Arguments)
{
    /// <summary>The name of the action in texts for users. Null shows the tool's name.</summary>
    public string? Title { get; init; }
}

/// <summary>A guest, which need not exist anymore, or another item such as a backup job.</summary>
/// <param name="Name">The name, which can be untrusted text.</param>
/// <param name="Vmid">Null unless it is a guest.</param>
public sealed record PlanSubject(string Name, int? Vmid = null);

public sealed record Change(string What, string? Before, string? After)
{
    /// <summary>Whether the row quotes untrusted text, such as a guest's notes. A model must receive it wrapped.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUntrusted { get; init; }

    /// <summary>Whether the row only shows the name of the plan's subject, so that a model does not need it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NamesSubject { get; init; }

    /// <summary>Whether the row only spells out what the summary or a warning says, so that a dialog can collapse it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDetail { get; init; }

    /// <summary>The guest that the row is about. Set only where another plan is built from this one.</summary>
    [JsonIgnore]
    public int? Vmid { get; init; }

    /// <summary>Returns the row as one line of text.</summary>
    public string Describe() =>
        (Before, After) switch
        {
            (null, null) => What,
            (null or "", _) => $"{What}: {After}",
            _ => $"{What}: {Before} → {After ?? "none"}",
        };
}

public sealed record PlannedTarget(TargetQuery Query, Effect Effect);

/// <summary>
/// A plan as it is shown to the approver. It is built from stored data, and every text is escaped to a single line.
/// </summary>
public sealed record ShownPlan
{
    public required string Tool { get; init; }
    public required string Arguments { get; init; }

    /// <summary>
    /// The complete arguments, for decisions. They are not redacted, so never show them. Null once a request is closed,
    /// because the gate then deletes them.
    /// </summary>
    [JsonIgnore]
    public string? CanonicalArguments { get; init; }
    public required Tier Tier { get; init; }
    public required string? RaisedBecause { get; init; }
    public required string Summary { get; init; }

    /// <summary>The first clause of the summary. Null if the summary has no further details.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Headline { get; init; }

    /// <summary>False for a call without a plan, whose summary is the tool's name and its description for models.</summary>
    public bool HasOwnSummary { get; init; } = true;

    /// <summary>What the call is about, if neither its targets nor its arguments name it.</summary>
    public PlanSubject? Subject { get; init; }
    public required IReadOnlyList<Change> Changes { get; init; }
    public required IReadOnlyList<ShownTarget> Targets { get; init; }

    /// <summary>The warnings and notes, the worst first. Equal ones about several guests or steps are one entry.</summary>
    public required IReadOnlyList<ShownWarning> WarningDetails { get; init; }

    /// <summary>The texts of the warnings and notes, for plans that are shown as plain text.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> Warnings => [.. WarningDetails.Select(warning => warning.Text)];
    public required string? Duration { get; init; }
    public required string? Undo { get; init; }

    /// <summary>The sources of untrusted text that were read before the call was requested.</summary>
    public required IReadOnlyList<UntrustedSource> UntrustedSources { get; init; }

    /// <summary>The model's own explanation. It is not verified.</summary>
    public required string? ModelSays { get; init; }

    /// <summary>
    /// The steps of a job, or null for other calls. <see cref="Targets"/> and <see cref="WarningDetails"/> include those of all steps.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ShownStep>? Steps { get; init; }

    /// <summary>The escaped diffs and scripts, or null. Only for operators: models and notifications get their titles at most.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PlanBlock>? Blocks { get; init; }

    /// <summary>Why this plan has replaced the one that a user tried to approve. Null for a request's first plan.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? WhatChanged { get; init; }

    /// <summary>The secret that the approver must enter, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SecretRequest? AsksForSecret { get; init; }

    /// <summary>The consent to read file content that the approval gives, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FileConsentRequest? AsksForFileConsent { get; init; }

    public IEnumerable<string> ListWarnings() =>
        WarningDetails.Where(warning => warning.Severity > WarningSeverity.Note).Select(warning => warning.Text);

    public IEnumerable<string> ListNotes() =>
        WarningDetails.Where(warning => warning.Severity is WarningSeverity.Note).Select(warning => warning.Text);
}

/// <summary>A step of a job as it is shown to the approver.</summary>
public sealed record ShownStep
{
    public required string Tool { get; init; }
    public required string Arguments { get; init; }
    public required Tier Tier { get; init; }
    public required string Summary { get; init; }
    public required IReadOnlyList<Change> Changes { get; init; }
    public required IReadOnlyList<ShownTarget> Targets { get; init; }

    /// <summary>The warnings that only this step has.</summary>
    public required IReadOnlyList<ShownWarning> Warnings { get; init; }
    public required string? Duration { get; init; }

    /// <summary>How to undo the step, or null.</summary>
    public required string? Undo { get; init; }

    /// <summary>Whether the step changes something and has no known undo.</summary>
    public required bool IsIrreversible { get; init; }

    /// <summary>Whether the step is planned only when its turn comes. <see cref="Changes"/> then lists its arguments.</summary>
    public required bool IsDeferred { get; init; }

    /// <summary>The escaped diffs and scripts, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PlanBlock>? Blocks { get; init; }
}

public sealed record ShownTarget(string Text, Effect Effect, IReadOnlyList<string> Holds)
{
    /// <summary>The target that the text describes. Null if it is unknown.</summary>
    public NamedTarget? Target { get; init; }

    /// <summary>The dependents that stop with the target.</summary>
    public IReadOnlyList<NamedTarget> Dependents
    {
        get => field ?? [];
        init;
    }
}
