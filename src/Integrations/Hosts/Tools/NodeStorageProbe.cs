using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Integrations.Hosts;

/// <summary>The space of a ZFS dataset without its children.</summary>
internal sealed record DatasetSpace(string Name, long Written, long Reserved, long Snapshots);

/// <summary>
/// Reads what Proxmox's API does not say about a node's storage, with fixed commands that need no privileges. Each
/// method returns null without SSH, or if its command fails.
/// </summary>
internal sealed partial class NodeStorageProbe(SshHostResolver hosts, SshCommandRunner commands)
{
    private const string ZvolFolder = "/dev/zvol/";
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>Returns the names of the LVM and ZFS volumes by their kernel names.</summary>
    public async Task<Dictionary<string, string>?> ReadVolumeNamesAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        // find fails on a node without ZFS volumes, but still lists the others.
        string[] command = ["find", "/dev/mapper", ZvolFolder, "-type", "l", "-printf", @"%l %p\n"];
        return await RunAsync(cluster, node, command, cancellationToken) is { } result
            ? ParseLinks(result.Output)
            : null;
    }

    public async Task<bool?> PathExistsAsync(
        LiveCluster cluster,
        string node,
        string path,
        CancellationToken cancellationToken
    ) =>
        await RunAsync(
            cluster,
            node,
            ["env", "LC_ALL=C", "stat", "-L", "-c", "%F", "--", path],
            cancellationToken
        ) switch
        {
            { ExitCode: 0 } => true,
            { Errors: var errors }
                when errors.TrimEnd().EndsWith("No such file or directory", StringComparison.Ordinal) => false,
            _ => null,
        };

    /// <summary>Returns the inode usage of the root file system. ZFS and btrfs create inodes as needed.</summary>
    public async Task<double?> ReadInodePercentAsync(
        LiveCluster cluster,
        string node,
        CancellationToken cancellationToken
    )
    {
        var result = await RunAsync(cluster, node, ["stat", "-f", "-c", "%c %d", "/"], cancellationToken);
        return result?.Output.Trim().Split(' ') is [var total, var free] && ParseSize(total) > 0
            ? 100 - (100.0 * ParseSize(free) / ParseSize(total))
            : null;
    }

    /// <summary>Returns a dataset and all datasets below it.</summary>
    public async Task<List<DatasetSpace>?> ReadDatasetsAsync(
        LiveCluster cluster,
        string node,
        string dataset,
        CancellationToken cancellationToken
    )
    {
        const string Columns = "name,usedbydataset,usedbyrefreservation,usedbysnapshots";
        var result = await RunAsync(
            cluster,
            node,
            ["zfs", "list", "-Hpr", "-o", Columns, "--", dataset],
            cancellationToken
        );
        return result is { ExitCode: 0, BytesLeftOut: 0 } ? ParseDatasets(result.Output) : null;
    }

    internal static Dictionary<string, string> ParseLinks(string output) =>
        Link()
            .Matches(output)
            .DistinctBy(link => link.Groups["device"].Value)
            .ToDictionary(
                link => link.Groups["device"].Value,
                link =>
                    link.Groups["zvol"].Success
                        ? link.Groups["zvol"].Value
                        : ToLogicalVolume(link.Groups["mapped"].Value),
                StringComparer.Ordinal
            );

    internal static List<DatasetSpace> ParseDatasets(string output) =>
        [
            .. from line in output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            let columns = line.Split('\t')
            where columns.Length == 4
            select new DatasetSpace(columns[0], ParseSize(columns[1]), ParseSize(columns[2]), ParseSize(columns[3])),
        ];

    private static long ParseSize(string text) =>
        long.TryParse(text, CultureInfo.InvariantCulture, out var size) ? size : 0;

    /// <summary>The device mapper joins a volume group and a volume with a dash, and doubles the dashes in their names.</summary>
    private static string ToLogicalVolume(string name) =>
        SingleDash().Replace(name, "/", 1).Replace("--", "-", StringComparison.Ordinal);

    private async Task<CommandResult?> RunAsync(
        LiveCluster cluster,
        string node,
        string[] command,
        CancellationToken cancellationToken
    )
    {
        if (hosts.IsSimulated(cluster.Key) || hosts.Find(cluster.Key, node) is not { } host)
        {
            return null;
        }

        try
        {
            var result = await commands.RunAsync(host, new(command) { Timeout = Timeout }, cancellationToken);
            return result.TimedOut ? null : result;
        }
        catch (SshFailedException)
        {
            return null;
        }
    }

    [GeneratedRegex(
        @"^(?:\.\./)+(?<device>dm-\d+|zd\d+) /dev/(?:mapper/(?<mapped>[\w.+-]{1,128})|zvol/+(?<zvol>[\w./:-]{1,200}))$",
        RegexOptions.Multiline
    )]
    private static partial Regex Link();

    [GeneratedRegex(@"(?<!-)-(?!-)")]
    private static partial Regex SingleDash();
}
