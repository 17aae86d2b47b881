using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A folder with everything below it. The guest chooses the path.</summary>
public sealed record FolderSize(string Path, [Unit(UnitKind.Bytes)] long SizeBytes);

/// <summary>Runs the fixed, read-only scripts that describe a file system inside a guest.</summary>
internal sealed class GuestSpaceReader(GuestShellService shell, TargetResolver resolver)
{
    [Limit("Largest folders that are listed for a file system")]
    private const int MaxFolders = 8;
    private const int MaxPathLength = 200;
    private const int MaxDigits = 13;
    private const int NoSuchFolder = 3;

    /// <summary>A folder is listed instead of its subfolders unless they explain this share of it.</summary>
    private const double ExplainedShare = 0.7;

    /// <summary>A subfolder below this share of the file system's data is not worth a row.</summary>
    private const double MinShare = 0.05;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(45);
    private static readonly string LayoutScript = EmbeddedText.Read(typeof(GuestSpaceReader), "read-layout.sh");
    private static readonly string FolderScript = EmbeddedText.Read(typeof(GuestSpaceReader), "list-folders.sh");

    /// <exception cref="WrongStateException">The guest cannot be read.</exception>
    public async Task<GuestLayout> ReadLayoutAsync(
        GuestHandle handle,
        string mountPoint,
        CancellationToken cancellationToken
    ) =>
        GuestLayout.Parse((await RunAsync(handle, LayoutScript, mountPoint, cancellationToken)).Output)
        ?? throw new WrongStateException(
            $"Cannot read the disk layout of {handle.Guest.DisplayName}. It needs Linux with a POSIX shell."
        );

    /// <exception cref="WrongStateException">The guest cannot be read, or has no such folder.</exception>
    public async Task<(List<FolderSize> Folders, bool IsComplete)> ListFoldersAsync(
        GuestHandle handle,
        string mountPoint,
        CancellationToken cancellationToken
    )
    {
        var result = await RunAsync(handle, FolderScript, mountPoint, cancellationToken);
        return result.ExitCode switch
        {
            0 => ParseFolders(result.Output, mountPoint),
            NoSuchFolder => throw new WrongStateException(
                $"{handle.Guest.DisplayName} has no such folder.",
                "mount_point"
            ),
            _ => throw new WrongStateException(
                $"Cannot measure the folders of {handle.Guest.DisplayName}. It needs a POSIX shell, du and awk."
            ),
        };
    }

    /// <summary>Selects the deepest folders that explain the usage, so that no row is a part of another.</summary>
    internal static (List<FolderSize> Folders, bool IsComplete) ParseFolders(string output, string mountPoint)
    {
        Dictionary<string, long> sizes = new(StringComparer.Ordinal);
        foreach (var line in output.Split('\n'))
        {
            if (
                line.Split('\t', 2) is [var size, ['.', .. var path]]
                && size.Length <= MaxDigits
                && long.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out var kib)
            )
            {
                sizes[path] = kib * 1024;
            }
        }

        var minBytes = sizes.Values.DefaultIfEmpty().Max() * MinShare;
        var children = sizes.Keys.Where(path => path.StartsWith('/')).ToLookup(path => path[..path.LastIndexOf('/')]);
        // After a timeout, a folder can be measured although its parent is not.
        var tops = children
            .Where(group => group.Key is "" || !sizes.ContainsKey(group.Key))
            .SelectMany(group => group)
            .ToList();
        var folders = tops.SelectMany(Explain).Select(path => new FolderSize(Show(path), sizes[path])).ToList();
        var outsideFolders = sizes.GetValueOrDefault("") - tops.Sum(path => sizes[path]);
        if (outsideFolders > 0 && outsideFolders >= minBytes)
        {
            folders.Add(new(Show("/*"), outsideFolders));
        }

        return ([.. folders.OrderByDescending(folder => folder.SizeBytes).Take(MaxFolders)], sizes.ContainsKey(""));

        IEnumerable<string> Explain(string path)
        {
            var large = children[path].Where(child => sizes[child] >= minBytes).ToList();
            return large.Count > 0 && large.Sum(child => sizes[child]) >= sizes[path] * ExplainedShare
                ? large.SelectMany(Explain)
                : [path];
        }

        string Show(string path) => PlainText.Shown(mountPoint.TrimEnd('/') + path, MaxPathLength);
    }

    private async Task<CommandOutput> RunAsync(
        GuestHandle handle,
        string script,
        string mountPoint,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var command = new GuestCommand(["sh", "-s", "--", mountPoint], Timeout) { Input = script };
            return await shell.RunAsync(handle, command, cancellationToken);
        }
        catch (ProxmoxException e)
            when (PermissionDenial.FromRequest(e, resolver.GetTokenId(handle.Cluster)) is { } denial)
        {
            throw new WrongStateException(denial.Message) { Cause = CauseCode.MissingPrivilege }.WithFixCommands(
                denial.Commands
            );
        }
        catch (ProxmoxException e) when (e.IsAgentCommandDisabled)
        {
            throw new WrongStateException($"Cannot read {handle.Guest.DisplayName}. {e.Message}");
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.ServerError)
        {
            throw new WrongStateException(
                $"The guest agent of {handle.Guest.DisplayName} cannot run a command. Check that qemu-guest-agent is running and allows guest-exec."
            );
        }
        catch (OutcomeUnknownException)
        {
            throw new WrongStateException($"{handle.Guest.DisplayName} did not answer in time. Check its load.");
        }
    }
}
