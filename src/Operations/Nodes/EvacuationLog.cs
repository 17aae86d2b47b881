using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>
/// Records in the event log where a drain sends its guests. Unlike an undo, which is stored when a run ends, the record
/// also survives a failed maintenance and a crash.
/// </summary>
internal sealed class EvacuationLog(EventLog events, TimeProvider time)
{
    private const string EventType = "migration.drain";

    [Limit("Time for which Jarvis offers to migrate a node's guests back")]
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(30);

    /// <summary>Call it before the first migration.</summary>
    public void Record(LiveCluster cluster, string node, IReadOnlyList<PreparedMigration> migrations, ToolRun run)
    {
        if (migrations.Count == 0)
        {
            return;
        }

        JsonObject targets = [];
        foreach (var migration in migrations)
        {
            targets[PlanText.FormatNumber(migration.Handle.Vmid)] = migration.Target;
        }

        events.TryPost(
            new()
            {
                Type = EventType,
                Severity = Severity.Info,
                Source = Source.System,
                Summary = $"Migrating {Plural.Format(migrations.Count, "guest")} off {node}.",
                Actor = run.Caller.Person,
                Cluster = cluster.Key,
                Node = node,
                Target = ResourceRef.Node(node),
                Data = JsonElement.Parse(targets.ToJsonString()),
                Correlation = run.AuditId,
            }
        );
    }

    /// <summary>Returns the guests that are still where a drain of the node has sent them, and have not been back since.</summary>
    /// <exception cref="EventLogUnavailableException">The event log cannot be read.</exception>
    public async Task<List<GuestView>> FindAwayAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var query = new EventQuery
        {
            Type = EventType,
            Cluster = cluster.Key,
            Node = node,
            From = time.GetUtcNow() - MaxAge,
        };
        var moves =
            from row in (await events.ReadAsync(query, cancellationToken)).Items
            where row.Event.Data?.ValueKind is JsonValueKind.Object
            from move in row.Event.Data!.Value.EnumerateObject()
            let guest = cluster.Current.FindGuestByVmidText(move.Name)
            where guest is { Missing: false } && !cluster.Ledger.IsEarlierRecord(guest.Vmid, row.At)
            select (Guest: guest, Target: move.Value.GetString(), row.Id);
        var away = moves.DistinctBy(move => move.Guest.Vmid).Where(move => move.Guest.Node == move.Target).ToList();
        if (away.Count == 0)
        {
            return [];
        }

        var arrivals = await events.ReadAsync(
            query with
            {
                Type = "guest.migrated",
                After = away.Min(move => move.Id),
                Limit = EventQuery.MaxLimit,
            },
            cancellationToken
        );
        return
        [
            .. from move in away
            where !arrivals.Items.Any(row => row.Id > move.Id && row.Event.Target == move.Guest.Ref)
            orderby move.Guest.Vmid
            select move.Guest,
        ];
    }
}

/// <summary>The VMIDs of the guests that Jarvis migrated off a node, and that have not returned.</summary>
public sealed record EvacuatedGuests(IReadOnlyList<int> Vmids);
