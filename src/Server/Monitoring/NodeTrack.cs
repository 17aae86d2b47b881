using Jarvis.Server.Cluster;

namespace Jarvis.Server.Monitoring;

/// <summary>What is remembered of one node between two looks.</summary>
/// <param name="wasDown">An alert says so that was active when the server stopped.</param>
internal sealed class NodeTrack(bool wasDown)
{
    private const int MissesUntilSaid = 3;
    private bool _wasUp = wasDown;
    private bool _excused;
    private int _misses;
    private DateTimeOffset? _since;

    /// <summary>What is wrong with it; null when nothing is, or it is meant to be so.</summary>
    public Condition? Next(NodeView node, bool isNew, Func<string?> excuse, DateTimeOffset now)
    {
        if (node is { Status: NodeStatus.Online, Missing: false })
        {
            (_wasUp, _excused, _misses, _since) = (true, false, 0, null);
            return null;
        }

        // The first sighting is silent: what was off before is taken to be meant so.
        if (!_wasUp)
        {
            return null;
        }

        if (isNew)
        {
            _misses++;
        }

        _since ??= now;
        _excused = _excused || excuse() is not null;
        if (_excused)
        {
            return null;
        }

        return (node.Missing, node.Status, _misses >= MissesUntilSaid) switch
        {
            (true, _, true) => Of(
                Kinds.NodeMissing,
                AlertSeverity.Warning,
                $"{node.Name} is no longer listed among the nodes.",
                new("missing from", $"{_misses} answers", $"{MissesUntilSaid}", _since)
            ),
            (false, NodeStatus.Offline, _) => Of(
                Kinds.NodeOffline,
                AlertSeverity.Critical,
                $"{node.Name} went offline, and nobody asked for it.",
                new("state", "offline", "online", _since)
            ),
            (false, _, true) => Of(
                Kinds.NodeSilent,
                AlertSeverity.Warning,
                $"{node.Name} tells nothing of itself or its guests.",
                new("state unknown in", $"{_misses} answers", $"{MissesUntilSaid}", _since)
            ),
            _ => null,
        };

        Condition Of(string kind, AlertSeverity severity, string summary, Evidence why) =>
            new(kind, $"node/{node.Name}", node.Name, node.Name, severity, summary, [why]);
    }
}
