using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The planned growth of a VM's file system. The slot is null if no disk has to grow.</summary>
internal sealed record FileSystemGrowth(Plan Plan, string MountPoint, GrowthSteps Steps, string? Slot);

/// <summary>Grows a file system of a running Linux VM: its disk, its partition, LVM and the file system itself.</summary>
internal sealed class FileSystemGrower(
    GuestSpaceReader reader,
    GuestCommandRunner commands,
    DiskResizer resizer,
    TimeProvider time
)
{
    /// <summary>The file system's own tables take up a part of the new space.</summary>
    [Limit("Part of the planned space that a file system must gain to be verified")]
    private const double MinGainedShare = 0.8;

    private static readonly TimeSpan GrowTimeout = TimeSpan.FromMinutes(15);

    [Limit("Time in which a VM must see the new size of its disk")]
    private static readonly TimeSpan DiskWait = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly string Script = EmbeddedText.Read(typeof(FileSystemGrower), "grow.sh");

    /// <exception cref="WrongStateException">Jarvis cannot grow this file system.</exception>
    public async Task<FileSystemGrowth> PlanAsync(
        GuestHandle handle,
        string mountPoint,
        int addGib,
        CancellationToken cancellationToken
    )
    {
        var (steps, slot) = await PrepareAsync(handle, mountPoint, addGib, cancellationToken);
        var (layout, path) = (steps.Layout, MountUsage.Show(mountPoint));
        var diskPlan = slot is null
            ? null
            : await DiskResizer.PlanAsync(handle, slot, steps.DiskGib, cancellationToken);
        var before = layout.FileSystem!.Bytes;
        List<Change> changes = [.. diskPlan?.Changes ?? []];
        changes.AddRange(
            from number in steps.Partitions
            select new Change($"Partition {number}", null, $"extended to the end of {layout.Disk!.Name}")
            {
                IsUntrusted = true,
            }
        );
        if (layout.Volume is { } volume)
        {
            changes.Add(
                new("Logical volume", null, $"{volume.Group}/{volume.Name} grows by {Sizes.Format(steps.AddedBytes)}")
                {
                    IsUntrusted = true,
                }
            );
        }

        changes.Add(
            new(
                $"{path} ({layout.FileSystem.Type})",
                Sizes.Format(before),
                $"about {Sizes.Format(before + steps.AddedBytes)}"
            )
        );
        var headline = $"Add {Sizes.Format(steps.AddedBytes)} to {path} of {handle.DisplayName}";
        var plan = new Plan
        {
            Summary = $"{headline}. The VM keeps running.",
            Headline = headline,
            Changes = changes,
            WarningDetails =
            [
                .. diskPlan?.WarningDetails
                    ?? [PlanWarning.Note("The disk has enough unused space, so it keeps its size.")],
                .. steps.Partitions.Count > 0
                    ? (PlanWarning[])["The partition table is rewritten. Make sure that the VM has a backup."]
                    : [],
            ],
            Binds = [$"{slot} {steps.DiskGib}", .. steps.ToArguments()],
            BindsOnlyState = true,
        };
        return new(plan, mountPoint, steps, slot);
    }

    /// <summary>Returns the file system's new size.</summary>
    public async Task<long?> GrowAsync(
        GuestHandle handle,
        FileSystemGrowth growth,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (_, mountPoint, steps, slot) = growth;
        if (slot is not null)
        {
            await resizer.GrowAsync(handle, slot, steps.DiskGib, run, cancellationToken);
        }

        try
        {
            return await GrowInGuestAsync(handle, mountPoint, steps, slot, run, cancellationToken);
        }
        catch (Exception) when (slot is not null)
        {
            DiskResizer.RecordFileSystemFailure(run, slot);
            throw;
        }
    }

    private async Task<long?> GrowInGuestAsync(
        GuestHandle handle,
        string mountPoint,
        GrowthSteps steps,
        string? slot,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var subject = Describe(handle, mountPoint);
        var retry = slot is null ? "" : $" {slot} has already grown, so add 0 GiB to use that space.";
        if (slot is not null && !await WaitForDiskAsync(handle, mountPoint, steps.Layout.Disk!, cancellationToken))
        {
            throw new TaskFailedException(
                $"{handle.Guest.DisplayName} does not see the new size of its disk. Reboot the VM.{retry}"
            );
        }

        run.Progress($"Growing {subject}.");
        var command = new GuestCommand(["sh", "-s", "--", mountPoint, .. steps.ToArguments()], GrowTimeout)
        {
            Input = Script,
        };
        var result = await commands.RunAsync(handle, command, cancellationToken);
        if (result.ExitCode is not 0)
        {
            throw new TaskFailedException(
                $"Cannot grow {subject}.{retry} Output: {NodeShellService.Tail((result.Output + result.Errors).Trim())}"
            );
        }

        long? bytes = null;
        await run.RequireAsync(async token =>
        {
            bytes = (await reader.ReadLayoutAsync(handle, mountPoint, token)).FileSystem?.Bytes;
            return CheckGained(subject, bytes, bytes - steps.Layout.FileSystem!.Bytes, steps.AddedBytes);
        });
        return bytes;
    }

    public static Verification CheckGained(string subject, long? bytes, long? gained, long planned) =>
        Verification.FromRead(
            gained >= planned * MinGainedShare,
            $"{subject} has {Sizes.Format(bytes)}, which is {Sizes.Format(gained)} more"
        );

    private static string Describe(GuestHandle handle, string mountPoint) =>
        $"{MountUsage.Show(mountPoint)} of {handle.Guest.DisplayName}";

    /// <summary>The slot is null if no disk has to grow.</summary>
    private async Task<(GrowthSteps Steps, string? Slot)> PrepareAsync(
        GuestHandle handle,
        string mountPoint,
        int addGib,
        CancellationToken cancellationToken
    )
    {
        var subject = Describe(handle, mountPoint);
        var config = await handle.ReadConfigAsync(cancellationToken);
        if (config.OsType is ['w', ..])
        {
            throw StateErrors.Permanent(
                $"Cannot add space to {subject}: it runs Windows. Resize its disk, then extend the volume in Disk Management."
            );
        }

        if (!config.HasAgent)
        {
            throw new WrongStateException(
                $"Cannot add space to {subject}: it has no guest agent. Install qemu-guest-agent and enable it in the VM's options, or only resize the disk."
            );
        }

        if ((await TargetResolver.RequireUnlockedAsync(handle, cancellationToken)).Status is not "running")
        {
            throw new WrongStateException($"Cannot add space to {subject}: the VM is not running.");
        }

        var steps = GrowthSteps.Create(
            await reader.ReadLayoutAsync(handle, mountPoint, cancellationToken),
            addGib,
            subject
        );
        var slot = steps.DiskGib == 0 ? null : DiskSlots.Find(steps.Layout, GuestVolume.From(config));
        return steps.DiskGib == 0 || slot is not null
            ? (steps, slot)
            : throw StateErrors.Permanent(
                $"Cannot add space to {subject}: Jarvis cannot tell which of the VM's disks holds it. Resize that disk, then add 0 GiB."
            );
    }

    private async Task<bool> WaitForDiskAsync(
        GuestHandle handle,
        string mountPoint,
        GuestDisk before,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        while (!((await reader.ReadLayoutAsync(handle, mountPoint, cancellationToken)).Disk?.Bytes > before.Bytes))
        {
            if (time.GetElapsedTime(startedAt) > DiskWait)
            {
                return false;
            }

            // A VirtIO disk announces its new size. Others need a rescan.
            string[] rescan = ["sh", "-c", "echo 1 > \"/sys/class/block/$0/device/rescan\"", before.Name];
            await commands.RunAsync(handle, rescan, DiskWait, cancellationToken);
            await Task.Delay(PollInterval, time, cancellationToken);
        }

        return true;
    }
}
