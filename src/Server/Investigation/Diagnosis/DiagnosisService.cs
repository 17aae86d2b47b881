using Jarvis.Server.Clusters.History;
using Jarvis.Server.Clusters.Queries;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Investigation.Changes;
using Jarvis.Server.Investigation.Diagnosis.Facts;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Investigation.Diagnosis;

/// <summary>Collects the facts of a fault from a live cluster and passes them to <see cref="DiagnosisEngine"/>.</summary>
internal sealed class DiagnosisService(
    LiveClusters clusters,
    LookupService lookups,
    GuestStopAnalyzer stopAnalyzer,
    MetricHistory history,
    IChangeTimeline timeline,
    AlertStore alerts,
    TimeProvider time
) : IDiagnosisService
{
    private const string TimelineSource = "change timeline";
    private const int MaxAlerts = 200;
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan TimelineTimeout = TimeSpan.FromSeconds(12);

    private readonly GuestFactsCache _guestFacts = new();

    public async Task<DiagnosisResult> DiagnoseAsync(DiagnosisRequest request, CancellationToken cancellationToken)
    {
        var cluster = clusters.Find(request.Cluster)
            ?? throw new InvalidOperationException($"There is no cluster '{request.Cluster}'.");
        var snapshot = cluster.Current;
        if (request.Target is not "cluster" && MetricsReader.ValidateTarget(snapshot, request.Target) is { } error)
        {
            throw new InvalidOperationException(error);
        }

        var resource = ResourceRef.Parse(request.Target);
        var guest = resource.Vmid is { } vmid ? snapshot.Guest(vmid) : null;
        var node = resource.NodeName ?? resource.StorageParts?.Node;
        var target = guest is null ? request.Target : guest.Ref;
        var now = time.GetUtcNow();
        var at = request.At ?? await FindFaultTimeAsync(request, snapshot.Node(node ?? ""), cancellationToken) ?? now;
        at = at < now ? at : now;

        var query = new FaultFactsQuery(cluster, lookups, stopAnalyzer, history, _guestFacts, time);
        var facts = await query.ReadTasksAsync(guest?.Node ?? node, guest?.Vmid, at, cancellationToken);
        var fault = FaultLocator.Locate(facts, target, request.Symptom, at);
        var changes = ReadChangesAsync(cluster.Key, fault, cancellationToken);
        var until = new[] { fault.Until, now + ClockTolerance }.Min();
        var focus = new FaultFocus(fault.Node?.Name, fault.Guest?.Vmid, fault.At, fault.From, until)
        {
            NeedsAllJournals = fault.IsFencingPossible || fault.StorageName is not null && node is null,
        };
        facts = await query.ReadDetailsAsync(facts, focus, cancellationToken);
        var (entries, timelineError) = await changes;
        fault = fault with
        {
            Facts = facts with { Sources = [.. facts.Sources, new(TimelineSource, timelineError)] },
            Guest = facts.Guests.FirstOrDefault(g => g.Vmid == focus.Vmid),
            Node = facts.Nodes.FirstOrDefault(n => n.Name == focus.Node),
        };
        return DiagnosisEngine.Diagnose(cluster.Key, target, fault, entries);
    }

    /// <summary>Returns the time of the target's latest crash, pause or reboot. Other symptoms are about the present.</summary>
    private async Task<DateTimeOffset?> FindFaultTimeAsync(
        DiagnosisRequest request,
        NodeView? node,
        CancellationToken cancellationToken
    )
    {
        var isPastEvent = request.Symptom is Symptom.Stopped or Symptom.NodeDown;
        if (!isPastEvent && request.Symptom is not (Symptom.Frozen or Symptom.Unspecified))
        {
            return null;
        }

        var candidates =
            isPastEvent && alerts.Error is null
                ? await alerts.Entries.ListAsync(request.Cluster, null, null, MaxAlerts, cancellationToken)
                : alerts.Active;
        var raisedAt = candidates
            .Where(alert => alert.Cluster == request.Cluster && alert.Target == request.Target)
            .Where(alert => Symptoms.FromAlertKind(alert.Kind) is Symptom.Stopped or Symptom.NodeDown or Symptom.Frozen)
            .Max(alert => (DateTimeOffset?)alert.RaisedAt);
        // A quick reboot raises no alert.
        var bootedAt = request.Symptom is Symptom.NodeDown && node?.Status is NodeStatus.Online ? node.StartedAt : null;
        return raisedAt is null || bootedAt > raisedAt.Value.AddDays(1) ? bootedAt : raisedAt;
    }

    private async Task<(IReadOnlyList<ChangeEntry> Entries, string? Error)> ReadChangesAsync(
        string cluster,
        Fault fault,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(TimelineTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        // The timeline of a guest lacks the storage that it is backed up to, so a backup needs that of the cluster.
        var isLocal = fault.Symptom is not (Symptom.BackupFailed or Symptom.StorageError);
        var query = new ChangeQuery(
            cluster,
            fault.At - (fault.Failure is null ? TimeSpan.FromDays(1) : FaultFactsQuery.TaskHistory),
            fault.Until,
            isLocal ? fault.Guest?.Vmid : null,
            isLocal && fault.Guest is null ? fault.Node?.Name : null,
            Limit: 500
        );
        try
        {
            var response = await timeline.GetAsync(query, linked.Token);
            return (response.Entries, response.Warnings.Count == 0 ? null : string.Join(' ', response.Warnings));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return ([], "The request timed out.");
        }
    }
}
