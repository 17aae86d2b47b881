using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>The problem that a runbook should fix, and the current state of the cluster.</summary>
internal sealed record RunbookContext
{
    /// <summary>A kind of the <see cref="AlertCatalog"/>. For a manual run, the kind that the runbook handles.</summary>
    public required string Kind { get; init; }
    public required string Target { get; init; }

    public ResourceRef Resource => ResourceRef.Parse(Target);
    public string? Node { get; init; }

    /// <summary>Read them with <see cref="GetAlertFacts"/>.</summary>
    public JsonElement? Facts { get; init; }
    public required ClusterSnapshot Snapshot { get; init; }

    /// <summary>Whether the guest agent responded before the incident.</summary>
    public bool HadGuestAgent { get; init; }

    /// <summary>The cluster's guests that stopped unexpectedly without proof of a crash.</summary>
    public IReadOnlyList<GuestView> UnprovenStops { get; init; } = [];

    /// <summary>When the incident was opened, or null for a manual run.</summary>
    public DateTimeOffset? OpenedAt { get; init; }

    /// <summary>Null for a manual run.</summary>
    public AlertSeverity? Severity { get; init; }

    /// <summary>The incident's attempts so far.</summary>
    public IReadOnlyList<RemediationAttempt> Attempts { get; init; } = [];

    /// <summary>The number of changes per incident and hour that the gate allows.</summary>
    public int WritesPerIncident { get; init; } = int.MaxValue;

    /// <summary>Calls a read-only tool.</summary>
    public required Func<
        string,
        JsonObject,
        CancellationToken,
        Task<Result<JsonElement, string>>
    > ReadAsync { get; init; }

    /// <summary>Returns the gate's verdict for the runbook's tool with these arguments. Changes nothing.</summary>
    public Func<JsonObject, CancellationToken, Task<Preview>> PreviewAsync { get; init; } =
        static (_, _) => Task.FromResult(new Preview(new(VerdictCode.DenyState, "No runbook is selected."), null));

    /// <summary>Null if the target is not a guest or no longer exists.</summary>
    public GuestView? Guest => Resource.Vmid is { } vmid ? Snapshot.Guest(vmid) : null;

    public NodeView? TargetNode => Resource.NodeName is { } name ? Snapshot.Node(name) : null;

    public StorageView? Storage => Resource.StorageId is { } id ? Snapshot.Storage(id) : null;

    /// <summary>The target itself or the node that it is on. Null for the cluster.</summary>
    public string? NodeName => Guest?.Node ?? TargetNode?.Name ?? Storage?.Node ?? Node;

    /// <summary>The target's tags, which can override the autonomy level.</summary>
    public IReadOnlyList<string> Tags => Guest?.Tags ?? [];

    public TFacts? GetAlertFacts<TFacts>()
        where TFacts : class => AlertFacts.Read<TFacts>(Facts);
}
