using System.Collections.Frozen;
using System.Runtime.CompilerServices;

namespace Jarvis.Proxmox;

public sealed partial class ProxmoxClient
{
    private const int MaxSharedResponses = 4096;
    private static readonly TimeSpan MaxSharedAge = TimeSpan.FromSeconds(5);

    /// <summary>The reads that a <see cref="ReadScope"/> shares. No path that code polls for progress belongs here.</summary>
    private static readonly FrozenSet<string> SharedTemplates =
    [
        "/access/permissions",
        "/cluster/backup",
        "/cluster/config/qdevice",
        "/cluster/ha/status/current",
        "/cluster/replication",
        "/nodes/{node}/lxc/{vmid}/config",
        "/nodes/{node}/lxc/{vmid}/pending",
        "/nodes/{node}/lxc/{vmid}/status/current",
        "/nodes/{node}/qemu/{vmid}/config",
        "/nodes/{node}/qemu/{vmid}/pending",
        "/nodes/{node}/qemu/{vmid}/status/current",
        "/pools",
        "/storage",
    ];

    private readonly ConditionalWeakTable<ReadScope, ResponseCache> sharedResponses;

    /// <summary>Sends the read, unless the current <see cref="ReadScope"/> has done so.</summary>
    private Task<T> ShareAsync<T>(
        ApiPath path,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    )
    {
        if (FindSharedResponses(path) is not { } responses)
        {
            return read(cancellationToken);
        }

        cancellationToken.ThrowIfCancellationRequested();
        var disposal = disposed.Token;
        return responses
            .GetAsync(path.Value, MaxSharedAge, MaxSharedAge, () => read(disposal))
            .WaitAsync(cancellationToken);
    }

    private Task<T>? FindShared<T>(ApiPath path) => FindSharedResponses(path)?.Find<T>(path.Value, MaxSharedAge);

    private ResponseCache? FindSharedResponses(ApiPath path) =>
        ReadScope.Current is { } scope && SharedTemplates.Contains(path.Template)
            ? sharedResponses.GetValue(scope, _ => new(time, MaxSharedResponses))
            : null;
}
