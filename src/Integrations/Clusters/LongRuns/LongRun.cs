using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A kind of long run, such as a rolling update. Its feature declares it.</summary>
internal sealed record LongRunKind(string Name);

/// <summary>A long run that is in progress in this process. Dispose it when the run ends.</summary>
/// <param name="kind">The kind.</param>
/// <param name="cluster">The key of the cluster.</param>
/// <param name="call">The authorized call, or null for work that only keeps other runs of this kind from starting.</param>
/// <param name="onEnd">Called by <see cref="Dispose"/>.</param>
internal sealed class LongRun(LongRunKind kind, string cluster, ToolRun? call, Action<LongRun> onEnd) : IDisposable
{
    private volatile string? _stage;
    private volatile string? _pauseReason;

    public LongRunKind Kind => kind;

    public string Cluster => cluster;

    public string? AuditId => call?.AuditId;

    /// <summary>The IDs of the stored <see cref="IRunRecord"/>s that the run works on.</summary>
    public IReadOnlyList<Guid> RecordIds { get; init; } = [];

    /// <summary>The stage that began last. Unlike the call's progress, it does not change with each line of a task log.</summary>
    public string? Stage => _stage;

    /// <summary>Why the run was asked to pause, or null. The run decides where it can.</summary>
    public string? PauseReason => _pauseReason;

    public void RequestPause(string reason) => _pauseReason = reason;

    /// <summary>Reports a stage, such as "Suspending HA." Store what recovery needs to know about it first.</summary>
    public void BeginStage(string stage)
    {
        _stage = stage;
        call?.Progress(stage);
    }

    /// <summary>Reports a stage whose label also precedes all later progress, such as "Updating web (1 of 3)."</summary>
    /// <param name="label">The label.</param>
    /// <param name="share">The finished part of the run, from 0 to 1.</param>
    public void BeginPart(string label, double? share = null)
    {
        _stage = label;
        call?.Step = label;
        call?.Progress("", share);
    }

    /// <summary>Explains why the run's cancellation token was cancelled while the server kept running.</summary>
    public string DescribeCancellation() =>
        call switch
        {
            { IsKillSwitchOn: true } => "The kill switch is on.",
            { Cancelled: true } => "The run was cancelled.",
            _ => "The run timed out.",
        };

    public void Dispose() => onEnd(this);
}
