namespace Jarvis.Monitoring.Problems;

/// <summary>
/// The inputs of the guardrails. They are read from storage, so a restart does not reset any guardrail.
/// </summary>
internal sealed record GuardrailContext
{
    public required Incident Incident { get; init; }
    public required Runbook Runbook { get; init; }
    public required RunbookContext RunbookContext { get; init; }
    public required bool IsKillSwitchOn { get; init; }

    /// <summary>The reason why the kill switch cannot be read, or null if it can.</summary>
    public string? SafetyStoreError { get; init; }
    public required bool IsPaused { get; init; }
    public required IReadOnlyList<MaintenanceWindow> Windows { get; init; }

    /// <summary>The cluster's newest incidents, open and resolved, including this one.</summary>
    public required IReadOnlyList<Incident> RecentIncidents { get; init; }
    public required EffectiveAutonomy Autonomy { get; init; }
    public required bool IsRunbookDisabled { get; init; }

    /// <summary>False if the API token has no privileges to make changes.</summary>
    public required bool MayAct { get; init; }
    public required DateTimeOffset Now { get; init; }
}
