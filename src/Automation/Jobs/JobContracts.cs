using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Automation.Jobs;

[JsonConverter(typeof(CamelCaseEnumConverter<JobStatus>))]
public enum JobStatus
{
    Running,

    /// <summary>Every step has run, or was not needed.</summary>
    Completed,

    /// <summary>The job ended early. Its remaining steps need a new job.</summary>
    Stopped,
}

/// <summary>A job and the result of each step. Its ID is the audit ID of its run.</summary>
public sealed record JobReport(
    string Id,
    string Title,
    JobStatus Status,
    DateTimeOffset StartedAt,
    IReadOnlyList<JobStepReport> Steps
)
{
    /// <summary>
    /// How the job ended, or <c>undone</c> once its undo has completed. The output of <c>run_job</c> leaves it to the
    /// call's summary.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RunResult? Result { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? StopReason { get; init; }

    /// <summary>A new job that reverses the completed steps, as far as they have an undo. It needs its own approval.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public UndoCall? Undo { get; init; }

    /// <summary>Why the job offers no undo although its steps had one, such as that it was already undone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? NoUndoReason { get; init; }

    /// <summary>The ID of the job that has undone this one, or some of its steps.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UndoneBy { get; init; }

    /// <summary>The numbers of the steps that changed something, or may have, and that the undo leaves out.</summary>
    [Unit(UnitKind.Identifier)]
    public IReadOnlyList<int> StepsWithoutUndo { get; init; } = [];

    /// <summary>The guests that the job created and its undo keeps. Only a user can delete them, in the job's report.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<KeptGuest>? KeptGuests { get; init; }

    /// <summary>The address to open: the URL that a completed job has added a service check for, or has verified.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Address { get; init; }

    /// <summary>The IP address of each running guest that the job created, as far as it reports one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<NewGuestAddress>? GuestAddresses { get; init; }

    /// <summary>The guests that the job created, once it has ended.</summary>
    internal IReadOnlyList<KeptGuest> NewGuests { get; init; } = [];
}

public sealed record NewGuestAddress(string Guest, string Address);

public sealed record KeptGuest(string Cluster, [Unit(UnitKind.GuestId)] int Vmid, string Label);

/// <summary>A step of a job. The first one has the number 1.</summary>
public sealed record JobStepReport(
    [Unit(UnitKind.Identifier)] int Number,
    string Tool,
    string Summary,
    JobStepState State
)
{
    /// <summary>Why the step was skipped or refused, or did not succeed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Error { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Verification? Verification { get; init; }

    /// <summary>Whether the step was reversed afterwards. Its verification then describes an earlier state.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUndone { get; init; }

    /// <summary>The start of the step's result, as text or JSON.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Result { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? AuditId { get; init; }
}

/// <summary>A job's report, and the arguments of <c>run_job</c> that repeat or schedule it.</summary>
public sealed record JobView(JobReport Report, JsonElement Args)
{
    /// <summary>Whether another guest has got the VMID of one of the job's guests, so that the arguments now name it.</summary>
    public bool HasReplacedGuest { get; init; }
}

/// <summary>An unsaved runbook with the steps of a job. Its trigger is still to be chosen.</summary>
public sealed record JobRunbookDraft(string Yaml);
