using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Grows a guest's disk in Proxmox, which also grows the file system of a container.</summary>
internal sealed class DiskResizer(ProxmoxTaskRunner taskRunner)
{
    private const string FileSystemError = "Failed to update the container's filesystem";

    public async Task<TaskReport> GrowAsync(
        GuestHandle handle,
        string disk,
        int addGib,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var before = await handle.ReadConfigAsync(cancellationToken);
        var report = await taskRunner.RunAsync(
            handle.Cluster,
            handle.Client,
            $"Resizing {disk} of {handle.DisplayName}",
            token => handle.Client.GrowDiskAsync(handle.Guest.Node, handle.Type, handle.Vmid, disk, addGib, token),
            run,
            cancellationToken
        );
        await run.RequireAsync(async token =>
            ConfigReadBacks.CheckGrown(handle.Guest.DisplayName, disk, before, await handle.ReadConfigAsync(token))
        );
        // Proxmox only logs this failure, and ends the task with OK.
        var error = report.LastLogLines.FirstOrDefault(line =>
            line.Contains(FileSystemError, StringComparison.Ordinal)
        );
        if (error is null)
        {
            return report;
        }

        RecordFileSystemFailure(run, disk);
        throw new TaskFailedException(
            $"Grew {disk} of {handle.DisplayName} by {addGib} GiB, but not its file system, so the space is not "
                + $"usable yet. Run resize2fs on the volume instead of growing the disk again. {error}"
        );
    }

    /// <summary>Records that the disk has grown, before the error of its file system is thrown.</summary>
    public static void RecordFileSystemFailure(ToolRun run, string disk) =>
        run.RecordFailedStep([$"Grow {disk}", "Grow the file system"], 1);

    /// <exception cref="WrongStateException">Proxmox cannot grow the disk.</exception>
    public static async Task<Plan> PlanAsync(
        GuestHandle handle,
        string disk,
        int addGib,
        CancellationToken cancellationToken
    )
    {
        await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        var resizable = GuestVolume
            .From(config)
            .Where(v => v.IsDataDisk && (v.Options["size"] is not null || (v.IsHostPath && v.Slot == disk)))
            .ToDictionary(v => v.Slot);
        if (!resizable.TryGetValue(disk, out var volume))
        {
            throw new WrongStateException(
                $"{handle.DisplayName} has no disk {disk}. Available: {PlanText.FormatList(resizable.Keys.Order(StringComparer.Ordinal))}.",
                "disk"
            );
        }

        if (volume.IsHostPath)
        {
            throw new WrongStateException(
                $"Cannot resize {disk} of {handle.DisplayName}: it is the host path {volume.Source}.",
                "disk"
            );
        }

        // From version 8, Proxmox resizes a qcow2 image that has snapshots.
        if (
            handle.Type is ApiGuestType.Qemu
            && volume.IsQcow2
            && await IsBeforeVersion8Async(handle, cancellationToken)
        )
        {
            var snapshots = (
                await handle.Client.GetSnapshotsAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken)
            )
                .Where(s => s.Name != "current")
                .Select(s => s.Name)
                .ToList();
            if (snapshots.Count > 0)
            {
                throw new WrongStateException(
                    $"Cannot resize {disk} of {handle.DisplayName}: Proxmox VE 7 cannot resize a qcow2 image while the VM "
                        + $"has snapshots. Delete them first: {string.Join(", ", snapshots)}."
                );
            }
        }

        var storage = NodeStorages.Find(handle.Cluster, handle.Guest.Node, volume.Storage ?? "");
        var sizeText = volume.Options["size"];
        Change change = Sizes.ParseGib(sizeText) is { } size
            ? new(disk, size.ToString("0.##", CultureInfo.InvariantCulture), Sizes.FormatExactGib(size + addGib))
            : new(disk, sizeText, $"{sizeText} + {addGib} GiB");
        return new()
        {
            Summary = $"Grow {disk} of {handle.DisplayName} by {addGib} GiB.",
            Changes = [change],
            WarningDetails =
            [
                "Disks cannot be shrunk.",
                .. storage is null
                    ? []
                    : (PlanWarning[])[StorageSpace.DescribeDisks(storage, StorageSpace.FromGib(addGib))],
            ],
        };
    }

    private static async Task<bool> IsBeforeVersion8Async(GuestHandle handle, CancellationToken cancellationToken) =>
        await NodeRelease.GetAsync(handle.Client, handle.Guest.Node, cancellationToken) is { Major: < 8 };
}
