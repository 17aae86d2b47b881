using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A file system that has grown. <c>Disk</c> is null if unused space was enough, and the size if it was not read.</summary>
public sealed record AddedSpaceReport(string MountPoint, string? Disk, [Unit(UnitKind.Bytes)] long? TotalBytes);

/// <summary>The largest folders of one file system. A path that ends in <c>*</c> stands for the files outside them.</summary>
/// <param name="Items">Largest first.</param>
/// <param name="Warning">Set if the measurement ran out of time.</param>
public sealed record LargestFolders(IReadOnlyList<FolderSize> Items, string? Warning);

/// <summary>Tools that show what fills a guest's file system, and give it more space.</summary>
internal sealed class FileSystemTools(
    TargetResolver resolver,
    GuestSpaceReader reader,
    FileSystemGrower grower,
    DiskResizer resizer,
    GuestFileSystems monitored
)
{
    private const int DefaultGib = 10;

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope, MinRole = Role.Operator)]
    [Description("The largest folders of a file system inside a running Linux VM or container.")]
    [Examples(
        "which folders are the largest in {guest}",
        "what is filling the disk of {guest}",
        "what takes up the space inside {guest}",
        "show the biggest directories of {guest}",
        "du on the file system of {guest}",
        "how much space does Docker take in {guest}",
        "why is the disk of {guest} filling up",
        "where did the space in {guest} go"
    )]
    [Headline(
        "The largest folder[ in {@guest}] is {items(first).path}, with {items(first).sizeBytes}.",
        "No folders found."
    )]
    [ShowWarning("warning")]
    [ShowTable("items", "Folder: path | sizeBytes")]
    public async Task<LargestFolders> GetLargestFoldersAsync(
        [Target(Kind.Guest)] GuestRef guest,
        [Length(1, MountUsage.MaxPathLength), Format(ValueFormat.Path)] string mountPoint = "/",
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var obstacle =
            handle.Guest.Status is GuestStatus.Running
                ? FindAgentObstacle(handle, await handle.ReadConfigAsync(cancellationToken))
                : "it is not running";
        if (obstacle is not null)
        {
            throw new ReadFailedException($"Cannot measure the folders of {handle.Guest.DisplayName}: {obstacle}.");
        }

        var (folders, isComplete) = await reader.ListFoldersAsync(handle, Normalize(mountPoint), cancellationToken);
        return new(folders, isComplete ? null : "The measurement ran out of time, so larger folders may be missing.");
    }

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 1800)]
    [Description(
        "Gives a guest's file system more space. "
            + "In a running Linux VM, grows the disk, the partition, LVM and the file system, "
            + "and refuses other layouts first. Cannot be undone."
    )]
    [Examples(
        "add space to {guest}",
        "{guest} needs more disk space",
        "give the file system of {guest} {number} GB more",
        "grow the partition and the file system of {guest}",
        "extend the LVM volume inside {guest} by {number} GB",
        "add {number} GB of space to {guest}"
    )]
    [ReadBack("the size of the file system in a VM, and of the disk of a container")]
    [Phrase("add space to {guest}")]
    [Traits(ToolTraits.ChangesVolumes)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    public Task<Planned<AddedSpaceReport>> AddSpaceAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Length(1, MountUsage.MaxPathLength), Format(ValueFormat.Path)] string mountPoint = "/",
        [Description("0 takes only a VM disk's unused space"), Range(0, 16_384)] int addGib = DefaultGib,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        return handle.Type is ApiGuestType.Qemu
            ? PlanForVmAsync(handle, mountPoint, addGib, cancellationToken)
            : PlanForContainerAsync(handle, mountPoint, addGib, cancellationToken);
    }

    private async Task<Planned<AddedSpaceReport>> PlanForVmAsync(
        GuestHandle handle,
        string mountPoint,
        int addGib,
        CancellationToken cancellationToken
    )
    {
        var config = await handle.ReadConfigAsync(cancellationToken);
        // A Windows VM gets its own refusal, whatever its drive letter.
        var path = config.OsType is ['w', ..] ? mountPoint : Normalize(mountPoint);
        var growth = await grower.PlanAsync(handle, path, addGib, cancellationToken);
        return new(growth.Plan, async (run, cancellationToken) =>
        {
            var bytes = await grower.GrowAsync(handle, growth, run, cancellationToken);
            await monitored.RefreshAsync(handle.Cluster, handle.Guest, config, cancellationToken);
            return new(mountPoint, growth.Slot, bytes);
        });
    }

    private async Task<Planned<AddedSpaceReport>> PlanForContainerAsync(
        GuestHandle handle,
        string mountPoint,
        int addGib,
        CancellationToken cancellationToken
    )
    {
        if (addGib == 0)
        {
            throw StateErrors.Permanent(
                "A container's file system always fills its disk. Add at least 1 GiB.",
                "add_gib"
            );
        }

        var config = await handle.ReadConfigAsync(cancellationToken);
        var path = Normalize(mountPoint);
        var slot = FindContainerSlot(handle, config, path);
        var diskPlan = await DiskResizer.PlanAsync(handle, slot, addGib, cancellationToken);
        var plan = diskPlan with { Summary = $"Add {addGib} GiB to {MountUsage.Show(path)} of {handle.DisplayName}." };
        return new(plan, async (run, cancellationToken) =>
        {
            var bytes = await GrowContainerAsync(handle, path, slot, addGib, run, cancellationToken);
            return new(mountPoint, slot, bytes);
        });
    }

    /// <summary>Returns the new size, if it can be measured.</summary>
    private async Task<long?> GrowContainerAsync(
        GuestHandle handle,
        string path,
        string slot,
        int addGib,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var before = await MeasureAsync(handle, path, cancellationToken);
        await resizer.GrowAsync(handle, slot, addGib, run, cancellationToken);
        var after = await MeasureAsync(handle, path, cancellationToken);
        if (after - before is { } gained)
        {
            await run.RequireAsync(_ =>
                Task.FromResult(
                    FileSystemGrower.CheckGained(
                        $"{MountUsage.Show(path)} of {handle.Guest.DisplayName}",
                        after,
                        gained,
                        (long)addGib << 30
                    )
                )
            );
        }

        return after;
    }

    /// <summary>Returns the size of a container's mount point. Null for its root disk, or if it cannot be measured.</summary>
    private async Task<long?> MeasureAsync(GuestHandle handle, string path, CancellationToken cancellationToken)
    {
        if (path is "/" || handle.Guest.Status is not GuestStatus.Running)
        {
            return null;
        }

        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        await monitored.RefreshAsync(handle.Cluster, handle.Guest, config, cancellationToken);
        return monitored.GetUsage(handle.Cluster, handle.Vmid) is { IsStale: false } usage
            ? usage.Mounts.FirstOrDefault(mount => mount.MountPoint == path)?.TotalBytes
            : null;
    }

    private static string? FindAgentObstacle(GuestHandle handle, GuestConfig config) =>
        config switch
        {
            { OsType: ['w', ..] } => "it runs Windows",
            { HasAgent: false } when handle.Type is ApiGuestType.Qemu => "it has no guest agent",
            _ => null,
        };

    private static string Normalize(string mountPoint) =>
        mountPoint.StartsWith('/') && !mountPoint.Any(char.IsControl)
            ? $"/{mountPoint.Trim('/')}"
            : throw StateErrors.Permanent(
                "The mount point must be a Linux path that starts with /, such as /data.",
                "mount_point"
            );

    private static string FindContainerSlot(GuestHandle handle, GuestConfig config, string path)
    {
        var volumes = GuestVolume.From(config).Where(volume => volume.MountPath is not null).ToList();
        return volumes.Find(volume => volume.MountPath == path)?.Slot
            ?? throw new WrongStateException(
                $"{handle.Guest.DisplayName} has no mount point {MountUsage.Show(path)}. Available: "
                    + $"{PlanText.FormatList(volumes.Select(volume => MountUsage.Show(volume.MountPath!)))}.",
                "mount_point"
            );
    }
}
