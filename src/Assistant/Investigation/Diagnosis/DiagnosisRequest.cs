using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <param name="Cluster">The cluster's key.</param>
/// <param name="Target"><c>node/NAME</c>, <c>guest/VMID</c>, <c>storage/ID</c> or <c>cluster</c>.</param>
/// <param name="Symptom">What was observed.</param>
/// <param name="At">When the fault was noticed. Null selects the target's latest fault, or else the present.</param>
internal sealed record DiagnosisRequest(
    string Cluster,
    string Target,
    Symptom Symptom = Symptom.Unspecified,
    DateTimeOffset? At = null
)
{
    /// <summary>The component whose alert asks for the diagnosis.</summary>
    public FaultSubject Subject { get; init; }

    /// <summary>Whether a user or a model asks, whose symptom and time can be wrong. Those of an alert are not.</summary>
    public bool IsComplaint { get; init; }

    /// <summary>The lowest role that will see the result. A stored diagnosis is shown to viewers.</summary>
    public Role ReaderRole { get; init; } = Role.Viewer;
}
