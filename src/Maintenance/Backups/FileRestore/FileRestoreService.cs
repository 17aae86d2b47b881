using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A user's request for a path in a backup.</summary>
internal sealed record BackupAccess(LiveCluster Cluster, string Volume, BackupPath Path, string User);

/// <summary>
/// Lists and downloads files in Proxmox Backup Server backups through a Proxmox VE node, which holds the storage's
/// credentials and encryption key. Every access is recorded first.
/// </summary>
internal sealed class FileRestoreService(ClusterClients clients, EventLog events) : IDisposable
{
    [Limit("Entries in the listing of a directory in a backup")]
    private const int MaxEntries = 10_000;
    private const int MaxDownloadGib = 8;

    [Limit("Size of a download from a backup")]
    private const long MaxDownloadBytes = (long)MaxDownloadGib << 30;

    // Each VM backup that is open runs a temporary VM on the node.
    [Limit("File restore requests at a time")]
    private const int MaxConcurrentRequests = 4;
    private readonly SemaphoreSlim _slots = new(MaxConcurrentRequests);

    public void Dispose() => _slots.Dispose();

    public async Task<Result<BackupDirectory, ApiError>> ListAsync(
        BackupAccess access,
        CancellationToken cancellationToken
    )
    {
        BackupDirectory? directory = null;
        var error = await RunAsync(
            access,
            "file-restore.list",
            "a listing",
            async source =>
            {
                var entries = await ReadEntriesAsync(source, access.Path, cancellationToken);
                var sorted = entries
                    .OrderBy(entry => entry.Kind is not (BackupEntryKind.Disk or BackupEntryKind.Directory))
                    .ThenBy(entry => entry.Name, StringComparer.OrdinalIgnoreCase);
                directory = new([.. sorted.Take(MaxEntries)], entries.Count);
                return null;
            },
            cancellationToken
        );
        return error is null ? directory! : error;
    }

    /// <summary>Copies a file, or a directory as a ZIP archive. An error can also follow partial output.</summary>
    /// <param name="access">The request.</param>
    /// <param name="openTarget">Receives the file name and the size, if known, and returns the stream to write to.</param>
    /// <param name="cancellationToken">Cancels the download.</param>
    public Task<ApiError?> DownloadAsync(
        BackupAccess access,
        Func<string, long?, Stream> openTarget,
        CancellationToken cancellationToken
    ) =>
        RunAsync(
            access,
            "file-restore.download",
            "a download",
            async source =>
            {
                // Proxmox reports neither a missing file nor a failed extraction, so the listing provides the facts.
                var siblings = await ReadEntriesAsync(source, access.Path.Parent, cancellationToken);
                var encoded = access.Path.Encoded;
                return siblings.Find(sibling => BackupPath.Parse(sibling.Path)?.Encoded == encoded) switch
                {
                    null => ApiError.NotFound("FILE_UNKNOWN", $"{access.Path} does not exist in this backup."),
                    { Kind: BackupEntryKind.Disk or BackupEntryKind.Other } => ApiError.BadRequest(
                        "FILE_NOT_DOWNLOADABLE",
                        $"Cannot download {access.Path}: only files and directories can be downloaded."
                    ),
                    { Kind: BackupEntryKind.File, SizeBytes: > MaxDownloadBytes } => CreateTooLargeError(),
                    var entry => await CopyAsync(source, entry, openTarget, cancellationToken),
                };
            },
            cancellationToken
        );

    private async Task<ApiError?> RunAsync(
        BackupAccess access,
        string eventType,
        string action,
        Func<BackupSource, Task<ApiError?>> operation,
        CancellationToken cancellationToken
    )
    {
        var resolved = ResolveSource(access);
        if (resolved.Value is not { } source)
        {
            return resolved.Error;
        }

        if (!await _slots.WaitAsync(TimeSpan.Zero, cancellationToken))
        {
            return new(
                StatusCodes.Status429TooManyRequests,
                "FILE_RESTORE_BUSY",
                $"{MaxConcurrentRequests} file restore requests are already running. Try again when one has finished."
            );
        }

        try
        {
            var auditEvent = new NewEvent
            {
                Type = eventType,
                Severity = Severity.Info,
                Source = Source.User,
                Actor = access.User,
                Cluster = access.Cluster.Key,
                Summary = $"{access.User} requested {action} from backup {access.Volume}: {access.Path}",
                // The summary has a length limit.
                Data = JsonSerializer.SerializeToElement(new { volume = access.Volume, path = access.Path.Encoded }),
            };
            return await events.AuditAsync(auditEvent, cancellationToken) ?? await operation(source);
        }
        catch (ProxmoxException failure)
        {
            return ToApiError(failure, source.Connection.Options.TokenId);
        }
        catch (Exception e)
            when (e is ObjectDisposedException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            return ApiError.Conflict("CLUSTER_CHANGED", "The cluster's connection was changed or removed. Try again.");
        }
        finally
        {
            _slots.Release();
        }
    }

    private Result<BackupSource, ApiError> ResolveSource(BackupAccess access)
    {
        var cluster = access.Cluster;
        if (cluster.Entry.Paused)
        {
            return ApiError.Conflict("CLUSTER_PAUSED", $"{cluster.Entry.Name} is paused. Resume it first.");
        }

        var name = access.Volume.Split(':')[0];
        var storages = cluster.Current.View.Storages.Where(s => s.Name == name && !s.Missing).ToList();
        if (storages.Count == 0)
        {
            return ApiError.NotFound("STORAGE_UNKNOWN", $"{cluster.Entry.Name} has no storage named '{name}'.");
        }

        if (storages[0].Type != "pbs")
        {
            return ApiError.BadRequest(
                "FILE_RESTORE_UNSUPPORTED",
                $"Single files can only be restored from a Proxmox Backup Server, but {name} is a "
                    + $"{storages[0].Type} storage. Restore the backup as a new guest instead."
            );
        }

        var available = storages.Find(s => s.Status is StorageStatus.Available);
        if ((available?.Node ?? available?.QueryNode) is not { } node || clients.Find(cluster) is not { } connection)
        {
            return new ApiError(
                StatusCodes.Status502BadGateway,
                "STORAGE_UNREADABLE",
                $"Storage {name} is not available on any node. Check that the backup server is running."
            );
        }

        return new BackupSource(connection, node, name, access.Volume);
    }

    private static async Task<List<BackupEntry>> ReadEntriesAsync(
        BackupSource source,
        BackupPath path,
        CancellationToken cancellationToken
    )
    {
        var rows = await source.Connection.Client.ListBackupFilesAsync(
            source.Node,
            source.Storage,
            source.Volume,
            path.Encoded,
            cancellationToken
        );
        return [.. rows.Select(ToEntry)];
    }

    private static async Task<ApiError?> CopyAsync(
        BackupSource source,
        BackupEntry entry,
        Func<string, long?, Stream> openTarget,
        CancellationToken cancellationToken
    )
    {
        // Proxmox packs everything but a regular file into a ZIP archive.
        var isFile = entry.Kind is BackupEntryKind.File;
        var expectedBytes = isFile ? entry.SizeBytes : null;
        var target = openTarget(isFile ? entry.Name : $"{entry.Name}.zip", expectedBytes);
        var receivedBytes = 0L;
        var chunks = source.Connection.Client.DownloadBackupFileAsync(
            source.Node,
            source.Storage,
            source.Volume,
            entry.Path,
            cancellationToken
        );
        await foreach (var chunk in chunks)
        {
            receivedBytes += chunk.Length;
            if (receivedBytes > MaxDownloadBytes)
            {
                return CreateTooLargeError();
            }

            if (receivedBytes > expectedBytes)
            {
                break;
            }

            await target.WriteAsync(chunk, cancellationToken);
        }

        var isComplete = expectedBytes is null ? receivedBytes > 0 : receivedBytes == expectedBytes;
        return isComplete
            ? null
            : new ApiError(
                StatusCodes.Status502BadGateway,
                "FILE_RESTORE_FAILED",
                $"Proxmox could not extract {entry.Name}. The backup may be damaged; see the log of the "
                    + $"pbs-download task on {source.Node}."
            );
    }

    private static BackupEntry ToEntry(BackupFileRow row) =>
        new(
            row.Filepath,
            row.Text,
            row.Type switch
            {
                "v" => BackupEntryKind.Disk,
                "d" => BackupEntryKind.Directory,
                "f" => BackupEntryKind.File,
                "h" => BackupEntryKind.HardLink,
                _ => BackupEntryKind.Other,
            },
            row.Size,
            row.Mtime is >= 0 and <= TimestampLimits.MaxUnixSeconds
                ? DateTimeOffset.FromUnixTimeSeconds(row.Mtime.Value)
                : null
        );

    private static ApiError ToApiError(ProxmoxException failure, string tokenId) =>
        failure switch
        {
            { Kind: ProxmoxFailure.Forbidden } => (
                PermissionDenial.FromRequest(failure, tokenId) ?? new(failure.Message, [])
            ).ToApiError(),
            { Status: StatusCodes.Status503ServiceUnavailable } => ApiError.Unavailable(
                "FILE_RESTORE_PENDING",
                "Proxmox is still opening the backup. Try again in a few seconds."
            ),
            _ => new(StatusCodes.Status502BadGateway, "PROXMOX_FAILED", failure.Message),
        };

    private static ApiError CreateTooLargeError() =>
        ApiError.Unprocessable(
            "FILE_TOO_LARGE",
            $"Downloads are limited to {MaxDownloadGib} GiB. Run proxmox-file-restore on a node instead."
        );

    private sealed record BackupSource(ClusterConnection Connection, string Node, string Storage, string Volume);
}
