using System.Collections.Concurrent;

namespace Jarvis.Server.Automation.Power.Sequences;

/// <summary>Tracks the shutdowns and starts that run in this process: at most one per cluster.</summary>
internal sealed class PowerSequenceTracker
{
    private readonly ConcurrentDictionary<string, ActiveSequence> _active = new(StringComparer.Ordinal);

    public bool TryBegin(string cluster, Guid id) => _active.TryAdd(cluster, new(id));

    public void End(string cluster) => _active.TryRemove(cluster, out _);

    public bool IsActive(string cluster) => _active.ContainsKey(cluster);

    public bool IsRunning(PowerSequence sequence) => _active.GetValueOrDefault(sequence.Cluster)?.Id == sequence.Id;

    /// <summary>Asks the running sequence, if any, to pause at its next opportunity.</summary>
    public void RequestPause(string cluster, string reason)
    {
        if (_active.TryGetValue(cluster, out var active))
        {
            _active.TryUpdate(cluster, active with { PauseReason = reason }, active);
        }
    }

    public string? FindPauseReason(string cluster) => _active.GetValueOrDefault(cluster)?.PauseReason;

    private sealed record ActiveSequence(Guid Id, string? PauseReason = null);
}
