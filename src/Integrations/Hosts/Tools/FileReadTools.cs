using System.Buffers;
using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Tools that read files on nodes and in Linux guests.</summary>
internal sealed class FileReadTools(
    TargetResolver resolver,
    NodeShellService shellService,
    RemoteFileReader nodeFiles,
    GuestFileReader guestFiles,
    GuestTextSearch textSearch
)
{
    private const int MaxReadBytes = 256 * 1024;
    private const int MaxSearchDepth = 12;

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description("Lists a directory on a node or in a Linux guest, sorted by name.")]
    [Examples(
        "list the files in /var/lib/vz on {node}",
        "ls /etc/pve on {node}",
        "what is in the /root folder of {node}",
        "browse a directory on {node}",
        "show the folder contents with hidden files",
        "what files are in /var/log on {node}",
        "list the files in /etc/nginx inside {guest}",
        "what is in the /opt folder of {guest}"
    )]
    [Title("Folder content")]
    [OfferedTo(Audiences.LargeChat)]
    [Headline(
        "{path} in {vmid} has {entries#entry/entries}[ and {leftOut#} more].",
        "{path} in {vmid} has no entries.",
        "{path} on {node} has {entries#entry/entries}[ and {leftOut#} more].",
        "{path} on {node} has no entries."
    )]
    [ShowWarning("notRead")]
    [ShowWarning(".", "{?thereIsMore}The scan was cut short.")]
    [ShowTable("entries", "name:raw | Type: kind | Size: {?kind=file}{size} | changedAt")]
    public async Task<FolderListing> ListDirectoryAsync(
        RemotePath path,
        ToolRun run,
        NodeName? node = null,
        [Target(Kind.Guest, NoSelector = true)] GuestRef? guest = null,
        bool showHidden = false,
        [Range(1, 1000)] int limit = 50,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var location = Locate(node, guest, cluster, run);
        var listing = await ListAsync(location, path, "*", 1, cancellationToken);
        var entries = listing.Entries.Where(entry => showHidden || entry.Name[0] != '.').Select(ToEntry);
        return ToFolderListing(location, listing, [.. entries], limit);
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description(
        "Details of a file or directory on a node or in a Linux guest: size, owner, permissions, modification time, and "
            + "real path after symlinks."
    )]
    [Examples(
        "how big is /var/log/syslog on {node}",
        "who owns that file on {node}",
        "permissions of /etc/pve on {node}",
        "when was the file last modified",
        "stat a path on {node}",
        "does the file exist on {node}",
        "who owns /var/www inside {guest}"
    )]
    [Headline("{path} in {vmid}:", "{path} on {node}:")]
    [ShowFacts("Type: kind | size | Permissions: mode | owner | changedAt")]
    public async Task<FileInformation> GetFileInfoAsync(
        RemotePath path,
        ToolRun run,
        NodeName? node = null,
        [Target(Kind.Guest, NoSelector = true)] GuestRef? guest = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var location = Locate(node, guest, cluster, run);
        var file = location.Guest is { } handle
            ? (await guestFiles.ReadPartAsync(handle, path.Value, 0, 0, cancellationToken)).File
            : await nodeFiles.ResolveAsync(location.Host!, path.Value, cancellationToken);
        return new(
            location.Cluster,
            location.Node,
            file.Path,
            file.Kind,
            file.Size,
            file.Mode,
            file.Owner,
            file.Links,
            file.ChangedAt
        )
        {
            Vmid = location.Guest?.Vmid,
        };
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope)]
    [Description(
        "Reads a text file on a node or in a Linux guest, or part of a long one. Masks secrets, and refuses key files."
    )]
    [Examples(
        "show /etc/app/app.ini in {guest}",
        "cat /etc/nginx/nginx.conf in {guest}",
        "show /etc/network/interfaces on {node}",
        "cat /etc/fstab on {node}",
        "read the file storage.cfg on {node}",
        "what is in /etc/hosts on {node}",
        "print the contents of corosync.conf",
        "view a config file on {node}",
        "show /etc/nginx/nginx.conf in {guest}",
        "cat /opt/app/compose.yaml inside {guest}",
        "what is in the file /etc/hosts of {guest}"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Headline("{path} in {vmid} ({size}):", "{path} on {node} ({size}):")]
    [ShowLog("text")]
    [ShowText("{?next}The file continues.")]
    [ReturnsFileContent]
    public async Task<FileText> ReadFileAsync(
        RemotePath path,
        ToolRun run,
        NodeName? node = null,
        [Target(Kind.Guest, NoSelector = true)] GuestRef? guest = null,
        [Description("byte offset"), Range(0, 1_000_000_000_000_000)] long from = 0,
        [Description("bytes"), Range(16, MaxReadBytes)] int most = 32 * 1024,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var location = Locate(node, guest, cluster, run);
        var lead = (int)Math.Min(from, ChunkRedaction.ContextBytes);
        var length = lead + most + ChunkRedaction.ContextBytes;
        var (file, content) = location.Guest is { } handle
            ? await guestFiles.ReadPartAsync(handle, path.Value, from - lead, length, cancellationToken)
            : await nodeFiles.ReadAsync(location.Host!, path.Value, from - lead, length, cancellationToken);
        var window = content.Span;
        var subject = $"{file.Path} {location.Phrase}";
        if (!file.IsFile)
        {
            throw new WrongStateException($"{subject} is a {file.Kind}, not a file.");
        }

        if (window.Length < lead)
        {
            throw new WrongStateException(
                string.Create(CultureInfo.InvariantCulture, $"{subject} has only {file.Size:N0} bytes.")
            );
        }

        var bytes = window[lead..Math.Min(lead + most, window.Length)];

        // Root reads a guest, so small chunks must not extract the text of a database. A node's log can have NULs from a crash.
        if ((location.Guest is null ? bytes : window).Contains((byte)0))
        {
            throw new ReadFailedException(
                string.Create(CultureInfo.InvariantCulture, $"{subject} is not a text file ({file.Size} bytes).")
            );
        }

        if (bytes.Length == most)
        {
            bytes = bytes[..GetCompleteUtf8Length(bytes)];
        }

        var next = from + bytes.Length;
        var text = ChunkRedaction.Redact(window, lead, bytes.Length, part =>
            VisibleText.Create(part, source => run.RedactFile(file.Path, source))
        );
        return new(location.Cluster, location.Node, file.Path, file.Size, from, next < file.Size ? next : null, text)
        {
            Vmid = location.Guest?.Vmid,
        };
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 120)]
    [Description(
        "Recursively searches a directory on a node or in a Linux guest for files and folders by name, and in a guest also "
            + "by their text. Does not cross mount points."
    )]
    [Examples(
        "find files named *.conf on {node}",
        "search /var/log for gz files on {node}",
        "where is the file {name} on {node}",
        "look for qcow2 files under /mnt",
        "locate a file by name on the host",
        "find *.yaml under /opt inside {guest}",
        "which file under /etc in {guest} contains this text"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Headline(
        "{entries#match/matches} in {path} in {vmid}[, and {leftOut#} more].",
        "No matches in {path} in {vmid}.",
        "{entries#match/matches} in {path} on {node}[, and {leftOut#} more].",
        "No matches in {path} on {node}."
    )]
    [ShowWarning("notRead")]
    [ShowWarning(".", "{?thereIsMore}The scan was cut short.")]
    [ShowTable("entries", "name:raw | Type: kind | Size: {?kind=file}{size} | changedAt | lines")]
    [ReturnsFileContent(OnlyWith = "text")]
    public async Task<FolderListing> SearchFilesAsync(
        RemotePath path,
        ToolRun run,
        NodeName? node = null,
        [Target(Kind.Guest, NoSelector = true)] GuestRef? guest = null,
        [Description("file name with * and ? wildcards"), Format(ValueFormat.FilePattern), Length(1, 255)]
            string pattern = "*",
        [Description("plain text that a line contains, in any case"), Length(1, 200)] string? text = null,
        [Range(1, 1000)] int limit = 50,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        if (pattern.Contains('/', StringComparison.Ordinal))
        {
            throw new ReadFailedException(
                "The pattern matches file names only and cannot contain /. Put the directory in path."
            );
        }

        var location = Locate(node, guest, cluster, run);
        if (text is not null && location.Guest is null)
        {
            throw new WrongStateException(
                "The text of files can be searched only in a guest. Search a node by name.",
                "text"
            );
        }

        var listing = await ListAsync(location, path, pattern, MaxSearchDepth, cancellationToken);
        if (text is null)
        {
            return ToFolderListing(location, listing, [.. listing.Entries.Select(ToEntry)], limit);
        }

        var (lines, skipped) = await textSearch.SearchAsync(
            location.Guest!,
            listing,
            text,
            run.RedactFile,
            cancellationToken
        );
        var matches = listing
            .Entries.Where(entry => lines.ContainsKey(entry.Name))
            .Select(entry => ToEntry(entry) with { Lines = lines[entry.Name] });
        return ToFolderListing(location, listing, [.. matches], limit) with
        {
            NotRead =
                skipped == 0
                    ? null
                    : $"Did not search {Plural.Format(skipped, "file")}: binary, blocked, larger than "
                        + $"{Sizes.Format(GuestTextSearch.MaxFileBytes)}, or too many for one search. A narrower path or pattern covers more.",
        };
    }

    /// <summary>Viewers can read nodes, and callers with a scope can read their guests, so the gate lets both through.</summary>
    private FileLocation Locate(NodeName? node, GuestRef? guest, ClusterKey? cluster, ToolRun run)
    {
        if (guest is { } reference)
        {
            var handle =
                run.Caller.Role >= Role.Operator
                    ? resolver.GetGuest(reference, cluster)
                    : throw new PathRefusedException("Reading files in a guest requires the Operator role.");
            return new(handle.Cluster.Key, handle.Guest.Node, handle, null);
        }

        if (AmbientScope.Current is { } scope)
        {
            throw new PathRefusedException(
                $"The files of nodes are not available with this scope ({scope}). Specify a guest."
            );
        }

        var shell = shellService.GetShell(
            node ?? throw new WrongStateException("Specify the node or the guest that has the file.", "node"),
            cluster
        );
        return new(shell.Cluster.Key, shell.Node, null, shell.Host);
    }

    private Task<RemoteFolderListing> ListAsync(
        FileLocation location,
        RemotePath path,
        string pattern,
        int depth,
        CancellationToken cancellationToken
    ) =>
        location.Guest is { } handle
            ? guestFiles.ListAsync(handle, path.Value, pattern, depth, cancellationToken)
            : nodeFiles.ListAsync(location.Host!, path.Value, pattern, depth, cancellationToken);

    private static FolderListing ToFolderListing(
        FileLocation location,
        RemoteFolderListing listing,
        IReadOnlyList<FolderEntry> entries,
        int limit
    ) =>
        new(
            location.Cluster,
            location.Node,
            listing.Folder.Path,
            [.. entries.Take(limit)],
            Math.Max(0, entries.Count - limit),
            listing.IsTruncated,
            listing.Errors
        )
        {
            Vmid = location.Guest?.Vmid,
        };

    private static FolderEntry ToEntry(RemoteFolderEntry entry)
    {
        var kind = entry.Kind switch
        {
            'f' => "file",
            'd' => "folder",
            'l' => "link",
            _ => "other",
        };
        return new(entry.Name, kind, entry.Size, entry.ChangedAt);
    }

    /// <summary>Returns the length without a trailing UTF-8 sequence that continues in the next chunk.</summary>
    private static int GetCompleteUtf8Length(ReadOnlySpan<byte> bytes)
    {
        for (var last = 1; last <= 3; last++)
        {
            if (Rune.DecodeFromUtf8(bytes[^last..], out _, out _) is OperationStatus.NeedMoreData)
            {
                return bytes.Length - last;
            }
        }

        return bytes.Length;
    }

    /// <summary>Either a guest or a node's SSH host.</summary>
    private sealed record FileLocation(string Cluster, string Node, GuestHandle? Guest, SshHost? Host)
    {
        public string Phrase => Guest is null ? $"on {Node}" : $"in {Guest.Guest.DisplayName}";
    }
}
