using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

// Removes the cached responses that a write or its task can have outdated.
public sealed partial class ProxmoxClient
{
    /// <summary>
    /// Runs before and after a write. Most writes affect paths other than their own, so they clear the whole cache. Pings,
    /// consoles and commands in guests are frequent, and change nothing outside the guest.
    /// </summary>
    private void InvalidateForWrite(ApiPath path)
    {
        const string Agent = "/agent/";
        if (
            path.Template.EndsWith("proxy", StringComparison.Ordinal)
            || path.Template.EndsWith("/agent/ping", StringComparison.Ordinal)
        )
        {
            return;
        }

        if (!path.Template.Contains(Agent, StringComparison.Ordinal))
        {
            Forget();
            return;
        }

        var guestPath = path.Value[..path.Value.LastIndexOf(Agent, StringComparison.Ordinal)];
        cache.RemoveByPrefix($"{guestPath}/");
        sharedResponses.Clear();
    }

    /// <summary>Runs for each response to a read, before any caller gets it.</summary>
    private void InvalidateAfterTasks(ApiPath path, object? response)
    {
        IEnumerable<string?> ended = [];
        if (response is IReadOnlyList<ClusterTask> tasks)
        {
            ended = tasks.Where(task => !task.IsRunning).Select(task => task.Upid);
        }
        else if (response is LiveTaskStatus { Status: "stopped" })
        {
            // A log that was read while the task ran must not pass for the complete log.
            cache.RemoveByPrefix($"{path.Value[..path.Value.LastIndexOf('/')]}/log");
            ended = [path.ToRequest().Upid];
        }

        if (startedTasks.RemoveEnded(ended))
        {
            Forget();
        }
    }
}
