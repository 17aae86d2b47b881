using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>The YAML text of a runbook, up to 16 KiB.</summary>
public sealed record CustomRunbookRequest([property: Required] string Yaml);

/// <summary>An error in a runbook. Lines start at 1.</summary>
public sealed record RunbookError(int Line, string Message);

/// <summary>A step of a runbook, and whether it needs approval at every autonomy level.</summary>
public sealed record CustomRunbookStep(string Tool, bool NeedsApproval)
{
    /// <summary>The time to wait before the step.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? WaitBeforeSeconds { get; init; }

    /// <summary>The time to wait between the last step and the verification.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? WaitAfterSeconds { get; init; }

    internal static IReadOnlyList<CustomRunbookStep> ListSteps(CustomRunbook? runbook) =>
        runbook is null
            ? []
            :
            [
                .. runbook.Definition.Calls.Select(
                    (call, index) =>
                        new CustomRunbookStep(call.Tool, runbook.AlwaysNeedsApproval(call))
                        {
                            WaitBeforeSeconds = ToSeconds(call.Wait),
                            WaitAfterSeconds =
                                index == runbook.StepCount - 1 ? ToSeconds(runbook.Definition.FinalWait) : null,
                        }
                ),
            ];

    private static double? ToSeconds(TimeSpan wait) => wait > TimeSpan.Zero ? wait.TotalSeconds : null;
}

/// <summary>A saved runbook. If it has errors, for example after an upgrade, it does not run.</summary>
public sealed record CustomRunbookView(
    string Name,
    string Yaml,
    IReadOnlyList<CustomRunbookStep> Steps,
    IReadOnlyList<RunbookError> Errors,
    string UpdatedBy,
    DateTimeOffset UpdatedAt,
    long Version
)
{
    /// <summary>Likely mistakes that do not stop the runbook from running, such as a tag that no guest has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<RunbookError>? Warnings { get; init; }
}

/// <param name="Errors">If there are any, the other lists are empty.</param>
/// <param name="Steps">The runbook's steps.</param>
/// <param name="Matches">The newest incidents that match the trigger, at most 25.</param>
/// <param name="MatchCount">The number of incidents that match the trigger.</param>
/// <param name="IncidentCount">The number of incidents that were searched, at most 500.</param>
public sealed record RunbookPreview(
    IReadOnlyList<RunbookError> Errors,
    IReadOnlyList<CustomRunbookStep> Steps,
    IReadOnlyList<RunbookPreviewMatch> Matches,
    int MatchCount,
    int IncidentCount
)
{
    /// <summary>Likely mistakes that do not prevent saving, such as a tag that no guest has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<RunbookError>? Warnings { get; init; }
}

/// <summary>An incident that matches a runbook's trigger, and whether the runbook's conditions were met.</summary>
public sealed record RunbookPreviewMatch(
    string Incident,
    string Cluster,
    string Name,
    DateTimeOffset OpenedAt,
    RunbookPreviewResult Result,
    string? Reason
);

[JsonConverter(typeof(CamelCaseEnumConverter<RunbookPreviewResult>))]
public enum RunbookPreviewResult
{
    WouldRun,
    WouldNotRun,
    Unknown,
}

/// <summary>An unsaved runbook that repeats the tool calls with which a user fixed an incident.</summary>
public sealed record RunbookDraft(
    string Incident,
    string Cluster,
    string Summary,
    IReadOnlyList<string> Tools,
    string Yaml
);
