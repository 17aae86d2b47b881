using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Jarvis.Integrations.Clusters;

/// <summary>The Proxmox tasks of the runs in progress, by audit ID. The safety gate stores only a run's latest task.</summary>
internal sealed class RunTasks
{
    private readonly ConcurrentDictionary<string, ImmutableList<string>> _byRun = new(StringComparer.Ordinal);

    public void Add(string auditId, string upid) => _byRun.AddOrUpdate(auditId, [upid], (_, tasks) => tasks.Add(upid));

    /// <summary>Oldest first.</summary>
    public ImmutableList<string> Get(string auditId) => _byRun.GetValueOrDefault(auditId, []);

    public void Remove(string auditId) => _byRun.TryRemove(auditId, out _);
}
