using System.Text.Json.Serialization;
using Jarvis.Platform.Events;

namespace Jarvis.Assistant.Investigation;

/// <summary>The result of a diagnosis without a model. Its text may quote logs, so it is untrusted.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Target">The diagnosed target.</param>
/// <param name="Symptom">The symptom that was given or inferred.</param>
/// <param name="At">The time of the fault.</param>
/// <param name="Cause">One of <see cref="Causes"/>, or null if no cause was found.</param>
/// <param name="Summary">The cause in one or two sentences, or a statement that none was found.</param>
/// <param name="NextStep">What the user should do next. Empty if Jarvis knows no step for the error.</param>
/// <param name="Evidence">The facts that support the cause. Without a cause, the unusual log lines about the target.</param>
/// <param name="Checked">The sources that were read or could not be read.</param>
/// <param name="OpenProblems">The target's worst open problems. Null in a result that an earlier release stored.</param>
/// <param name="RecentActions">Jarvis's latest changes to the target. Null in a result that an earlier release stored.</param>
/// <param name="Unusual">The measurements that stand out, apart from the evidence. Null in a result that an earlier release stored.</param>
/// <param name="Changes">The latest changes to the target and its node. Null in a result that an earlier release stored.</param>
/// <param name="Measurements">All measurements. Null in a result that an earlier release stored.</param>
public sealed record DiagnosisResult(
    string Cluster,
    string Target,
    Symptom Symptom,
    DateTimeOffset At,
    string? Cause,
    string Summary,
    string NextStep,
    IReadOnlyList<DiagnosisEvidence> Evidence,
    IReadOnlyList<DiagnosisSource> Checked,
    IReadOnlyList<DiagnosisProblem>? OpenProblems = null,
    IReadOnlyList<DiagnosisAction>? RecentActions = null,
    IReadOnlyList<string>? Unusual = null,
    IReadOnlyList<DiagnosisChange>? Changes = null,
    IReadOnlyList<string>? Measurements = null
);

/// <summary>A quoted log line or a measurement. <c>Source</c> is a label such as "journal of pve1".</summary>
public sealed record DiagnosisEvidence(string Source, string Text, DateTimeOffset? At = null);

/// <summary>
/// A source of facts. <c>Error</c> is the reason why it could not be read, or null if it was read. A journal has the
/// period that was read. <c>Note</c> says what else a source does not cover.
/// </summary>
public sealed record DiagnosisSource(
    string Name,
    string? Error = null,
    DateTimeOffset? From = null,
    DateTimeOffset? Until = null,
    string? Note = null
);

/// <summary>A change of a configuration or a package, a migration or a reboot.</summary>
public sealed record DiagnosisChange(string Summary, DateTimeOffset At);

/// <summary>An open problem of the target.</summary>
public sealed record DiagnosisProblem(string Summary, DateTimeOffset? Since);

/// <summary>A change that Jarvis made or tried on the target.</summary>
public sealed record DiagnosisAction(string Title, DateTimeOffset At, DiagnosisActionOutcome Outcome);

[JsonConverter(typeof(CamelCaseEnumConverter<DiagnosisActionOutcome>))]
public enum DiagnosisActionOutcome
{
    Completed,
    Failed,
    Running,

    /// <summary>The action started, but its result is unknown.</summary>
    Unconfirmed,
}
