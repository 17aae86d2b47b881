using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The tool that uploads an ISO image from a user's browser to a storage.</summary>
internal sealed class IsoUploadTools(TargetResolver resolver, IsoUploader uploader)
{
    [Limit("Time for an upload")]
    private const int TwelveHours = 43_200;

    [Limit("Size of an uploaded ISO image")]
    private const long MaxSize = 64L << 30;
    private const string Privilege = "Datastore.AllocateTemplate";

    [Tool(Tier.Yellow, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TwelveHours)]
    [Description(
        "Uploads an ISO image of up to 64 GiB from the user's browser to a storage. Never overwrites. "
            + "Users do this with Upload ISO on the storage's page."
    )]
    [Examples(
        "upload an ISO",
        "upload an ISO image from my computer to {storage}",
        "put the installer ISO from my laptop on {storage}",
        "I have an ISO file on my PC and want it in Proxmox"
    )]
    [ReadBack("the file and its size in the storage's content")]
    [Phrase("upload {file_name} to {storage}")]
    [Traits(ToolTraits.NotSchedulable)]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateTemplate")]
    public async Task<Planned<MediaDownloadReport>> UploadIsoAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Target(Kind.Storage, Effect = Effect.Adds)] StorageId storage,
        [Description("file name, e.g. debian-….iso"), Format(ValueFormat.FileName), Length(1, 255)] string fileName,
        [Description("the browser's upload ID"), Format(ValueFormat.Strict), Length(32, 32)] string upload,
        [Description("bytes")] long size,
        [Description("MD5, SHA-1 or SHA-2 in hex digits"), MaxLength(400)] string? checksum = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (size is <= 0 or > MaxSize)
        {
            throw new WrongStateException(
                size <= 0 ? "The file is empty." : $"The file is larger than the limit of {Sizes.FormatGib(MaxSize)}.",
                "size"
            );
        }

        ImageFiles.ValidateName(fileName, ImageContent.Iso);
        var algorithm = checksum is null ? null : ImageFiles.GetChecksumAlgorithm(checksum);
        var (liveCluster, client) = resolver.GetCluster(cluster);
        await StorageFiles.RequireNewAsync(
            (liveCluster, client),
            node,
            storage,
            ("iso", fileName, "file_name"),
            cancellationToken
        );
        await RequirePrivilegeAsync(liveCluster, client, storage, cancellationToken);
        var status = await client.GetStorageAsync(node.Value, storage.Value, cancellationToken);
        if (status.Avail < size)
        {
            throw new WrongStateException(
                $"{storage} has only {Sizes.Format(status.Avail)} free, and the file has {Sizes.Format(size)}.",
                "storage"
            );
        }

        var plan = new Plan
        {
            Summary = $"Upload {fileName} ({Sizes.Format(size)}) to {storage} on {node}.",
            Changes = [new("ISO image", null, algorithm is null ? "uploaded" : $"uploaded and verified ({algorithm})")],
            WarningDetails =
            [
                .. CheckTemporarySpace(liveCluster.Current.Node(node.Value), size),
                .. status is { Type: "dir", Shared: not true } && status.Avail < 2 * size
                    ? (string[])
                        [
                            $"If {storage} is on the node's root disk, the upload briefly needs twice the file's size and will fail.",
                        ]
                    : [],
                "Keep this browser tab open until the upload has finished.",
            ],
            Undo = "delete the file from the storage",
        };
        var iso = new IsoUpload(liveCluster, client, node, storage, fileName, size, checksum);
        return new(plan, (run, cancellationToken) => UploadAsync(iso, upload, run, cancellationToken));
    }

    private Task<MediaDownloadReport> UploadAsync(
        IsoUpload iso,
        string uploadId,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (run.Caller is not Caller.Operator || run.Turn.Channel != Turn.RestChannel)
        {
            throw new WrongStateException(
                "The file must come from a browser. Choose Upload ISO on the storage's page."
            );
        }

        return uploader.UploadAsync(iso, uploadId, run, cancellationToken);
    }

    /// <summary>Proxmox checks the privilege only after it has received the whole file, and then leaves that in /var/tmp.</summary>
    private async Task RequirePrivilegeAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        StorageId storage,
        CancellationToken cancellationToken
    )
    {
        var path = $"/storage/{storage}";
        if (!PermissionEvaluator.HasPrivilege(await client.GetPermissionsAsync(cancellationToken), path, Privilege))
        {
            var denial = PermissionDenial.ForPrivileges(resolver.GetTokenId(cluster), path, [Privilege]);
            throw new WrongStateException(denial.Message).WithFixCommands(denial.Commands);
        }
    }

    private static IReadOnlyList<string> CheckTemporarySpace(NodeView? node, long size) =>
        node?.RootTotal - node?.RootUsed is { } free && free < size
            ?
            [
                $"Proxmox first stores the file in /var/tmp, and the node's root disk has only {Sizes.Format(free)} free.",
            ]
            : [];
}
