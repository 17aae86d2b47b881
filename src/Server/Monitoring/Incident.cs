using System.Text.Json.Serialization;
using Jarvis.Server.Events;

namespace Jarvis.Server.Monitoring;

/// <summary>An alert that is being dealt with, and what was done about it.</summary>
public sealed record Incident : IEntry<Incident>
{
    /// <summary>1 to 64 characters, unique over time; the <c>correlation</c> of all its events.</summary>
    public required string Id { get; init; }
    public required IncidentState State { get; init; }

    /// <summary>One of <see cref="Kinds"/>.</summary>
    public required string Kind { get; init; }
    public required string Cluster { get; init; }
    public required string Target { get; init; }
    public string? Node { get; init; }
    public required string Name { get; init; }
    public required AlertSeverity Severity { get; init; }
    public required string Summary { get; init; }

    /// <summary>The alert it deals with, then those that follow from it.</summary>
    public required IReadOnlyList<string> Alerts { get; init; }
    public required DateTimeOffset OpenedAt { get; init; }
    public DateTimeOffset? ResolvedAt { get; init; }
    public string? AcknowledgedBy { get; init; }
    public DateTimeOffset? SilencedUntil { get; init; }

    /// <summary>The silence is not a person's but that of the autonomy, and ends when one is needed.</summary>
    public bool Quiet { get; init; }

    /// <summary>What was found out, by code.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>A model's guess at the cause, in two sentences, labelled as such.</summary>
    public string? Guess { get; init; }
    public string? Runbook { get; init; }

    /// <summary>The call that a person may approve, or that was made.</summary>
    public ProposedCall? Proposal { get; init; }

    /// <summary>What else would help: calls that people may make in their own name.</summary>
    /// <remarks>Incidents that were stored before there were any have none: the reader of JSON gives null then.</remarks>
    public IReadOnlyList<ProposedCall> Offers
    {
        get => field ?? [];
        init;
    } = [];

    /// <summary>The approval that waits for a person, where somebody opened the proposal.</summary>
    public string? Approval { get; init; }

    /// <summary>Why nothing is done just now; it is looked at again.</summary>
    public string? Blocked { get; init; }
    public IReadOnlyList<Attempt> Attempts { get; init; } = [];

    [JsonIgnore]
    public bool IsOpen => ResolvedAt is null;

    /// <summary>Evidence goes first, then the alerts that merely follow; of the attempts the last ones count.</summary>
    public Incident? Shorter() =>
        Evidence.Count > 0 ? this with { Evidence = [.. Evidence.Take(Evidence.Count / 2)] }
        : Offers.Count > 0 ? this with { Offers = [.. Offers.Take(Offers.Count / 2)] }
        : Alerts.Count > 1 ? this with { Alerts = [.. Alerts.Take((Alerts.Count + 1) / 2)] }
        : Attempts.Count > 1 ? this with { Attempts = [.. Attempts.TakeLast(Attempts.Count / 2)] }
        : null;
}

[JsonConverter(typeof(CamelCase<IncidentState>))]
public enum IncidentState
{
    Open,
    Diagnosing,
    Proposed,
    Acting,
    Verifying,
    Resolved,
    Escalated,
}

/// <summary>A call of a tool, with its arguments as JSON.</summary>
public sealed record ProposedCall(string Tool, string Arguments, string InWords);

/// <summary>One run of a runbook for an incident; the audit id finds what became of the call.</summary>
public sealed record Attempt(DateTimeOffset At, string Runbook, string? AuditId, string? Outcome)
{
    /// <summary>Under which the call was sent: sent again it is found, not repeated.</summary>
    public string? Key { get; init; }
    public DateTimeOffset? EndedAt { get; init; }
}
