using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Power;

/// <summary>Sets Ceph's noout flag for a shutdown, waits for Ceph after the start, and clears the flag.</summary>
internal sealed class CephPowerSteps(CephLocator locator, TargetResolver resolver, PowerSequenceStore store)
{
    private const string Flag = "noout";
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromMinutes(10);

    /// <summary>Returns null without Ceph.</summary>
    /// <exception cref="ProxmoxException">Ceph cannot be read.</exception>
    public async Task<CephNodeState?> ReadAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        var client = resolver.GetClient(cluster);
        if (await locator.FindAsync(cluster, client, cancellationToken) is not { } located)
        {
            return null;
        }

        var node = located.Node ?? TargetAssigner.GetOnlineNodes(cluster).FirstOrDefault();
        return node is null ? null : await CephNodeState.ReadAsync(client, node, cancellationToken);
    }

    public static async Task SetFlagAsync(
        PowerSession session,
        CephNodeState state,
        CancellationToken cancellationToken
    )
    {
        // A flag that was set before belongs to the administrator who set it.
        await session.SaveAsync(s =>
            s with
            {
                Ceph = new(
                    Math.Max(s.Ceph?.UpOsds ?? 0, CountUpOsds(state)),
                    s.Ceph?.IsNooutChanged is true || !state.IsNooutSet
                ),
            }
        );
        if (!state.IsNooutSet)
        {
            await session.Client.SetCephFlagAsync(Flag, true, cancellationToken);
        }
    }

    /// <summary>Waits until every placement group is active and, unless a node is missing, every OSD is up again.</summary>
    public async Task WaitUntilReadyAsync(
        PowerSession session,
        SavedCephState saved,
        CancellationToken cancellationToken
    )
    {
        var expectedOsds = session.Sequence.Nodes.Any(node => node.IsMissing) ? 0 : saved.UpOsds;
        var pending = "its status cannot be read";
        var isReady = await session.WaitUntilAsync(
            async () =>
            {
                if (await ReadAsync(session.Cluster, cancellationToken) is not { } state)
                {
                    return false;
                }

                var inactive = (state.Status.PgMap?.PgsByState ?? [])
                    .Where(group => !group.StateName.Split('+').Contains("active"))
                    .Sum(group => group.Count);
                pending =
                    $"{CountUpOsds(state)} of {saved.UpOsds} OSDs are up, and {inactive} placement groups are inactive";
                return inactive == 0 && CountUpOsds(state) >= expectedOsds;
            },
            ReadyTimeout,
            cancellationToken
        );
        if (!isReady)
        {
            await session.AddFailedStepAsync(
                $"Ceph was not ready after {Durations.FormatMinutes(ReadyTimeout)}: {pending}."
            );
        }
    }

    /// <summary>Clears the flag, or hands it over to the shutdown of another node that is still off.</summary>
    public async Task ClearFlagAsync(PowerSession session, SavedCephState saved, CancellationToken cancellationToken)
    {
        var other = (await store.ListAsync(session.Cluster.Key, cancellationToken)).Find(sequence =>
            sequence is { State: PowerSequenceState.Off, Ceph: not null } && sequence.Id != session.Sequence.Id
        );
        if (other is null)
        {
            await session.Client.SetCephFlagAsync(Flag, false, cancellationToken);
        }
        else
        {
            await store.SaveAsync(other with { Ceph = other.Ceph! with { IsNooutChanged = true } });
        }

        await session.SaveAsync(s => s with { Ceph = saved with { IsNooutChanged = false } });
    }

    private static int CountUpOsds(CephNodeState state) =>
        (state.Status.OsdMap?.Nested ?? state.Status.OsdMap)?.NumUpOsds ?? 0;
}
