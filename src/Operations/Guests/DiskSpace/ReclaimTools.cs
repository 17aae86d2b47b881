using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>How much less the storage uses than before. Null if that could not be read.</summary>
public sealed record ReclaimReport([Unit(UnitKind.Bytes)] long? FreedBytes);

/// <summary>The tool that returns the space of deleted files to a thin storage.</summary>
internal sealed class ReclaimTools(
    TargetResolver resolver,
    GuestTrimmer trimmer,
    TargetRefresher refresher,
    TimeProvider time
)
{
    private const int SixHours = 21_600;
    private const int MaxReasons = 10;
    private const int MaxSettleReads = 10;

    /// <summary>ZFS frees space with its next transaction group.</summary>
    private static readonly TimeSpan SettleInterval = TimeSpan.FromSeconds(6);

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = SixHours)]
    [Description(
        "Returns the space of deleted files to an LVM-thin, ZFS or Ceph storage, by running fstrim for its guests one at a time. Reports the space freed."
    )]
    [Examples(
        "reclaim space on {storage}",
        "trim the guests on {storage}",
        "run fstrim for the thin pool {storage}",
        "return the unused blocks to {storage}",
        "discard the deleted data on {storage}"
    )]
    [ReadBack("the storage's usage")]
    [Phrase("reclaim space on {storage}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.Slow)]
    [ReportsTargets]
    public async Task<Planned<ReclaimReport>> ReclaimSpaceAsync(
        [Target(Kind.Storage, Effect = Effect.Changes)] StorageId storage,
        [Description("needed if each node has a storage of that name")] NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (live, view) = FindThinStorage(storage, node, cluster);
        var candidates = await trimmer.FindAsync(live, view, cancellationToken);
        var skipped = candidates.FindAll(candidate => candidate.Obstacle is not null);
        var guests = candidates.Except(skipped).Select(candidate => candidate.Guest).ToList();
        if (guests.Count == 0)
        {
            var reasons = skipped
                .Take(MaxReasons)
                .Select(candidate => $" {candidate.Guest.DisplayName}: {candidate.Obstacle}");
            throw new WrongStateException($"No guest on {view.Id} can be trimmed.{string.Concat(reasons)}")
            {
                Cause = skipped.Select(candidate => candidate.Cause).SelectCause(),
            };
        }

        var headline = $"Trim {Plural.Format(guests.Count, "guest")} on {view.Id}, one at a time";
        var plan = new Plan
        {
            Summary = $"{headline}. Running guests keep running.",
            Headline = headline,
            Changes = [.. guests.Select(guest => new Change(guest.DisplayName, null, "trimmed"))],
            // A trim changes no file, so a schedule stays valid when guests come and go.
            Touches =
            [
                .. guests.Select(guest => new PlannedTarget(
                    new(Kind.Guest, PlanText.FormatNumber(guest.Vmid), live.Key),
                    Effect.Reads
                )),
            ],
            WarningDetails =
            [
                .. skipped.Select(c => PlanWarning.Skip(c.Guest.Vmid, c.Guest.DisplayName, c.Obstacle!, c.Cause)),
                PlanWarning.Note(
                    "Deleted files can no longer be recovered, also on these guests' other disks. Snapshots keep their space."
                ),
            ],
        };
        return new(plan, (run, cancellationToken) => TrimAllAsync(live, view, candidates, run, cancellationToken));
    }

    private async Task<ReclaimReport> TrimAllAsync(
        LiveCluster live,
        StorageView view,
        List<TrimCandidate> candidates,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var client = resolver.GetClient(live);
        var before = await ReadUsedAsync(client, view, cancellationToken);
        run.Expect("Trimmed", "guest", candidates.Select(candidate => candidate.Guest.DisplayName));
        foreach (var (index, (guest, obstacle, _)) in candidates.Index())
        {
            cancellationToken.ThrowIfCancellationRequested();
            var label = guest.DisplayName;
            if (obstacle is not null)
            {
                run.Record(TargetResult.Excluded(label, obstacle));
            }
            else
            {
                run.Progress($"Trimming {label}.", index / (double)candidates.Count);
                await run.RunTargetAsync(label, () =>
                    TrimAsync(resolver.CreateHandle(live, guest), run, cancellationToken)
                );
            }
        }

        var freed = before - await ReadSettledAsync(client, view, cancellationToken);
        await refresher.RefreshAsync(live, client, new(view.Node ?? view.QueryNode));
        var result = freed switch
        {
            null => $"Proxmox reports no usage for {view.Id}",
            > 0 => $"{view.Id} uses {Sizes.Format(freed)} less than before",
            _ => $"{view.Id} uses no less than before",
        };
        run.Report(freed is null ? Verification.NotConfirmed(result) : Verification.Verified(result));
        return new(freed is < 0 ? 0 : freed);
    }

    private static async Task<long?> ReadUsedAsync(
        ProxmoxClient client,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        client.Forget();
        try
        {
            return (
                await client.GetStorageAsync(storage.Node ?? storage.QueryNode!, storage.Name, cancellationToken)
            ).Used;
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }

    /// <summary>Reads the usage until it stops falling.</summary>
    private async Task<long?> ReadSettledAsync(
        ProxmoxClient client,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        var used = await ReadUsedAsync(client, storage, cancellationToken);
        for (var reads = 1; reads < MaxSettleReads; reads++)
        {
            await Task.Delay(SettleInterval, time, cancellationToken);
            var next = await ReadUsedAsync(client, storage, cancellationToken);
            if (!(next < used))
            {
                return used ?? next;
            }

            used = next;
        }

        return used;
    }

    private async Task<TargetResult> TrimAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        var label = handle.Guest.DisplayName;
        var target = new Target(handle.Cluster.Key, Kind.Guest, PlanText.FormatNumber(handle.Vmid));
        try
        {
            await run.RequireAllowedAsync([target], cancellationToken);
            var (current, _) = await handle.PinTo(run).LocateAsync(cancellationToken);
            var error = await trimmer.TrimAsync(current, cancellationToken);
            return error is null ? TargetResult.Done(label) : TargetResult.Failed(label, error);
        }
        catch (WrongStateException e)
        {
            return TargetResult.Skipped(label, e.Message);
        }
    }

    private (LiveCluster Cluster, StorageView Storage) FindThinStorage(
        StorageId storage,
        NodeName? node,
        ClusterKey? cluster
    )
    {
        try
        {
            var found = StorageTools.FindStorage(resolver, storage, node, cluster);
            return StorageTypes.IsThin(found.Storage.Type)
                ? found
                : throw StateErrors.Permanent(
                    $"{found.Storage.Id} is of type {found.Storage.Type}. Only LVM-thin, ZFS and Ceph RBD storages can be trimmed.",
                    "storage"
                );
        }
        catch (ReadFailedException e)
        {
            throw new WrongStateException(e.Message, "storage");
        }
    }
}
