using System.Globalization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

internal sealed record ClusterLogEntry(DateTimeOffset At, uint Uid, long Pid, string Node, string User, string Message);

/// <summary>The messages of the cluster log that do not belong to a task. Like Proxmox's, it is a ring buffer.</summary>
internal sealed class ClusterLog
{
    private const int Capacity = 500;
    private const int DaemonPid = 1402;

    private readonly Queue<ClusterLogEntry> _entries = new();
    private uint _lastUid;

    public IEnumerable<ClusterLogEntry> Entries => _entries;

    /// <summary>Proxmox logs the configuration updates of VMs, but not those of containers.</summary>
    public void AddConfigUpdate(ApiCall call)
    {
        if (call.Kind == GuestKind.Lxc)
        {
            return;
        }

        var arguments = call
            .Arguments.Where(a => a.Key is not ("digest" or "background_delay"))
            .OrderBy(a => a.Key, StringComparer.Ordinal)
            .Select(a => $"-{a.Key} {(a.Key == "cipassword" ? "<hidden>" : a.Value[0])}");
        var message = string.Create(
            CultureInfo.InvariantCulture,
            $"update VM {call.Guest.VmId}: {string.Join(' ', arguments)}"
        );
        _entries.Enqueue(new(call.Cluster.Now, ++_lastUid, DaemonPid, call.Path["node"], call.User, message));
        if (_entries.Count > Capacity)
        {
            _entries.Dequeue();
        }
    }
}
