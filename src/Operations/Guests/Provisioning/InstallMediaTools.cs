using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The tool that deletes ISO images and container templates from storages.</summary>
internal sealed class InstallMediaTools(TargetResolver resolver, ProxmoxTaskRunner taskRunner)
{
    private static readonly string[] ContentTypes = ["iso", "vztmpl"];

    [
        Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = 600),
        Description(
            "Deletes an ISO image or container template from a storage. "
                + "A downloaded file can be downloaded again; a custom one cannot be recovered."
        )
    ]
    [Examples(
        "delete the old ISO from {storage}",
        "remove the Ubuntu ISO image",
        "get rid of an unused container template",
        "clean up installer images on {storage}",
        "delete the vztmpl I downloaded"
    )]
    [ReadBack("the storage's content")]
    [Destructive]
    [Title("Delete ISO image or template")]
    [Phrase("delete {file:file} from {storage}")]
    [Traits(ToolTraits.PublicPlan)]
    [SucceedsOnce("it deletes its target")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.Allocate")]
    public async Task<Planned<TaskReport>> DeleteInstallMediaAsync(
        [Target(Kind.Storage, Effect = Effect.Changes)] StorageId storage,
        [Length(1, 255), Description("file name, e.g. debian-….iso"), Format(ValueFormat.FileName)] string file,
        [Description("needed if each node has a storage of that name")] NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var (viaNode, volume) = await FindAsync(liveCluster, client, storage, file, node, cancellationToken);
        var plan = new Plan
        {
            Summary = $"Delete {file} from {storage}.",
            Changes = [new(volume.VolId, Sizes.FormatGib(volume.Size), null) { IsDetail = true }],
            WarningDetails = volume.Content is "iso"
                ? ["A VM with this ISO in its CD drive will not start until the ISO is detached."]
                : [],
            Undo = "download it again, if it came from the internet",
        };
        return new(plan, (run, cancellationToken) =>
            DeleteAsync(liveCluster, client, viaNode, storage, volume, run, cancellationToken)
        );
    }

    private async Task<TaskReport> DeleteAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        string node,
        StorageId storage,
        StorageVolume volume,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await taskRunner.RunAsync(
            cluster,
            client,
            $"Deleting {volume.VolId}",
            token => client.DeleteVolumeAsync(node, storage.Value, volume.VolId, token),
            run,
            cancellationToken
        );
        await run.RequireVolumeAsync(client, node, volume.VolId, volume.Content, exists: false);
        return report;
    }

    /// <summary>Returns the file and a node that can access it.</summary>
    /// <exception cref="WrongStateException">The storage has no ISO image or template of that name.</exception>
    private static async Task<(string Node, StorageVolume Volume)> FindAsync(
        LiveCluster liveCluster,
        ProxmoxClient client,
        StorageId storage,
        string file,
        NodeName? node,
        CancellationToken cancellationToken
    )
    {
        var storageView = liveCluster.Current.View.Storages.FirstOrDefault(s =>
            s is { Missing: false, Status: StorageStatus.Available }
            && s.Name == storage.Value
            && (node is null || s.Node is null || s.Node == node.Value.Value)
        );
        if ((storageView?.Node ?? storageView?.QueryNode) is not { } viaNode)
        {
            throw new WrongStateException($"Storage {storage} is not available.")
            {
                Cause = CauseCode.StorageUnavailable,
            };
        }

        List<StorageVolume> all = [];
        foreach (var kind in ContentTypes.Where(storageView!.Content.Contains))
        {
            all.AddRange(await client.GetStorageContentNowAsync(viaNode, storage.Value, kind, cancellationToken));
        }

        var match = all.Find(v => v.VolId[(v.VolId.LastIndexOf('/') + 1)..] == file)
            ?? throw new WrongStateException(
                $"{storage} has no ISO image or template {file}. Available: "
                    + $"{(all.Count == 0 ? "none" : string.Join(", ", all.Take(20).Select(v => v.VolId[(v.VolId.LastIndexOf('/') + 1)..])))}."
            );
        return match.Protected is true
            ? throw new WrongStateException(
                $"Cannot delete {file}: it is protected. Remove the protection in Proxmox first."
            )
            : (viaNode, match);
    }
}
