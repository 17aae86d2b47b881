using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Assistant.Investigation;

/// <summary>Collects the facts of a fault from a live cluster and passes them to <see cref="DiagnosisEngine"/>.</summary>
internal sealed class DiagnosisService(
    LiveClusters clusters,
    ClusterReaders readers,
    JournalReader journals,
    MetricHistory history,
    ChangeTimeline timeline,
    AlertStore alerts,
    OwnRecordsReader ownRecords,
    AppFactsReader apps,
    HardwareFactsReader hardware,
    NodeStorageProbe probe,
    GuestAddressCache addresses,
    GuestFileSystems fileSystems,
    DependencyService dependencies,
    ErrorCatalog catalog,
    TimeProvider time
)
{
    private const string TimelineSource = "change timeline";
    private const int MaxAlerts = 200;
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan TimelineTimeout = TimeSpan.FromSeconds(12);

    [Limit("Age of a fault up to which a diagnosis uses the present settings and states")]
    private static readonly TimeSpan MaxOngoingAge = TimeSpan.FromHours(1);

    private readonly GuestFactsCache _guestFacts = new();

    /// <summary>
    /// Only reads, within the caller's scope. A source that cannot be read is reported in
    /// <see cref="DiagnosisResult.Checked"/> and does not fail the diagnosis.
    /// </summary>
    /// <exception cref="InvalidOperationException">The cluster or the target does not exist.</exception>
    public async Task<DiagnosisResult> DiagnoseAsync(DiagnosisRequest request, CancellationToken cancellationToken)
    {
        var cluster = clusters.Find(request.Cluster)
            ?? throw new InvalidOperationException($"There is no cluster '{request.Cluster}'.");
        var snapshot = cluster.Current;
        if (request.Target is not "cluster" && MetricsReader.ValidateTarget(snapshot, request.Target) is { } error)
        {
            throw new InvalidOperationException(error);
        }

        var now = time.GetUtcNow();
        var node = snapshot.Node(ResourceRef.Parse(request.Target).NodeName ?? "");
        var at = request.At ?? await FindFaultTimeAsync(request, node, cancellationToken) ?? now;

        if (!request.IsComplaint || now - at <= FaultFactsQuery.AveragingPeriod)
        {
            return await DiagnoseAsync(cluster, request, at < now ? at : now, cancellationToken);
        }

        var past = await DiagnoseAsync(cluster, request with { IsComplaint = false }, at, cancellationToken);
        var present = await DiagnoseAsync(cluster, request with { At = null }, now, cancellationToken);
        return DiagnosisCombiner.Combine(request, past, present, now - at);
    }

    private async Task<DiagnosisResult> DiagnoseAsync(
        LiveCluster cluster,
        DiagnosisRequest request,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        var reader = new FactReader(cluster, readers, time);
        var resource = ResourceRef.Parse(request.Target);
        var guest = resource.Vmid is { } vmid ? reader.Snapshot.Guest(vmid) : null;
        var target = guest is null ? request.Target : guest.Ref;
        var subject = SelectStorageNode(reader.Snapshot, resource) ?? target;
        var node = guest?.Node ?? resource.NodeName ?? ResourceRef.Parse(subject).StorageParts?.Node;
        var now = time.GetUtcNow();

        var tasksUntil = request is { At: null, Symptom: Symptom.Unspecified } ? now : at;
        var taskQuery = new TaskFactsQuery(reader, request.Symptom, node, guest?.Vmid, tasksUntil);
        var (tasks, hasAllTasks) = await taskQuery.ReadAsync(cancellationToken);
        var actionPeriod = request.Symptom is Symptom.UpdateFailed ? TaskFactsQuery.History : JournalQuery.History;
        var actions = await ownRecords.ReadActionsAsync(reader, target, at - actionPeriod, cancellationToken);
        var query = new FaultFactsQuery(
            reader,
            new(reader, new(reader, journals), probe, time),
            history,
            _guestFacts,
            dependencies,
            time
        );
        var facts = query.ReadState() with
        {
            Tasks = [.. tasks, .. actions.Select(a => a.ToUpdateTask(node, guest?.Vmid)).OfType<TaskFacts>()],
            HasAllTasks = hasAllTasks,
            Actions = actions.FindAll(a => a.At >= now - JournalQuery.History || a.At <= at),
            Apps = await apps.ReadAsync(reader, guest, request, cancellationToken),
            Problems = await ownRecords.ReadProblemsAsync(reader, target, cancellationToken),
            Recommendations = ownRecords.ReadRecommendations(reader, target),
        };

        var fault = FaultLocator.Locate(facts, catalog, subject, request.Symptom, at) with
        {
            Complaint = request.IsComplaint ? request.Symptom : null,
        };
        if (request.Subject is not FaultSubject.Anything)
        {
            // An alert about Ceph has no node, and no node's own pools explain it.
            fault = fault with
            {
                Subject = request.Subject,
                Node = node is null && request.Subject is FaultSubject.Pool ? null : fault.Node,
            };
        }

        var hasChecks = fault.Failure?.Explanation?.HasChecks is true;
        var changes = ReadChangesAsync(cluster.Key, fault, cancellationToken);
        var until = new[] { fault.Until, now + ClockTolerance }.Min();
        var focus = new FaultFocus(fault.Node?.Name, fault.Guest?.Vmid, fault.At, fault.From, until)
        {
            NeedsAllJournals = fault.IsFencingPossible || hasChecks || resource.StorageParts is { Node: null },
            NeedsHistory = fault.Failure is null || fault.IsOpenQuestion,
            IsOngoing = fault.Failure is null && !(now - request.At > MaxOngoingAge),
        };
        facts = await query.ReadDetailsAsync(facts, focus, cancellationToken);
        if (
            focus.IsOngoing
            && fault is { Subject: FaultSubject.Anything, StorageName: null, Guest: null or { Status: "running" } }
        )
        {
            facts = await ReadSurroundingsAsync(reader, facts, focus, cancellationToken);
        }

        if (hasChecks && facts.Guests.FirstOrDefault(g => g.Vmid == focus.Vmid) is { } own)
        {
            var tested = await new GuestVolumeQuery(reader, probe).ReadAsync(own, cancellationToken);
            facts = facts with { Guests = [.. facts.Guests.Select(other => other.Vmid == own.Vmid ? tested : other)] };
        }

        if (
            fault.Subject is FaultSubject.Space
            && facts.Storages.FirstOrDefault(s =>
                s.Name == fault.StorageName && (s.Node is null || s.Node == focus.Node)
            )
                is { Available: true } full
        )
        {
            var listed = await new StorageContentQuery(reader).ReadAsync(full, cancellationToken);
            facts = facts with { Storages = [.. facts.Storages.Select(other => other == full ? listed : other)] };
        }

        var reboots = focus.Node is null
            ? []
            : await ownRecords.ReadRebootRequestsAsync(reader, focus.Node, until, cancellationToken);
        var hardwareAlerts = await hardware.ReadAsync(reader, focus.Node, cancellationToken);
        var (entries, timelineSource) = await changes;
        fault = fault with
        {
            Facts = facts with
            {
                HardwareAlerts = hardwareAlerts,
                RebootRequests = reboots,
                Sources = [.. reader.Sources, timelineSource],
            },
            Guest = facts.Guests.FirstOrDefault(g => g.Vmid == focus.Vmid),
            Node = facts.Nodes.FirstOrDefault(n => n.Name == focus.Node),
        };
        return DiagnosisEngine.Diagnose(cluster.Key, target, fault, entries);
    }

    private async Task<FaultFacts> ReadSurroundingsAsync(
        FactReader reader,
        FaultFacts facts,
        FaultFocus focus,
        CancellationToken cancellationToken
    )
    {
        if (
            facts.Nodes.FirstOrDefault(n => n.Name == focus.Node) is not { Online: true } node
            || !reader.Cluster.CanSeeAll()
        )
        {
            return facts;
        }

        var query = new SurroundingsQuery(reader, addresses, probe);
        var neighbors = query.ReadNeighborsAsync(node.Name, cancellationToken);
        var surroundings = query.ReadNodeAsync(node, cancellationToken);
        var guest = facts.Guests.FirstOrDefault(g => g.Vmid == focus.Vmid) is { } own
            ? await new GuestInsideQuery(reader, fileSystems, own, time.GetUtcNow()).ReadAsync(cancellationToken)
            : null;
        var addNetwork = await neighbors;
        node = await surroundings;
        return facts with
        {
            Nodes = [.. facts.Nodes.Select(other => other.Name == node.Name ? node : other)],
            Guests = [.. facts.Guests.Select(other => other.Vmid == guest?.Vmid ? guest : addNetwork(other))],
        };
    }

    /// <summary>A shared storage is diagnosed on a node that has lost it. Returns null for any other target.</summary>
    private static string? SelectStorageNode(ClusterSnapshot snapshot, ResourceRef resource)
    {
        var storage = resource.StorageParts is { Node: null } ? snapshot.Storage(resource.StorageId!) : null;
        var node = snapshot.View.Nodes.FirstOrDefault(n =>
            n.Status is NodeStatus.Online && storage?.StatusOn(n.Name) is not (null or StorageStatus.Available)
        );
        return node is null ? null : ResourceRef.Storage($"{node.Name}/{storage!.Name}").ToString();
    }

    /// <summary>Returns the time of the target's latest crash, pause or reboot. Other symptoms are about the present.</summary>
    private async Task<DateTimeOffset?> FindFaultTimeAsync(
        DiagnosisRequest request,
        NodeView? node,
        CancellationToken cancellationToken
    )
    {
        if (request.Symptom is Symptom.Rebooted)
        {
            return node?.StartedAt;
        }

        var isOutage =
            request.Symptom is Symptom.Stopped or Symptom.NodeDown
            || (request.Symptom is Symptom.Frozen && node is not null);
        if (!isOutage && request.Symptom is not (Symptom.Frozen or Symptom.Unspecified))
        {
            return null;
        }

        var isOver = isOutage && node is null or { Status: NodeStatus.Online };
        var candidates =
            isOver && alerts.Error is null
                ? await alerts.Entries.ListAsync(request.Cluster, null, null, MaxAlerts, cancellationToken)
                : alerts.Active;
        return candidates
            .Where(alert => alert.Cluster == request.Cluster && alert.Target == request.Target)
            .Where(alert => Symptoms.FromAlertKind(alert.Kind) is Symptom.Stopped or Symptom.NodeDown or Symptom.Frozen)
            .Select(alert => (DateTimeOffset?)alert.RaisedAt)
            // A quick reboot raises no alert.
            .Append(isOver ? node?.StartedAt : null)
            .Max();
    }

    private async Task<(IReadOnlyList<ChangeEntry> Entries, DiagnosisSource Source)> ReadChangesAsync(
        string cluster,
        FaultCase fault,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(TimelineTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        // The timeline of a guest lacks the storage that it is backed up to, so a backup needs that of the cluster.
        var isLocal = fault.Symptom is not (Symptom.BackupFailed or Symptom.StorageError);
        var query = new ChangeQuery(
            cluster,
            fault.At - (fault.Failure is null ? TimeSpan.FromDays(1) : TaskFactsQuery.History),
            fault.Until,
            isLocal ? fault.Guest?.Vmid : null,
            isLocal && fault.Guest is null ? fault.Node?.Name : null,
            Limit: 500
        );
        try
        {
            var response = await timeline.GetAsync(query, linked.Token);
            var error = response.ReadErrors.Count > 0 ? string.Join(' ', response.ReadErrors) : null;
            var note = response.HistoryStartNotes is [var first, ..] ? first : null;
            return (response.Entries, new(TimelineSource, error, Note: note));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return ([], new(TimelineSource, "The request timed out."));
        }
    }
}
