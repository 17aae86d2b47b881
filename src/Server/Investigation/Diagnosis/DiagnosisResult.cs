namespace Jarvis.Server.Investigation.Diagnosis;

/// <summary>The result of a diagnosis without a model. Its text may quote logs, so it is untrusted.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Target">The diagnosed target.</param>
/// <param name="Symptom">The symptom that was given or inferred.</param>
/// <param name="At">The time of the fault.</param>
/// <param name="Cause">One of <see cref="Causes"/>, or null if no cause was found.</param>
/// <param name="Summary">The cause in one or two sentences, or a statement that none was found.</param>
/// <param name="NextStep">What the user should do next.</param>
/// <param name="Evidence">The facts that support the cause.</param>
/// <param name="Checked">The sources that were read or could not be read.</param>
public sealed record DiagnosisResult(
    string Cluster,
    string Target,
    Symptom Symptom,
    DateTimeOffset At,
    string? Cause,
    string Summary,
    string NextStep,
    IReadOnlyList<DiagnosisEvidence> Evidence,
    IReadOnlyList<DiagnosisSource> Checked
);

/// <summary>A quoted log line or a measurement. <c>Source</c> is a label such as "journal of pve1".</summary>
public sealed record DiagnosisEvidence(string Source, string Text, DateTimeOffset? At = null);

/// <summary>A source of facts. <c>Error</c> is the reason why it could not be read, or null if it was read.</summary>
public sealed record DiagnosisSource(string Name, string? Error = null);
