using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that make a node download container templates, ISO images and cloud images to a storage.</summary>
internal sealed class MediaDownloadTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    DownloadUrlChecker urlChecker
)
{
    private const int SixHours = 21_600;
    private const string Undo = "delete the file from the storage";

    [Tool(Tier.Yellow, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = SixHours)]
    [Description("Downloads a container template from Proxmox's template index to a storage.")]
    [Examples(
        "download the Debian container template",
        "get the Alpine LXC template onto {storage}",
        "pveam download ubuntu",
        "pull the debian lxc template",
        "fetch a CT template for {node}",
        "grab the latest appliance template"
    )]
    [ReadBack("the storage's content")]
    [Phrase("download {template} to {storage}")]
    [Traits(ToolTraits.PublicPlan)]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateTemplate")]
    public async Task<Planned<MediaDownloadReport>> DownloadTemplateAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Target(Kind.Storage, Effect = Effect.Adds)] StorageId storage,
        [
            Description("file name, e.g. debian-13-standard_13.1-2_amd64.tar.zst"),
            Format(ValueFormat.FileName),
            Length(1, 255)
        ]
            string template,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var volume = await StorageFiles.RequireNewAsync(
            (liveCluster, client),
            node,
            storage,
            ("vztmpl", template, "template"),
            cancellationToken
        );
        var index = await client.GetApplianceTemplatesAsync(node.Value, cancellationToken);
        if (!index.Any(t => t.Template == template))
        {
            var family = template.Split('-', '_')[0];
            var similar = index
                .Select(t => t.Template)
                .Where(name => name.StartsWith(family, StringComparison.OrdinalIgnoreCase))
                .Order(StringComparer.Ordinal)
                .Take(5);
            throw new WrongStateException(
                $"The template index of {node} does not list {template}. Similar: {PlanText.FormatList(similar)}. "
                    + "To update the index, run pveam update on the node.",
                "template"
            );
        }

        var plan = new Plan
        {
            Summary = $"Download the container template {template} to {storage} on {node}.",
            Changes = [new(volume, null, "downloaded")],
            Undo = Undo,
        };
        var file = new NewFile(liveCluster, client, node, "vztmpl", template, volume);
        return new(plan, (run, cancellationToken) =>
            DownloadAsync(
                file,
                token => client.DownloadApplianceTemplateAsync(node.Value, storage.Value, template, token),
                run,
                cancellationToken
            )
        );
    }

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, Sends = true, TimeoutSeconds = SixHours)]
    [Description("Makes a node download an ISO image or a cloud image from a URL to a storage. Never overwrites.")]
    [Examples(
        "download the Debian ISO to {storage}",
        "fetch an ISO from this URL",
        "get the Ubuntu cloud image onto {node}",
        "pull the Windows installer image into {storage}",
        "grab the virtio drivers iso",
        "add a qcow2 image from a link"
    )]
    [ReadBack("the storage's content")]
    [Phrase("download {file_name} to {storage}", "download an image to {storage}")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateTemplate")]
    // Not every release of version 8 knows Sys.AccessNetwork, so it is suggested from version 9.
    [NeedsPrivileges(AclPaths.Node, "Sys.AccessNetwork", Or = "Sys.Modify", OrPath = AclPaths.Root, MinVersion = 9)]
    [NeedsPrivileges(AclPaths.Root, "Sys.Modify", Or = "Sys.AccessNetwork", OrPath = AclPaths.Node, MaxVersion = 8)]
    public async Task<Planned<MediaDownloadReport>> DownloadImageAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Target(Kind.Storage, Effect = Effect.Adds)] StorageId storage,
        PublicUrl url,
        [Description("import for a cloud image")] ImageContent content,
        [Description("default: from the URL"), Length(1, 255)] string? fileName = null,
        [Description("MD5, SHA-1 or SHA-2 in hex digits"), MaxLength(400)] string? checksum = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        urlChecker.Validate(url);
        var request = CreateRequest(url, content, fileName, checksum);
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var volume = await StorageFiles.RequireNewAsync(
            (liveCluster, client),
            node,
            storage,
            (request.Content, request.FileName, "file_name"),
            cancellationToken
        );
        var plan = new Plan
        {
            Summary = $"Download {url} to {storage} on {node} as {request.FileName}.",
            Changes =
            [
                new(
                    volume,
                    null,
                    checksum is null ? "downloaded" : $"downloaded and verified ({request.ChecksumAlgorithm})"
                ),
            ],
            WarningDetails =
            [
                PlanWarning.Note($"{node} requests the URL itself and follows its redirects."),
                .. checksum is null ? (string[])["Without a checksum, the file cannot be verified."] : [],
            ],
            Undo = Undo,
        };
        var file = new NewFile(liveCluster, client, node, request.Content, request.FileName, volume);
        return new(plan, async (run, cancellationToken) =>
        {
            await urlChecker.ValidateAddressesAsync(url, cancellationToken);
            return await DownloadAsync(
                file,
                token => client.DownloadUrlAsync(node.Value, storage.Value, request, token),
                run,
                cancellationToken
            );
        });
    }

    private async Task<MediaDownloadReport> DownloadAsync(
        NewFile file,
        Func<CancellationToken, Task<Upid>> start,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await taskRunner.RunAsync(
            file.Cluster,
            file.Client,
            $"Downloading {file.Name}",
            async token => await start(token),
            run,
            cancellationToken
        );
        await run.RequireVolumeAsync(file.Client, file.Node.Value, file.Volume, file.Content, exists: true);
        return new(file.Volume, report);
    }

    private static DownloadRequest CreateRequest(
        PublicUrl url,
        ImageContent content,
        string? fileName,
        string? checksum
    ) =>
        new()
        {
            Source = url.Value,
            Content = content is ImageContent.Iso ? "iso" : "import",
            FileName = ImageFiles.GetFileName(url.Value, fileName, content),
            Checksum = checksum,
            ChecksumAlgorithm = checksum is null ? null : ImageFiles.GetChecksumAlgorithm(checksum),
        };

    private sealed record NewFile(
        LiveCluster Cluster,
        ProxmoxClient Client,
        NodeName Node,
        string Content,
        string Name,
        string Volume
    );
}

/// <summary>The volume ID of the new file and the result of the task.</summary>
public sealed record MediaDownloadReport(string Volume, TaskReport Task);
