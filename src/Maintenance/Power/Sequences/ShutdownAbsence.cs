using Jarvis.Maintenance.Watchers;

namespace Jarvis.Maintenance.Power;

/// <summary>Announces a shutdown to the watchers, so that they report neither Jarvis nor the cluster as down.</summary>
internal sealed class ShutdownAbsence(PlannedAbsence absence)
{
    /// <summary>Long enough for a power cut and the recharge of the battery.</summary>
    [Limit("Time for which watchers stay silent after an announced shutdown")]
    private static readonly TimeSpan Duration = TimeSpan.FromHours(24);

    /// <summary>There is only one announcement, which a run in another cluster must not withdraw.</summary>
    private volatile PowerSequence? _announced;

    public async Task AnnounceAsync(PowerSession session, CancellationToken cancellationToken)
    {
        // Jarvis keeps running while the demo is off, so the watchers must keep watching.
        if (session.Cluster.Entry.IsDemo)
        {
            return;
        }

        var sequence = session.Sequence;
        var isWholeCluster = sequence.AffectsAll(session.Cluster);
        if (!isWholeCluster && !sequence.Nodes.Any(node => node.RunsJarvis))
        {
            return;
        }

        _announced = sequence;
        await absence.AnnounceAsync(
            $"shutdown of {sequence.GetSubject(session.Cluster)}{(sequence.IsAutomatic ? " in a power cut" : "")}",
            Duration,
            isWholeCluster ? sequence.Cluster : null,
            cancellationToken
        );
    }

    public void Cancel(PowerSequence sequence)
    {
        if (_announced?.Id == sequence.Id)
        {
            _announced = null;
            absence.Cancel();
        }
    }
}
