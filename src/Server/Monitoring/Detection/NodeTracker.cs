using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.Detection;

/// <summary>Tracks the state of one node between evaluations.</summary>
/// <param name="wasDown">Whether an alert said that the node was down when the server stopped.</param>
internal sealed class NodeTracker(bool wasDown)
{
    private const int MissedPollsBeforeAlert = 3;
    private bool _wasUp = wasDown;
    private bool _isExpectedDown;
    private int _missedPolls;
    private DateTimeOffset? _since;

    /// <summary>Returns the node's problem, or null if it is online or intentionally off.</summary>
    public AlertCondition? Evaluate(NodeView node, bool isNewPoll, Func<string?> getDowntimeReason, DateTimeOffset now)
    {
        if (node is { Status: NodeStatus.Online, Missing: false })
        {
            _wasUp = true;
            _isExpectedDown = false;
            _missedPolls = 0;
            _since = null;
            return null;
        }

        // A node that is off at the first evaluation is assumed to be off intentionally.
        if (!_wasUp)
        {
            return null;
        }

        if (isNewPoll)
        {
            _missedPolls++;
        }

        _since ??= now;
        _isExpectedDown = _isExpectedDown || getDowntimeReason() is not null;
        if (_isExpectedDown)
        {
            return null;
        }

        return (node.Missing, node.Status, _missedPolls >= MissedPollsBeforeAlert) switch
        {
            (true, _, true) => CreateCondition(
                AlertKinds.NodeMissing,
                AlertSeverity.Warning,
                $"{node.Name} is no longer in the cluster's node list.",
                new("missing from", $"{_missedPolls} polls", $"{MissedPollsBeforeAlert}", _since)
            ),
            (false, NodeStatus.Offline, _) => CreateCondition(
                AlertKinds.NodeOffline,
                AlertSeverity.Critical,
                $"{node.Name} went offline unexpectedly.",
                new("state", "offline", "online", _since)
            ),
            (false, _, true) => CreateCondition(
                AlertKinds.NodeNotReporting,
                AlertSeverity.Warning,
                $"{node.Name} is not reporting its status or that of its guests.",
                new("status unknown for", $"{_missedPolls} polls", $"{MissedPollsBeforeAlert}", _since)
            ),
            _ => null,
        };

        AlertCondition CreateCondition(string kind, AlertSeverity severity, string summary, Evidence evidence) =>
            new(kind, $"node/{node.Name}", node.Name, node.Name, severity, summary, [evidence]);
    }
}
