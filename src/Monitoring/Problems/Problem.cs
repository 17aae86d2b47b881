using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Events;

namespace Jarvis.Monitoring.Problems;

/// <summary>One thing that is wrong: all alerts and incidents with the same cause. Its text is made when it is read.</summary>
public sealed record Problem
{
    /// <summary>The ID of the problem's first alert. A problem that returns within minutes keeps it.</summary>
    public required string Id { get; init; }

    /// <summary>The cluster's key, <c>_pbs</c> for a backup server, or null for Jarvis itself.</summary>
    public required string? Cluster { get; init; }

    /// <summary>Warning or critical.</summary>
    public required HealthLevel Level { get; init; }

    public required string Kind { get; init; }

    public required string Target { get; init; }

    /// <summary>A short statement without a final period. The only untrusted text in it is the name of an app.</summary>
    public required string Title { get; init; }

    /// <summary>The title for a place that already names the target, such as "Offline".</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ShortTitle { get; init; }

    /// <summary>The title without any untrusted text, for the health state, which is part of every prompt.</summary>
    internal string TrustedTitle
    {
        get => field ?? Title;
        init;
    }

    /// <summary>The most specific description. May contain untrusted text.</summary>
    public required string Summary { get; init; }

    /// <summary>Whether the summaries, the cause and the fix hold no untrusted text.</summary>
    internal bool IsDescriptionTrusted { get; init; }

    /// <summary>The summaries of the other alerts with the same cause.</summary>
    public IReadOnlyList<string> Related { get; init; } = [];

    /// <summary>The target, followed by the other affected resources. <see cref="AffectedCount"/> is the total.</summary>
    public IReadOnlyList<AffectedResource> Affected { get; init; } = [];

    public int AffectedCount { get; init; }

    /// <summary>The cause that the diagnosis found without a language model.</summary>
    public string? Cause { get; init; }

    /// <summary>A cause that a language model suggested. It is always labeled as model output.</summary>
    public string? ModelCause { get; init; }

    /// <summary>The measurements and facts that raised the problem.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>The mount points of a guest that are, or will be, too full. The guest chooses them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? FileSystems { get; init; }

    /// <summary>The Proxmox task whose log shows the problem.</summary>
    public string? TaskId { get; init; }

    public required ProblemFix Fix { get; init; }

    /// <summary>When the problem last began. Null for a fault that has no alert.</summary>
    public DateTimeOffset? Since { get; init; }

    public DateTimeOffset? ResolvedAt { get; init; }

    /// <summary>Why the problem ended without a recovery, such as "No longer monitored".</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ClosedReason { get; init; }

    /// <summary>Why the problem cannot be measured now. It stays open until a new measurement ends it.</summary>
    public string? NotChecked { get; init; }

    public string? AcknowledgedBy { get; init; }

    public string? AcknowledgeReason { get; init; }

    /// <summary>Set only while the silence lasts.</summary>
    public DateTimeOffset? SilencedUntil { get; init; }

    /// <summary>Null if the autonomy level set the silence.</summary>
    public string? SilencedBy { get; init; }

    public string? SilenceReason { get; init; }

    /// <summary>The leading alert. A problem with neither an alert nor an incident cannot be acknowledged or silenced.</summary>
    public string? AlertId { get; init; }

    /// <summary>The incident that holds the diagnosis and the fix.</summary>
    public string? IncidentId { get; init; }
}

/// <summary>A guest, node or storage, with its display name.</summary>
public sealed record AffectedResource(string Target, string Name)
{
    /// <summary>The resource's cluster. A backup server's problem can affect the guests of several.</summary>
    public string? Cluster { get; init; }

    /// <summary>The guest was deleted, and another one has its VMID now.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsReplaced { get; init; }
}

/// <summary>What to do about a problem.</summary>
/// <param name="State">Who acts next.</param>
/// <param name="Action">The proposed, running or applied fix, in the imperative. Null for a manual fix.</param>
/// <param name="Note">Why no fix runs, or why it needs approval.</param>
/// <param name="Advice">What a user can do about this kind of problem.</param>
public sealed record ProblemFix(ProblemFixState State, string? Action, string? Note, string Advice)
{
    /// <summary>Other actions that help. Users run them under their own account.</summary>
    public IReadOnlyList<ProposedCall> Offers { get; init; } = [];

    /// <summary>Commands that fix the problem or show its cause, with the real names filled in.</summary>
    public IReadOnlyList<FixCommand> Commands { get; init; } = [];
}

[JsonConverter(typeof(CamelCaseEnumConverter<ProblemFixState>))]
public enum ProblemFixState
{
    /// <summary>Jarvis has no fix that it can run now.</summary>
    Manual,

    /// <summary>Jarvis is collecting evidence and planning a fix.</summary>
    Planning,
    Proposed,
    Running,
    Verifying,

    /// <summary>The problem ended after this fix.</summary>
    Applied,
}

/// <summary>Problems, worst first. <c>Count</c> is the total, and <c>Error</c> is why the list may be incomplete.</summary>
public sealed record ProblemPage(IReadOnlyList<Problem> Items, int Count, string? Error);

/// <summary>A problem with its history, oldest first.</summary>
public sealed record ProblemHistory(Problem Problem, IReadOnlyList<ProblemEvent> Events);

/// <summary>One step in the history of a problem. <c>Actor</c> is the user who took it.</summary>
public sealed record ProblemEvent(DateTimeOffset At, string Summary, string? Actor);
