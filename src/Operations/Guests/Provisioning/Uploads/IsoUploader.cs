using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>An ISO image and its destination. The size is in bytes.</summary>
internal sealed record IsoUpload(
    LiveCluster Cluster,
    ProxmoxClient Client,
    NodeName Node,
    StorageId Storage,
    string FileName,
    long Size,
    string? Checksum
)
{
    public string Volume => $"{Storage}:iso/{FileName}";
}

/// <summary>Passes an ISO image from the browser's request to Proxmox, without storing any of it.</summary>
internal sealed class IsoUploader(UploadBroker broker, ProxmoxTaskRunner taskRunner)
{
    private readonly ConcurrentDictionary<(string Cluster, string? Node, string Volume), bool> _running = new();

    /// <exception cref="WrongStateException">The file exists, is being uploaded, or did not arrive.</exception>
    /// <exception cref="TaskFailedException">The transfer was interrupted, or Proxmox rejected the file.</exception>
    public async Task<MediaDownloadReport> UploadAsync(
        IsoUpload upload,
        string uploadId,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var storage = NodeStorages.GetRequired(upload.Cluster, upload.Node.Value, upload.Storage, "iso");
        var key = (upload.Cluster.Key, storage.Node, upload.Volume);
        if (!_running.TryAdd(key, true))
        {
            throw new WrongStateException($"{upload.FileName} is already being uploaded to {upload.Storage}.");
        }

        try
        {
            var report = await taskRunner.RunAsync(
                upload.Cluster,
                upload.Client,
                $"Uploading {upload.FileName}",
                async token =>
                    await broker.ReceiveAsync(
                        run.Caller.Person ?? "",
                        uploadId,
                        source => SendAsync(upload, source, run, token),
                        token
                    ),
                run,
                cancellationToken
            );
            await run.RequireAsync(token => ReadBackAsync(upload, token));
            return new(upload.Volume, report);
        }
        finally
        {
            _running.TryRemove(key, out _);
        }
    }

    private static async Task<Upid> SendAsync(
        IsoUpload upload,
        Stream source,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var reportedPercent = -1L;
        void ReportProgress(long bytes)
        {
            var percent = 100 * bytes / upload.Size;
            if (percent != reportedPercent)
            {
                reportedPercent = percent;
                var amount = $"{Sizes.Format(bytes)} of {Sizes.Format(upload.Size)}";
                run.Progress(new RunProgress(amount, (double)bytes / upload.Size) { HasAmount = true });
            }
        }

        var request = new UploadRequest
        {
            Content = "iso",
            FileName = upload.FileName,
            Source = source,
            Size = upload.Size,
            Checksum = upload.Checksum,
            ChecksumAlgorithm = upload.Checksum is null ? null : ImageFiles.GetChecksumAlgorithm(upload.Checksum),
            OnProgress = ReportProgress,
            // Proxmox overwrites, and a file of this name can appear during the transfer.
            BeforeCompletion = token =>
                StorageFiles.RequireNewAsync(
                    (upload.Cluster, upload.Client),
                    upload.Node,
                    upload.Storage,
                    ("iso", upload.FileName, "file_name"),
                    token
                ),
        };
        try
        {
            return await upload.Client.UploadAsync(upload.Node.Value, upload.Storage.Value, request, cancellationToken);
        }
        catch (Exception e)
            when (e is IOException or InvalidDataException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            throw new TaskFailedException(
                $"{upload.FileName} did not arrive completely, so nothing was saved. "
                    + "Upload it again, and keep the browser tab open."
            );
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.Timeout or ProxmoxFailure.Unreachable)
        {
            throw new TaskFailedException(
                $"The upload of {upload.FileName} stalled or Proxmox closed the connection, so nothing was saved. "
                    + "Check the network, and the free space in /var/tmp on the node."
            );
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            throw new OutcomeUnknownException(
                $"{upload.FileName} was sent, but Proxmox did not confirm it. "
                    + $"If {upload.Storage} does not list it in a few minutes, upload it again.",
                e
            );
        }
    }

    private static async Task<Verification> ReadBackAsync(IsoUpload upload, CancellationToken cancellationToken)
    {
        var volumes = await upload.Client.GetStorageContentNowAsync(
            upload.Node.Value,
            upload.Storage.Value,
            "iso",
            cancellationToken
        );
        return volumes.FirstOrDefault(volume => volume.VolId == upload.Volume) is { } file
            ? Verification.FromRead(
                file.Size == upload.Size,
                $"{upload.Storage} lists the file with {Sizes.Format(file.Size)}"
            )
            : Verification.Contradicted($"{upload.Storage} does not list the file");
    }
}
