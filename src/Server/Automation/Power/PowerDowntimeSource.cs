using System.Data.Common;
using Jarvis.Server.Automation.Power.Plans;
using Jarvis.Server.Automation.Power.Sequences;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Detection;

namespace Jarvis.Server.Automation.Power;

/// <summary>
/// Tells the monitor what the sequences have shut down, so that an outage raises no alert per guest or node. A sequence
/// that nobody finishes must not silence a running cluster, so the cover shrinks once the cluster is back.
/// </summary>
internal sealed class PowerDowntimeSource(
    PowerSequenceStore sequences,
    PowerSettingsStore settings,
    PowerSequenceTracker tracker,
    TimeProvider time
) : IPlannedDowntimeSource, IOpenShutdownSource
{
    /// <summary>The time for Proxmox's statistics and the poller to catch up with a run.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromMinutes(2);

    /// <summary>The power plan waits this long for the battery at most.</summary>
    private static readonly TimeSpan MaxPlanWait = TimeSpan.FromHours(7);

    public async Task<PlannedDowntime?> FindAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        List<PowerSequence> relevant;
        try
        {
            relevant = (await sequences.ListAsync(cluster.Key, cancellationToken)).FindAll(s =>
                s.IsOpen() || IsSettling(s)
            );
        }
        catch (DbException)
        {
            // The database reports its own errors. Detection must continue without it.
            return null;
        }

        if (relevant.Count == 0)
        {
            return null;
        }

        var snapshot = cluster.Current;
        var isUnreachable = snapshot.View.Header.UnreachableSince is not null;
        var isClusterUp = !isUnreachable && snapshot.View.Header is { Error: null, Quorate: true };
        var isWholeCluster = false;
        HashSet<string> nodes = new(StringComparer.Ordinal);
        HashSet<int> guests = [];
        foreach (var sequence in relevant)
        {
            var isAttended = await IsAttendedAsync(sequence, cancellationToken);
            var offNodes = sequence.ListOffNodes();
            var isExpected = isUnreachable ? sequence.ExplainsSilence(cluster) : offNodes.Count > 0 && !isClusterUp;
            isWholeCluster |= sequence.AffectsAll(cluster) && (isAttended || isExpected);
            nodes.UnionWith(
                sequence
                    .Nodes.Where(node =>
                        isAttended
                        || (offNodes.Contains(node.Name) && snapshot.Node(node.Name)?.Status is not NodeStatus.Online)
                    )
                    .Select(node => node.Name)
            );
            guests.UnionWith(
                sequence.Guests.Where(g => g.IsStopRequested && (isAttended || !g.IsRestored)).Select(g => g.Vmid)
            );
        }

        return new(isWholeCluster, nodes, guests);
    }

    public OpenShutdown? FindOpenShutdown(LiveCluster cluster)
    {
        var open = sequences.ListCached(cluster.Key).FindAll(s => s.IsOpen());
        if (open.Count == 0)
        {
            return null;
        }

        var whole = open.Find(s => s.AffectsAll(cluster));
        var pastWake = open.Where(s => tracker.IsRunning(s) && s.Step > PowerSequenceStep.Wake);
        return new(
            Describe(whole ?? open[0], cluster),
            open.SelectMany(ListExpectedNodes).ToHashSet(StringComparer.Ordinal)
        )
        {
            WokenNodes = [.. pastWake.SelectMany(ListExpectedNodes)],
            ExplainsQuorumLoss = whole is not null && ListExpectedNodes(whole).Count > 0,
            ExplainsSilence =
                whole?.ExplainsSilence(cluster) is true && !whole.Nodes.Any(node => node.IsPowerOffUnconfirmed),
        };

        List<string> ListExpectedNodes(PowerSequence sequence) =>
            tracker.IsRunning(sequence) && sequence.Step >= PowerSequenceStep.PowerOff
                ? [.. sequence.Nodes.Where(node => !node.IsMissing).Select(node => node.Name)]
                : sequence.ListOffNodes();
    }

    public async Task<bool> WasOffAsync(
        LiveCluster cluster,
        string node,
        DateTimeOffset at,
        CancellationToken cancellationToken
    )
    {
        var isOff = (await FindAsync(cluster, cancellationToken))?.Nodes.Contains(node) is true;
        try
        {
            return (await sequences.ListAsync(cluster.Key, cancellationToken)).Exists(sequence =>
                at >= sequence.StartedAt
                && (at <= sequence.UpdatedAt || (isOff && sequence.IsOpen()))
                && sequence.Nodes.Any(other => other.Name == node)
            );
        }
        catch (DbException)
        {
            return false;
        }
    }

    /// <summary>Whether a run works on the sequence or just did, or the armed power plan is going to.</summary>
    public async Task<bool> IsAttendedAsync(PowerSequence sequence, CancellationToken cancellationToken)
    {
        if (tracker.IsRunning(sequence) || IsSettling(sequence))
        {
            return true;
        }

        return sequence
                is { IsAutomatic: true, State: not (PowerSequenceState.Incomplete or PowerSequenceState.Completed) }
            && time.GetUtcNow() - sequence.UpdatedAt < MaxPlanWait
            && (await settings.GetAsync(sequence.Cluster, cancellationToken)).Plan
                is { Mode: PowerPlanMode.Armed, DisabledReason: null };
    }

    private static string Describe(PowerSequence sequence, LiveCluster cluster)
    {
        var subject = sequence.Node is null || sequence.AffectsAll(cluster) ? "The cluster" : "A node";
        return sequence.State switch
        {
            PowerSequenceState.ShuttingDown when !sequence.IsEarlyStop => $"{subject} is shutting down.",
            PowerSequenceState.Off => $"{subject} was shut down, and its guests have not been started again.",
            PowerSequenceState.Starting => $"{subject} is starting after a shutdown.",
            _ => "Not everything is back after a shutdown.",
        };
    }

    private bool IsSettling(PowerSequence sequence) => time.GetUtcNow() - sequence.UpdatedAt < SettleTime;
}
