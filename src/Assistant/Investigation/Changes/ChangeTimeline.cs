using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>Joins configuration versions, Proxmox's task lists, the event log and the changes inside guests.</summary>
internal sealed class ChangeTimeline(
    LiveClusters clusters,
    ConfigRecorder recorder,
    ConfigVersionStore store,
    ChangeSourceReader reader,
    EventLog events,
    ActionHistory actions,
    ClusterStateHistory stateHistory,
    GuestChangeStore guestChanges
)
{
    [Limit("Period of the change timeline")]
    public const int MaxHours = 90 * 24;

    [Limit("Entries of the change timeline in one response")]
    public const int MaxLimit = 500;
    private const int MaxNodesQueried = 32;
    private const int MaxFormerGuests = 50;
    private static readonly TimeSpan EditTolerance = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Returns the entries that the current scope may see, newest first. A source that cannot be read is reported in
    /// <see cref="ChangeTimelineResponse.Warnings"/> and does not fail the call.
    /// </summary>
    public async Task<ChangeTimelineResponse> GetAsync(ChangeQuery query, CancellationToken cancellationToken)
    {
        if (clusters.Find(query.Cluster) is not { } cluster)
        {
            return new([], Truncated: false, [$"There is no cluster {query.Cluster}."]);
        }

        if (query.Vmid is not null && !cluster.CanSeeGuest(query.Vmid))
        {
            return new([], Truncated: false, [$"{query.Cluster} has no guest {query.Vmid}."]);
        }

        var parts = await Task.WhenAll(
            GetVersionsAsync(cluster, query, cancellationToken),
            GetActivityAsync(cluster, query, cancellationToken)
        );
        var limit = Math.Clamp(query.Limit, 1, MaxLimit);
        var versions = parts[0].Entries;
        var entries = versions
            .Concat(parts[1].Entries.Where(task => !versions.Any(version => IsSameEdit(task, version))))
            .Where(entry => entry.At >= query.Since && (entry.NotBefore ?? entry.At) <= query.Until)
            .Where(entry => cluster.CanSeeGuest(entry.Vmid))
            .Where(entry => !(entry.At < cluster.Ledger.Find(entry.Vmid)?.Since))
            .OrderByDescending(entry => entry.At)
            .ToList();
        List<ChangeEntry> shown = [.. entries.Take(limit)];
        return new(
            query.Vmid is null ? await NameGuestsAsync(cluster, shown, cancellationToken) : shown,
            entries.Count > limit || parts.Any(part => part.Truncated),
            [.. parts.SelectMany(part => part.Warnings)]
        )
        {
            HistoryStartNotes = [.. parts.SelectMany(part => part.HistoryStartNotes)],
        };
    }

    /// <summary>The version shows what an edit's task changed, so the task would be a second entry for it.</summary>
    private static bool IsSameEdit(ChangeEntry task, ChangeEntry version) =>
        task.TaskType is "qmconfig" or "resize" or "qmmove" or "move_volume" or "qmtemplate" or "vztemplate"
        && task.Error is null
        && version.Kind is ChangeEntryKind.GuestConfig
        && version.Vmid == task.Vmid
        && task.At >= (version.NotBefore ?? version.At) - EditTolerance
        && task.At <= version.At + EditTolerance;

    /// <summary>The titles of a guest's entries do not name the guest, which a list for several guests needs.</summary>
    private async Task<List<ChangeEntry>> NameGuestsAsync(
        LiveCluster cluster,
        List<ChangeEntry> entries,
        CancellationToken cancellationToken
    )
    {
        Dictionary<int, string> formerNames = [];
        var ofFormerGuests = entries.Where(entry => entry.Vmid is { } vmid && cluster.Current.Guest(vmid) is null);
        foreach (var entry in ofFormerGuests.DistinctBy(entry => entry.Vmid).Take(MaxFormerGuests))
        {
            var vmid = entry.Vmid!.Value;
            if (await stateHistory.FindGuestNameAsync(cluster, vmid, entry.At, cancellationToken) is { } name)
            {
                formerNames[vmid] = ResourceRef.FormatGuest(name, vmid);
            }
        }

        return entries.ConvertAll(entry => NameGuest(cluster, entry, formerNames));
    }

    private static ChangeEntry NameGuest(LiveCluster cluster, ChangeEntry entry, Dictionary<int, string> formerNames)
    {
        if (entry.NamesGuest || entry.Vmid is not { } vmid)
        {
            return entry;
        }

        var guest = cluster.Current.Guest(vmid)?.DisplayName
            ?? formerNames.GetValueOrDefault(vmid)
            ?? FormattableString.Invariant($"Guest {vmid}");
        return entry with { Summary = $"{guest}: {entry.Summary}", NamesGuest = true };
    }

    /// <summary>Replaces the API token with the user for whom Jarvis started each task.</summary>
    private async Task<List<ChangeEntry>> NameUsersAsync(
        List<ChangeEntry> entries,
        ChangeQuery query,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var findAction = actions.CreateTaskLookup(await actions.ListAsync(query.Since, null, cancellationToken));
            return entries.ConvertAll(entry =>
                Upid.TryParse(entry.Upid, out var upid) && findAction(query.Cluster, upid) is { } action
                    ? entry with
                    {
                        User = action.GetActorLabel(showKeyName: false),
                    }
                    : entry
            );
        }
        catch (EventLogUnavailableException)
        {
            // The timeline already has a warning about the event log.
            return entries;
        }
    }

    private async Task<ChangeTimelineResponse> GetVersionsAsync(
        LiveCluster cluster,
        ChangeQuery query,
        CancellationToken cancellationToken
    )
    {
        var node = query.Vmid is { } vmid ? cluster.Current.Guest(vmid)?.Node : query.Node;
        try
        {
            await recorder.RecordBootsAsync(cluster, cancellationToken);
            var refreshed = await Task.WhenAll(
                GetSubjects(cluster, query).Select(subject => RefreshAsync(cluster, subject, query, cancellationToken))
            );
            var versions = await store.ListAsync(query, node, cancellationToken);
            var entries = versions.SelectMany(VersionEntries.Create).ToList();
            if (query.Vmid is { } guest)
            {
                var latest = await store.GetLatestAsync(cluster.Key, ConfigSubject.ForGuest(guest), cancellationToken);
                var storages = ConfigSettings
                    .Parse(latest?.Settings ?? "{}")
                    .Values.Values.Select(value => value.Split(':')[0])
                    .ToHashSet(StringComparer.Ordinal);
                entries.RemoveAll(entry => entry.Storage is { } storage && !storages.Contains(storage));
            }

            entries.AddRange(
                GuestChangeEntries
                    .Create(await guestChanges.ListAsync(cluster, query.Vmid, cancellationToken), cluster.Current)
                    .Where(entry => node is null || entry.Node == node)
            );
            var warnings = refreshed.Select(result => result.Error ?? result.Value).OfType<string>();
            return new(entries, versions.Count >= ConfigVersionStore.MaxRowsPerQuery, [.. warnings])
            {
                HistoryStartNotes = [.. refreshed.Select(result => result.Value).OfType<string>()],
            };
        }
        catch (DbException exception)
        {
            return new([], Truncated: false, [$"Cannot read the configuration history: {exception.Message}"]);
        }
    }

    /// <summary>Returns the configurations to read again for a query.</summary>
    private static List<ConfigSubject> GetSubjects(LiveCluster cluster, ChangeQuery query) =>
        query switch
        {
            { Vmid: { } vmid } => [ConfigSubject.ForGuest(vmid)],
            _ when !cluster.CanSeeAll() => [],
            { Node: { } node } =>
            [
                new(ConfigKind.Network, node),
                new(ConfigKind.Packages, node),
                ConfigSubject.Storage,
            ],
            _ => [ConfigSubject.Storage],
        };

    /// <summary>Records the current version. The value is a note if the history does not cover the whole period.</summary>
    private async Task<Result<string?, string>> RefreshAsync(
        LiveCluster cluster,
        ConfigSubject subject,
        ChangeQuery query,
        CancellationToken cancellationToken
    )
    {
        if (await recorder.RecordAsync(cluster, subject, cancellationToken) is { } error)
        {
            return new(error: $"Cannot read the {subject.Describe(cluster.Current)}: {error}");
        }

        var start = await store.GetHistoryStartAsync(cluster.Key, subject, cancellationToken);
        var note =
            start > query.Since
                ? $"The history of the {subject.Describe(cluster.Current)} starts at {Timestamps.Format(start.Value)}."
                : null;
        return new(value: note);
    }

    private async Task<ChangeTimelineResponse> GetActivityAsync(
        LiveCluster cluster,
        ChangeQuery query,
        CancellationToken cancellationToken
    )
    {
        List<string> warnings = [];
        var (tasks, hasMoreTasks) = await ReadTasksAsync(cluster, query, warnings, cancellationToken);
        var (rows, hasMoreEvents) = await ReadEventsAsync(query, warnings, cancellationToken);
        var entries = TaskEntries
            .Create(tasks, rows)
            .Where(entry => query.Vmid is null || entry.Vmid == query.Vmid)
            .ToList();
        return new(await NameUsersAsync(entries, query, cancellationToken), hasMoreTasks || hasMoreEvents, warnings);
    }

    private async Task<(List<TaskView> Tasks, bool HasMore)> ReadTasksAsync(
        LiveCluster cluster,
        ChangeQuery query,
        List<string> warnings,
        CancellationToken cancellationToken
    )
    {
        // A task stays on the node that ran it, so a guest's tasks can be on any node.
        var view = cluster.Current.View;
        var onlyNode = query.Vmid is null ? query.Node : null;
        var guestNode = query.Vmid is { } vmid ? cluster.Current.Guest(vmid)?.Node : null;
        var tasks = view.Tasks.Where(task => onlyNode is null || task.Node == onlyNode).ToList();
        if (cluster.Entry.Paused || view.Header is { ObservedAt: null } or { UnreachableSince: not null })
        {
            warnings.Add("Cannot read the task history: the cluster is paused or unreachable.");
            return (tasks, false);
        }

        var nodes = view
            .Nodes.Where(node => onlyNode is null || node.Name == onlyNode)
            .OrderByDescending(node => node.Name == guestNode)
            .ToLookup(node => node.Status is NodeStatus.Online, node => node.Name);
        warnings.AddRange(nodes[false].Select(node => $"Cannot read the tasks of {node}: the node is not online."));
        if (nodes[true].Skip(MaxNodesQueried).Any())
        {
            warnings.Add($"Older tasks were read from only {MaxNodesQueried} nodes.");
        }

        var results = await Task.WhenAll(
            nodes[true]
                .Take(MaxNodesQueried)
                .Select(async node => (node, await reader.ReadTasksAsync(cluster, node, query, cancellationToken)))
        );
        var hasMore = false;
        foreach (var (node, result) in results)
        {
            if (result.Value is { } rows)
            {
                tasks.AddRange(rows.Select(row => TaskEntries.ToView(row, node)));
                hasMore |= rows.Count >= ChangeSourceReader.MaxTasksPerNode;
            }
            else
            {
                warnings.Add($"Cannot read the tasks of {node}: {result.Error!.Detail}");
            }
        }

        return (tasks, hasMore);
    }

    private async Task<(List<EventRow> Rows, bool HasMore)> ReadEventsAsync(
        ChangeQuery query,
        List<string> warnings,
        CancellationToken cancellationToken
    )
    {
        var filter = new EventQuery
        {
            Cluster = query.Cluster,
            Target = query.Vmid is { } vmid ? ResourceRef.Guest(vmid) : null,
            Node = query.Vmid is null ? query.Node : null,
            From = query.Since,
            To = query.Until,
            Limit = MaxLimit,
        };
        try
        {
            var migrations = await events.ReadAsync(
                filter with
                {
                    Type = TaskEntries.MigratedEvent,
                },
                cancellationToken
            );
            var restarts = await events.ReadAsync(filter with { Type = TaskEntries.RestartedEvent }, cancellationToken);
            return ([.. migrations.Items, .. restarts.Items], (migrations.Next ?? restarts.Next) is not null);
        }
        catch (EventLogUnavailableException exception)
        {
            warnings.Add($"Cannot read the event log: {exception.Message}");
            return ([], false);
        }
    }
}
