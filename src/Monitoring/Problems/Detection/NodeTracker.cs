using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Tracks the state of one node between evaluations.</summary>
/// <param name="name">The node's name.</param>
/// <param name="wasUp">Whether the node was expected to be online when the server stopped.</param>
/// <param name="alert">The node's alert that was active when the server stopped.</param>
internal sealed class NodeTracker(string name, bool wasUp, Alert? alert)
{
    private const int MissedPollsBeforeAlert = 3;

    /// <summary>How long statistics must advance to end their alert, so that a slow pvestatd raises only one.</summary>
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(1);

    private readonly LastKnownState _online = new(ResourceRef.Node(name), name, null);
    private bool _wasUp = wasUp || alert is not null;
    private bool _isExpectedDown;
    private bool _isDownForReboot;
    private int _missedPolls = alert is null ? 0 : MissedPollsBeforeAlert;
    private DateTimeOffset? _since;
    private TimeSpan? _reportingSince;

    // After a start of the server, stale statistics look current until they have been read a few times.
    private AlertCondition? _stale = alert?.GetFacts<NodeStatusFacts>()?.HasStaleStatistics is true
        ? AlertCondition.From(alert)
        : null;

    /// <summary>Null if the node is intentionally off.</summary>
    public LastKnownState? LastKnown => _wasUp && !_isExpectedDown ? _online : null;

    /// <summary>Returns the node's problem, or null if it is online or intentionally off.</summary>
    /// <param name="node">The current state of the node.</param>
    /// <param name="isNewPoll">Whether the cluster was polled since the last evaluation.</param>
    /// <param name="isDowntimePlanned">Whether a task, a shutdown by Jarvis or a known removal explains that the node is down.</param>
    /// <param name="isStallExpected">Whether a task explains that the node's statistics stand still.</param>
    /// <param name="context">The time.</param>
    public AlertCondition? Evaluate(
        NodeView node,
        bool isNewPoll,
        Func<bool> isDowntimePlanned,
        Func<bool> isStallExpected,
        EvaluationContext context
    )
    {
        if (node is { Status: NodeStatus.Online, Missing: false })
        {
            _wasUp = true;
            _isExpectedDown = false;
            _isDownForReboot = false;
            _missedPolls = 0;
            _since = null;
            _reportingSince ??= context.Elapsed;
            return _stale = context.Elapsed - _reportingSince < RecoveryTime ? _stale : null;
        }

        _reportingSince = null;
        var isMember = node is { Status: NodeStatus.Unknown, Missing: false };
        // A node that was never seen online is assumed to be off intentionally.
        if (!_wasUp && !isMember)
        {
            return null;
        }

        if (isNewPoll)
        {
            _missedPolls++;
        }

        _since ??= context.Now;
        _isDownForReboot |= context.RebootingNodes.Contains(name);
        // A node must return from a reboot, so its shutdown task is no excuse once the action has given up.
        var isPlanned = _isDownForReboot
            ? context.RebootingNodes.Contains(name) || context.FindShutdown(_online.Target, name) is not null
            : isDowntimePlanned();
        _isExpectedDown = isPlanned || (_isExpectedDown && !_isDownForReboot);
        // A node stays intentionally off after its shutdown, but a running member of the cluster must report.
        if (isMember ? isPlanned : _isExpectedDown)
        {
            return _stale = null;
        }

        if (isMember && (node.StaleSince is not null || _stale is not null))
        {
            return _stale ??= isStallExpected() ? null : CreateStaleCondition(node.StaleSince);
        }

        _stale = null;
        return (node.Missing, node.Status, _missedPolls >= MissedPollsBeforeAlert) switch
        {
            (true, _, true) => CreateCondition(
                AlertKinds.NodeMissing,
                AlertSeverity.Warning,
                $"{name} is no longer in the cluster's node list.",
                new("missing from", $"{_missedPolls} polls", $"{MissedPollsBeforeAlert}", _since)
            ),
            (false, NodeStatus.Offline, _) => CreateCondition(
                AlertKinds.NodeOffline,
                AlertSeverity.Critical,
                $"{name} went offline unexpectedly.",
                Evidence.ForState("offline", "online", _since)
            ),
            (false, _, true) => CreateCondition(
                AlertKinds.NodeNotReporting,
                AlertSeverity.Warning,
                $"{name} is not reporting its status or that of its guests.",
                new("status unknown for", $"{_missedPolls} polls", $"{MissedPollsBeforeAlert}", _since)
            ),
            _ => null,
        };
    }

    private AlertCondition CreateStaleCondition(DateTimeOffset? since) =>
        CreateCondition(
            AlertKinds.NodeNotReporting,
            AlertSeverity.Warning,
            $"The statistics of {name} are stale, so the state of its guests and storages is unknown. "
                + "Check the service pvestatd, which an unresponsive storage can block.",
            new("last statistics", Timestamps.FormatExact(since), At: since),
            isStale: true
        );

    private AlertCondition CreateCondition(
        string kind,
        AlertSeverity severity,
        string summary,
        Evidence evidence,
        bool isStale = false
    ) =>
        new(kind, _online.Target, name, name, severity, summary, [evidence])
        {
            Facts = AlertFacts.Write(new NodeStatusFacts(isStale)),
        };
}
