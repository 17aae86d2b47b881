using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>One authorized run of a rolling update: what it may touch, and its progress.</summary>
internal sealed class RollingUpdateSession(
    LiveCluster cluster,
    ToolRun run,
    LongRun longRun,
    RollingUpdate update,
    RollingUpdateStore store,
    TimeProvider time
)
{
    public LiveCluster Cluster => cluster;

    public ToolRun Run => run;

    public LongRun LongRun => longRun;

    public RollingUpdate Update { get; private set; } = update;

    /// <summary>The node that is being updated.</summary>
    public RollingUpdateNode Node => Update.FindCurrentNode()!;

    public string? NextNode => Update.Nodes.FirstOrDefault(n => n.State is RollingUpdateNodeState.Pending)?.Name;

    /// <summary>The nodes that were online at the approval.</summary>
    public IReadOnlyList<string> ApprovedNodes { get; } =
    [.. run.Targets.Select(t => t.State.Target).Where(t => t.Kind is Kind.Node).Select(t => t.Id)];

    /// <summary>The guests that the gate checked: its guest targets, and those on the nodes that will reboot.</summary>
    public IReadOnlySet<int> ApprovedGuests { get; } =
        run
            .Targets.Where(t => t.Effect > Effect.Adds)
            .SelectMany(t => t.State.Holds.Prepend(t.State))
            .Where(s => s.Target.Kind is Kind.Guest)
            .Select(s => int.Parse(s.Target.Id, CultureInfo.InvariantCulture))
            .ToHashSet();

    public Task SaveAsync(RollingUpdate changed)
    {
        Update = changed with { UpdatedAt = time.GetUtcNow() };
        return store.SaveAsync(Update);
    }

    public Task SaveAsync(RollingUpdateNode node) =>
        SaveAsync(Update with { Nodes = [.. Update.Nodes.Select(n => n.Name == node.Name ? node : n)] });

    public Task AddNoteAsync(string note) =>
        SaveAsync(Node with { Notes = [.. Node.Notes.Union([note], StringComparer.Ordinal)] });
}
