using System.Collections.Concurrent;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>An action and the IDs of its <c>run.ended</c> events. A running action has none.</summary>
internal sealed record RecordedAction(ActionRecord Record, IReadOnlyList<long> EventIds);

/// <summary>Lists the actions of all users, and finds the action behind a Proxmox task. Callers apply the scope.</summary>
internal sealed class ActionHistory(
    EventLog events,
    ActionRecordReader reader,
    LiveClusters clusters,
    ClusterReaders readers
)
{
    public const string EndedEvent = "run.ended";
    private const int MaxCachedRecords = 5_000;
    private const int MaxPages = 3;

    /// <summary>Task IDs have whole seconds, from the node's clock.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(2);

    /// <summary>The tasks that Proxmox itself starts to carry out a reboot, rollback, migration or HA request.</summary>
    private static readonly string[] FollowUpVerbs = ["start", "stop", "shutdown", "migrate", "startall", "stopall"];

    /// <summary>The follow-ups of a node that comes back. HA can migrate guests to it.</summary>
    private static readonly string[] StartVerbs = ["start", "startall", "migrate"];

    private static readonly string[] VerbsWithFollowUp = ["reboot", "rollback", "restore", "create", "migrate"];

    private static readonly string[] RestoreTestVerbs = ["restore", "config", "start", "stop", "destroy"];

    /// <summary>The records of runs whose event has none, because an earlier release stored it.</summary>
    private readonly ConcurrentDictionary<string, ActionRecord?> _olderRecords = new(StringComparer.Ordinal);

    public static bool RestartsNode(ActionRecord action, string? node) =>
        ToolFacts.Get(action.Tool).Has(ToolTraits.RestartsNodes)
        && (action.Nodes.Contains(node) || IsClusterStart(action));

    /// <summary>Returns the running actions and those that ended in the period, newest first.</summary>
    /// <exception cref="EventLogUnavailableException">The event log cannot be read.</exception>
    public async Task<List<RecordedAction>> ListAsync(
        DateTimeOffset? from,
        DateTimeOffset? to,
        CancellationToken cancellationToken
    )
    {
        using var unscoped = AmbientScope.Enter(null);
        var running = ListRunning();
        var query = new EventQuery
        {
            Type = EndedEvent,
            From = from,
            To = to,
            Limit = EventQuery.MaxLimit,
        };
        List<EventRow> rows = [];
        for (var pages = 0; pages < MaxPages && (pages == 0 || query.Before is not null); pages++)
        {
            var page = await events.ReadAsync(query, cancellationToken);
            rows.AddRange(page.Items);
            query = query with { Before = page.Next };
        }

        var ended = rows.GroupBy(row => row.Event.Correlation).Select(Combine).OfType<RecordedAction>();
        return [.. running.Concat(ended).DistinctBy(action => action.Record.AuditId)];
    }

    /// <summary>Returns a function that finds the action that started a task, or null if Jarvis did not start it.</summary>
    public Func<string, Upid, ActionRecord?> CreateTaskLookup(IEnumerable<RecordedAction> actions)
    {
        var records = actions.Select(action => action.Record).Where(record => !record.IsJob).ToList();
        var byTask = records
            .SelectMany(record => record.Tasks, (record, task) => (record, task))
            .ToLookup(pair => pair.task, pair => pair.record, StringComparer.Ordinal);
        return (cluster, task) =>
            byTask[task.ToString()].FirstOrDefault(record => record.MayBeIn(cluster))
            ?? FindCause(records, cluster, task);
    }

    public bool IsOwnToken(string cluster, string user) =>
        clusters.Find(cluster) is { } liveCluster && readers.GetTokenId(liveCluster) == user;

    /// <summary>A start has no targets of its own: it undoes whatever the shutdown did.</summary>
    private static bool IsClusterStart(ActionRecord action) => action is { Nodes.Count: 0, Guests.Count: 0 };

    /// <summary>
    /// Decides for a task that no run reported, such as a safety snapshot or the start after a reboot. An action on the
    /// task's guest is a likelier cause than one on its node.
    /// </summary>
    private ActionRecord? FindCause(List<ActionRecord> actions, string cluster, Upid task)
    {
        // A user's console has Jarvis's token, but is never part of an action.
        if (TaskNames.IsConsole(task.Type))
        {
            return null;
        }

        var verb = TaskNames.GetVerb(task.Type);
        var vmid = TaskPhrases.GetVmid(task);
        var running = actions.FindAll(action =>
            action.MayBeIn(cluster) && action.WasRunningAt(task.StartTime, ClockTolerance, TimeSpan.Zero)
        );
        var onGuest = running.FindAll(action => vmid is { } id && action.Guests.Contains(id));
        var onNode = running.FindAll(action => RestartsNode(action, task.Node));
        if (IsOwnToken(cluster, task.User))
        {
            return onGuest.FirstOrDefault()
                ?? running.Find(action => IsRestoreTest(action, verb) && !IsListedGuest(cluster, vmid))
                ?? onNode.FirstOrDefault();
        }

        if (task.User is not "root@pam" || !FollowUpVerbs.Contains(verb))
        {
            return null;
        }

        return onGuest.Find(HasFollowUp) ?? onNode.Find(action => !OnlyStarts(action) || StartVerbs.Contains(verb));
    }

    private static bool OnlyStarts(ActionRecord action) =>
        ToolFacts.Get(action.Tool).Has(ToolTraits.OnlyStarts) || IsClusterStart(action);

    private static bool HasFollowUp(ActionRecord action) =>
        action.Tasks.Any(text =>
            Upid.TryParse(text, out var own)
            && (
                own.Type.StartsWith("ha", StringComparison.Ordinal)
                || VerbsWithFollowUp.Contains(TaskNames.GetVerb(own.Type))
            )
        );

    /// <summary>No record names the temporary guest.</summary>
    private static bool IsRestoreTest(ActionRecord action, string verb) =>
        ToolFacts.Get(action.Tool).Has(ToolTraits.TestsRestore) && RestoreTestVerbs.Contains(verb);

    /// <summary>The temporary guest of a restore test is never listed.</summary>
    private bool IsListedGuest(string cluster, int? vmid) =>
        vmid is { } id && clusters.Find(cluster)?.Unfiltered.Guest(id) is not null;

    private List<RecordedAction> ListRunning()
    {
        try
        {
            return
            [
                .. reader
                    .Kernel.Invoker.ListRunning()
                    .Select(run => reader.Read(run.AuditId))
                    .OfType<ActionRecord>()
                    .Reverse()
                    .Select(record => new RecordedAction(record, [])),
            ];
        }
        catch (StoreUnavailableException)
        {
            return [];
        }
    }

    /// <summary>A run whose outcome was unknown has a second event once the outcome is determined.</summary>
    private RecordedAction? Combine(IEnumerable<EventRow> rows)
    {
        var newestFirst = rows.ToList();
        var records = newestFirst.Select(GetRecord).OfType<ActionRecord>().ToList();
        if (records.Count == 0)
        {
            return null;
        }

        var record = records[0] with { Tasks = [.. records.SelectMany(r => r.Tasks).Distinct(StringComparer.Ordinal)] };
        return new(record, [.. newestFirst.Select(row => row.Id)]);
    }

    private ActionRecord? GetRecord(EventRow row)
    {
        if (row.Event.Data is { ValueKind: JsonValueKind.Object } data && data.TryGetProperty("phrase", out _))
        {
            return data.Deserialize(ActivityJson.Default.ActionRecord);
        }

        if (_olderRecords.Count > MaxCachedRecords)
        {
            _olderRecords.Clear();
        }

        return row.Event.Correlation is { } auditId ? _olderRecords.GetOrAdd(auditId, reader.Read) : null;
    }
}
