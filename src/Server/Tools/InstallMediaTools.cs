using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;
using Jarvis.Server.Cluster;
using StorageStatus = Jarvis.Server.Cluster.StorageStatus;

namespace Jarvis.Server.Tools;

/// <summary>Removes from storages what guests are installed from.</summary>
internal sealed class InstallMediaTools(Reach reach, Tasks tasks)
{
    private static readonly string[] Kinds = ["iso", "vztmpl"];

    [
        Tool(Tier.Red, Outside = true, TimeoutSeconds = 600, Plan = nameof(PlanDeleteInstallMediaAsync)),
        Description(
            "Removes an ISO file or a template for containers from a storage. What came from the internet can be downloaded again; one's own cannot."
        )
    ]
    public async Task<TaskReport> DeleteInstallMediaAsync(
        [Target(Kind.Storage, Effect = Effect.Changes)] StorageId storage,
        [Length(1, 255), Description("its name, as debian-….iso")] string file,
        ToolRun run,
        [Description("where each node has a storage of that name")] NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (at, client) = reach.Cluster(cluster);
        var (from, volume) = await FindAsync(at, client, storage, file, node, cancellationToken);
        return await tasks.RunAsync(
            at,
            client,
            $"Removing {volume.VolId}",
            stop => client.DeleteVolumeAsync(from, storage.Value, volume.VolId, stop),
            run,
            cancellationToken
        );
    }

    private async Task<Plan> PlanDeleteInstallMediaAsync(
        StorageId storage,
        string file,
        NodeName? node,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (at, client) = reach.Cluster(cluster);
        var (_, volume) = await FindAsync(at, client, storage, file, node, cancellationToken);
        return new()
        {
            Summary = $"{file} is removed from {storage}.",
            Changes = [new(volume.VolId, Sizes.Gib(volume.Size), null)],
            Warnings = volume.Content is "iso"
                ? ["A VM that has it in its drive does not start until it is taken out there."]
                : [],
            Undo = "download it again, if it came from the internet",
        };
    }

    /// <summary>The file, and a node that can reach it.</summary>
    /// <exception cref="WrongStateException">There is none of that name among what guests are installed from.</exception>
    private static async Task<(string From, StorageVolume Volume)> FindAsync(
        LiveCluster at,
        ProxmoxClient client,
        StorageId storage,
        string file,
        NodeName? node,
        CancellationToken cancellationToken
    )
    {
        var place = at.Current.View.Storages.FirstOrDefault(s =>
            s is { Missing: false, Status: StorageStatus.Available }
            && s.Name == storage.Value
            && (node is null || s.Node is null || s.Node == node.Value.Value)
        );
        if ((place?.Node ?? place?.SeenFrom) is not { } from)
        {
            throw new WrongStateException($"The storage {storage} is not available now.");
        }

        List<StorageVolume> all = [];
        foreach (var kind in Kinds.Where(place!.Content.Contains))
        {
            all.AddRange(await client.GetStorageContentNowAsync(from, storage.Value, kind, cancellationToken));
        }

        var found = all.Find(v => v.VolId[(v.VolId.LastIndexOf('/') + 1)..] == file)
            ?? throw new WrongStateException(
                $"{storage} has no ISO file or template {file}; there {(all.Count == 0 ? "is none" : $"are {string.Join(", ", all.Take(20).Select(v => v.VolId[(v.VolId.LastIndexOf('/') + 1)..]))}")}."
            );
        return found.Protected is true
            ? throw new WrongStateException(
                $"{file} is marked as protected in Proxmox; take the mark away there first."
            )
            : (from, found);
    }
}
