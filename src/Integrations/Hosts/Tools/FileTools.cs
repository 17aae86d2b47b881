using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Platform.WebAccess;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Tools that transfer and write files on nodes.</summary>
[RequiresIntegration(Integration.Ssh)]
internal sealed class FileTools(
    NodeShellService shellService,
    RemoteFileReader files,
    FileTransferService transfers,
    UploadBroker uploadBroker,
    PublicWebClient web
)
{
    private const int MaxContentLength = 1024 * 1024;

    [
        Tool(Tier.Green, MinRole = Role.Operator, TimeoutSeconds = 3600),
        Description("Sends a whole file from a node to the user's browser. Other clients must use read_file.")
    ]
    [Examples(
        "download /etc/network/interfaces from {node} to my computer",
        "send me that file from {node}",
        "export the log file to my browser",
        "let me save a file from {node} on my laptop"
    )]
    [Headline("Exported {path} from {node} ({size}).")]
    public async Task<FileExported> ExportFileAsync(
        NodeName node,
        RemotePath path,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var receive = run.Turn.Receive
            ?? throw new ReadFailedException(
                "Only a browser can download a whole file, from the node's page in the dashboard. "
                    + "Use read_file to get its text."
            );
        var shell = shellService.GetShell(node, cluster);
        var file = await files.DownloadAsync(
            shell.Host,
            path.Value,
            f => receive(Path.GetFileName(f.Path), f.Size),
            fraction => run.Progress($"Reading {path}.", fraction),
            cancellationToken
        );
        return new(shell.Cluster.Key, shell.Node, file.Path, file.Size);
    }

    [Tool(Tier.Yellow, TimeoutSeconds = 3600)]
    [Description("Copies a file on a node. Never overwrites.")]
    [Examples(
        "copy /etc/hosts to /root/hosts.bak on {node}",
        "make a copy of that file on {node}",
        "duplicate the config file on {node}",
        "cp a file to another folder on {node}"
    )]
    [ReadBack("the file's size and hash on the node")]
    [Phrase("copy a file on {node}")]
    [Traits(ToolTraits.Slow)]
    public Task<Planned<FileWritten>> CopyFileAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        RemotePath path,
        [Description("full destination path")] RemotePath targetPath,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        return PlanCopyAsync(shell, path, shell, targetPath, cancellationToken);
    }

    [Tool(Tier.Yellow, TimeoutSeconds = 3600)]
    [Description("Copies a file from one node to another. Never overwrites.")]
    [Examples(
        "copy a file from {node} to {node}",
        "scp the script to {node}",
        "transfer /root/notes.txt to the other node",
        "send the ISO file from {node} over to {node}"
    )]
    [ReadBack("the file's size and hash on the node")]
    [Phrase("copy a file from {node} to {target_node}")]
    [Traits(ToolTraits.Slow | ToolTraits.NotSchedulable)]
    public Task<Planned<FileWritten>> TransferFileAsync(
        [Target(Kind.Node, Effect = Effect.Reads)] NodeName node,
        RemotePath path,
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName targetNode,
        [Description("full destination path; default: the same path")] RemotePath? targetPath = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        PlanCopyAsync(
            shellService.GetShell(node, cluster),
            path,
            shellService.GetShell(targetNode, cluster),
            targetPath ?? path,
            cancellationToken
        );

    [Tool(Tier.Yellow, Sends = true, TimeoutSeconds = 3600)]
    [Description(
        "Downloads a file, such as an installation ISO, from the internet to a node. "
            + "Never overwrites: if the name exists, a number is added."
    )]
    [Examples(
        "download this URL to {node}",
        "wget a file into /root on {node}",
        "save the script from this link on {node}",
        "curl a tarball to a folder on {node}"
    )]
    [ReadBack("the file's size and hash on the node")]
    [Phrase("download a file to {node}")]
    [Traits(ToolTraits.Slow)]
    public async Task<Planned<FileWritten>> DownloadFileAsync(
        PublicUrl url,
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Description("full destination path")] RemotePath path,
        [Description("expected checksum; a mismatch fails")] FileHash? sha256 = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        web.Validate(url);
        var shell = shellService.GetShell(node, cluster);
        var destination = await transfers.FindUnusedDestinationAsync(shell.Host, path.Value, cancellationToken);
        var plan = new Plan
        {
            Summary =
                $"Download {url} to {destination.Path} on {shell.Node}{(sha256 is null ? "" : $", if its SHA-256 is {sha256}")}.",
            Undo = $"delete {destination.Path}",
        };
        return new(plan, async (run, cancellationToken) =>
        {
            await using var file = await web.OpenAsync(url, cancellationToken);
            var written = await transfers.ReceiveAsync(
                shell.Host,
                path.Value,
                new(file, file.Size, web.MaxDownloadBytes, sha256?.Value),
                fraction => run.Progress($"Downloading from {url.Value.Host} to {shell.Node}.", fraction),
                cancellationToken
            );
            return await FinishWriteAsync(run, shell, written);
        });
    }

    [Tool(Tier.Orange, TimeoutSeconds = 180)]
    [Description("Writes a text file on a node. An existing file is kept beside it as .bak.")]
    [Examples(
        "write this text to a file on {node}",
        "create /etc/motd on {node}",
        "edit a config file on {node}",
        "save these lines as a script on {node}",
        "overwrite the file with new content"
    )]
    [ReadBack("the file's size and hash on the node")]
    [Phrase("write a file on {node}")]
    public async Task<Planned<FileWritten>> WriteFileAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        RemotePath path,
        [Length(0, MaxContentLength)] string content,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var destination = await transfers.ResolveDestinationAsync(
            shell.Host,
            path.Value,
            allowExisting: true,
            cancellationToken
        );
        FileTransferService.EnsureReplaceable(shell.Host, destination);
        var headline = $"Write {destination.Path} on {shell.Node} with this content";
        var plan = new Plan
        {
            Summary = $"{headline}: {content}",
            Headline = headline,
            Changes =
            [
                new(
                    destination.Path,
                    destination.Existing is { } existing ? FormatSize(existing.Size) : "does not exist",
                    FormatSize(Encoding.UTF8.GetByteCount(content))
                ),
            ],
            Undo = destination.Existing is null
                ? $"delete {destination.Path}"
                : $"restore the previous file from {destination.Path}.bak, which replaces any older .bak file",
        };
        return new(plan, async (run, cancellationToken) =>
        {
            var written = await transfers.WriteAsync(shell.Host, destination, content, cancellationToken);
            return await FinishWriteAsync(run, shell, written);
        });
    }

    [Tool(Tier.Orange, TimeoutSeconds = 3600)]
    [Description(
        "Uploads a file from the user's browser; only the node's dashboard page can call this. "
            + "Never overwrites: if the name exists, a number is added."
    )]
    [Examples(
        "upload a file to {node}",
        "put a file from my computer on {node}",
        "copy a script from my laptop to the host",
        "upload from my browser"
    )]
    [ReadBack("the file's size and hash on the node")]
    [Phrase("upload a file to {node}")]
    [Traits(ToolTraits.NotSchedulable)]
    public async Task<Planned<FileWritten>> UploadFileAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        RemotePath path,
        [Description("the browser's upload ID"), Format(ValueFormat.Strict), Length(32, 32)] string upload,
        [Description("bytes"), Range(0, 1_000_000_000_000_000)] long size,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var destination = await transfers.FindUnusedDestinationAsync(shell.Host, path.Value, cancellationToken);
        var plan = new Plan
        {
            Summary = $"Upload a file from your browser ({FormatSize(size)}) to {destination.Path} on {shell.Node}.",
            Undo = $"delete {destination.Path}",
        };
        return new(plan, async (run, cancellationToken) =>
        {
            var written = await uploadBroker.ReceiveAsync(
                run.Caller.Person ?? "",
                upload,
                content =>
                    transfers.ReceiveAsync(
                        shell.Host,
                        path.Value,
                        new(content, size, size, null),
                        fraction => run.Progress($"Writing {path}.", fraction),
                        cancellationToken
                    ),
                cancellationToken
            );
            return await FinishWriteAsync(run, shell, written);
        });
    }

    [Tool(Tier.Orange)]
    [Description("Deletes one file or empty directory on a node.")]
    [Examples(
        "delete /tmp/old.log on {node}",
        "remove that file from {node}",
        "rm a file on {node}",
        "erase the empty folder on {node}"
    )]
    [ReadBack("the path on the node")]
    [Destructive]
    [Phrase("delete a file on {node}")]
    [SucceedsOnce("it deletes its target")]
    public async Task<Planned<FileDeleted>> DeleteFileAsync(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        RemotePath path,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var shell = shellService.GetShell(node, cluster);
        var destination = await transfers.ResolveDestinationAsync(
            shell.Host,
            path.Value,
            allowExisting: true,
            cancellationToken
        );
        var existing = destination.Existing
            ?? throw new WrongStateException($"{destination.Path} does not exist on {shell.Node}.");
        var plan = new Plan
        {
            Summary = $"Delete {destination.Path} on {shell.Node}.",
            Changes =
            [
                new(
                    destination.Path,
                    existing.IsFolder
                        ? "directory (must be empty)"
                        : $"{existing.Kind}, {FormatSize(existing.Size)}, modified {Timestamps.FormatExact(existing.ChangedAt)}",
                    "deleted"
                ),
            ],
            WarningDetails = [PlanWarning.DataLoss("This cannot be undone.")],
        };
        return new(plan, (run, cancellationToken) => DeleteAsync(shell, destination, run, cancellationToken));
    }

    private async Task<Planned<FileWritten>> PlanCopyAsync(
        NodeShell from,
        RemotePath path,
        NodeShell to,
        RemotePath target,
        CancellationToken cancellationToken
    )
    {
        var copy = await transfers.ValidateCopyAsync(from.Host, path.Value, to.Host, target.Value, cancellationToken);
        var plan = new Plan
        {
            Summary =
                $"Copy {copy.Source.Path} on {from.Node} ({FormatSize(copy.Source.Size)}) "
                + $"to {copy.Destination.Path} on {to.Node}.",
            Undo = $"delete {copy.Destination.Path}",
        };
        return new(plan, async (run, cancellationToken) =>
        {
            var written = await transfers.CopyAsync(
                copy,
                fraction => run.Progress($"Copying {path} to {to.Node}.", fraction),
                cancellationToken
            );
            var result = await FinishWriteAsync(run, to, written);
            // The hash confirms a guess of the content. An approved run does not know which model gets its result.
            var withholdsHash = run.Caller is Caller.Model || run.WithholdsFilesFrom is not null;
            return withholdsHash ? result with { Sha256 = null } : result;
        });
    }

    private async Task<FileDeleted> DeleteAsync(
        NodeShell shell,
        FileDestination destination,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await transfers.DeleteAsync(shell.Host, destination, cancellationToken);
        await run.VerifyAsync(async token =>
            await transfers.StatAsync(shell.Host, destination.Path, token) is null
                ? Verification.Verified($"the path no longer exists on {shell.Node}")
                : Verification.Contradicted($"{destination.Path} still exists on {shell.Node}")
        );
        await shellService.RefreshAsync(shell);
        return new(shell.Cluster.Key, shell.Node, destination.Path);
    }

    private async Task<FileWritten> FinishWriteAsync(ToolRun run, NodeShell shell, WrittenFile writtenFile)
    {
        await run.VerifyAsync(token => transfers.ReadBackAsync(shell.Host, writtenFile, token));
        await shellService.RefreshAsync(shell);
        return new(shell.Cluster.Key, shell.Node, writtenFile.Path, writtenFile.Size, writtenFile.Sha256);
    }

    private static string FormatSize(long bytes) => string.Create(CultureInfo.InvariantCulture, $"{bytes:N0} bytes");
}

/// <summary>A file that was written. The hash is computed on the node, and is null if the caller may not read a copied file.</summary>
public sealed record FileWritten(
    string Cluster,
    string Node,
    string Path,
    [Unit(UnitKind.Bytes)] long Size,
    string? Sha256
);

/// <summary>A file that was sent to a browser.</summary>
public sealed record FileExported(string Cluster, string Node, string Path, [Unit(UnitKind.Bytes)] long Size);

public sealed record FileDeleted(string Cluster, string Node, string Path);
