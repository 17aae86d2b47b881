using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Platform.Formatting;
using GuestConfig = Jarvis.Proxmox.GuestConfig;
using GuestType = Jarvis.Proxmox.GuestType;

namespace Jarvis.Server.Operations.Provisioning;

/// <summary>Tools that change a fixed set of guest settings and resize disks.</summary>
internal sealed class GuestConfigTools(TargetResolver resolver, ProxmoxTaskRunner taskRunner)
{
    private const int TenMinutes = 600;

    [Tool(
        Tier.Red,
        Outside = true,
        SnapshotFirst = true,
        TimeoutSeconds = TenMinutes,
        Plan = nameof(PlanUpdateGuestAsync)
    )]
    [Description(
        "Changes a guest's settings; omitted ones stay as they are. "
            + "Changes that a running guest cannot apply are listed as pending until its next start."
    )]
    public async Task<UpdateReport> UpdateGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        ToolRun run,
        [Range(1, 512)] int? cores = null,
        [Range(16, 8_388_608)] int? memoryMib = null,
        [Description("VMs only; 0 disables ballooning"), Range(0, 8_388_608)] int? balloonMib = null,
        [Length(1, 63)] string? name = null,
        [Description("replaces all tags"), MaxLength(20)] IReadOnlyList<string>? tags = null,
        [MaxLength(8000)] string? description = null,
        [Description("start at boot")] bool? onboot = null,
        [Description("VMs only"), Range(1, 4)] int? sockets = null,
        [Description("containers only"), Range(0, 8_388_608)] int? swapMib = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var change = new GuestChange
        {
            Cores = cores,
            Sockets = sockets,
            MemoryMib = memoryMib,
            SwapMib = swapMib,
            BalloonMib = balloonMib,
            Name = name,
            Tags = tags is null ? null : string.Join(';', tags),
            Description = description,
            OnBoot = onboot,
            Digest = (
                await handle.Client.GetGuestConfigNowAsync(
                    handle.Guest.Node,
                    handle.Type,
                    handle.Vmid,
                    cancellationToken
                )
            ).Digest,
        };
        await taskRunner.RunAsync(
            handle.Cluster,
            handle.Client,
            $"Updating {handle.DisplayName}",
            async token =>
            {
                await handle.Client.ChangeGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, change, token);
                return null;
            },
            run,
            cancellationToken
        );
        return new(
            GetChangedKeys(change, handle.Type),
            await PendingChanges.ReadKeysAsync(handle, cancellationToken),
            run.Snapshot
        );
    }

    [Tool(
        Tier.Red,
        Outside = true,
        SnapshotFirst = true,
        TimeoutSeconds = TenMinutes,
        Plan = nameof(PlanResizeDiskAsync)
    )]
    [Description("Grows a guest's disk. Disks cannot be shrunk again.")]
    public Task<TaskReport> ResizeDiskAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("config key, e.g. scsi0 or rootfs"), Length(3, 12)] string disk,
        [Range(1, 16_384)] int addGib,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        return taskRunner.RunAsync(
            handle.Cluster,
            handle.Client,
            $"Resizing {disk} of {handle.DisplayName}",
            token => handle.Client.GrowDiskAsync(handle.Guest.Node, handle.Type, handle.Vmid, disk, addGib, token),
            run,
            cancellationToken
        );
    }

    private async Task<Plan> PlanUpdateGuestAsync(
        GuestRef guest,
        int? cores,
        int? memoryMib,
        int? balloonMib,
        string? name,
        IReadOnlyList<string>? tags,
        string? description,
        bool? onboot,
        int? sockets,
        int? swapMib,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var status = await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        if (balloonMib is not null && handle.Type is GuestType.Lxc)
        {
            throw new WrongStateException(
                $"Cannot set a balloon size for {handle.DisplayName}: containers do not use ballooning.",
                "balloon_mib"
            );
        }

        if (sockets is not null && handle.Type is GuestType.Lxc)
        {
            throw new WrongStateException("Containers have no CPU sockets. Set the cores instead.", "sockets");
        }

        if (swapMib is not null && handle.Type is GuestType.Qemu)
        {
            throw new WrongStateException("A VM manages its own swap space. Change it inside the guest.", "swap_mib");
        }

        if (name is not null)
        {
            GuestIdentityRules.ValidateName(name);
        }

        GuestIdentityRules.ValidateTags(tags ?? []);
        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        if ((balloonMib ?? config.BalloonMib) > (memoryMib ?? config.MemoryMib))
        {
            throw new WrongStateException(
                $"The balloon size ({balloonMib ?? config.BalloonMib} MiB) cannot exceed the memory "
                    + $"({memoryMib ?? config.MemoryMib} MiB).",
                balloonMib is null ? "memory_mib" : "balloon_mib"
            );
        }

        var (changes, mayNeedRestart) = GetChanges(
            config,
            new()
            {
                Cores = cores,
                Sockets = sockets,
                MemoryMib = memoryMib,
                BalloonMib = balloonMib,
                SwapMib = swapMib,
                Name = name,
                Description = description,
                OnBoot = onboot,
            },
            tags
        );
        // Tags decide which scopes contain a guest.
        if (AmbientScope.Current?.HasWholeClusters() is false && changes.Any(change => change.What is "tags"))
        {
            throw new WrongStateException(
                "Tags cannot be changed with a scope that lists nodes, pools or tags.",
                "tags"
            );
        }

        if (changes.Count == 0)
        {
            throw new WrongStateException(
                $"Nothing to change: {handle.DisplayName} already has these settings, or none were specified."
            );
        }

        return new()
        {
            Summary =
                $"Change the settings of {handle.DisplayName}: "
                + $"{string.Join(", ", changes.Select(DescribeChange))}.",
            Changes = changes,
            Warnings =
                status.Status == "running" && handle.Type is GuestType.Qemu && mayNeedRestart
                    ? ["The VM is running, so changes to cores or memory may not apply until its next start."]
                    : [],
            Undo =
                "restore the current values, or roll back to the snapshot taken beforehand if the storage "
                + "supports snapshots",
        };
    }

    private async Task<Plan> PlanResizeDiskAsync(
        GuestRef guest,
        string disk,
        int addGib,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        var resizable = config
            .Disks.Where(d =>
                d.Value["media"] != "cdrom"
                && d.Value["size"] is not null
                && !d.Key.StartsWith("unused", StringComparison.Ordinal)
            )
            .ToDictionary();
        if (!resizable.TryGetValue(disk, out var diskOptions))
        {
            throw new WrongStateException(
                $"{handle.DisplayName} has no disk {disk}. Available: {PlanText.FormatList(resizable.Keys.Order(StringComparer.Ordinal))}.",
                "disk"
            );
        }

        if (new GuestVolume(disk, diskOptions) is { IsHostPath: true } path)
        {
            throw new WrongStateException(
                $"Cannot resize {disk} of {handle.DisplayName}: it is the host path {path.Source}.",
                "disk"
            );
        }

        // From version 8, Proxmox resizes a qcow2 image that has snapshots.
        var skipsSnapshot =
            handle.Type is GuestType.Qemu
            && new GuestVolume(disk, diskOptions).IsQcow2
            && await IsBeforeVersion8Async(handle, cancellationToken);
        if (skipsSnapshot)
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

        var storage = NodeStorages.Find(
            handle.Cluster,
            handle.Guest.Node,
            (diskOptions["file"] ?? diskOptions["volume"] ?? "").Split(':')[0]
        );
        var after = Sizes.ParseGib(diskOptions["size"]) is { } size
            ? string.Create(CultureInfo.InvariantCulture, $"{size + addGib:0.##} GiB")
            : $"{diskOptions["size"]} + {addGib} GiB";
        var free = storage?.Total - storage?.Used;
        return new()
        {
            Summary = $"Grow {disk} of {handle.DisplayName} by {addGib} GiB.",
            Changes =
            [
                new(
                    disk,
                    Sizes.ParseGib(diskOptions["size"]) is { } before
                        ? string.Create(CultureInfo.InvariantCulture, $"{before:0.##} GiB")
                        : diskOptions["size"],
                    after
                ),
            ],
            Warnings =
            [
                "The disk cannot be shrunk again.",
                .. handle.Type is GuestType.Qemu
                    ? (string[])["You will need to grow the partition and the file system inside the guest."]
                    : [],
                .. skipsSnapshot
                    ? (string[])
                        ["No snapshot will be taken first: Proxmox VE 7 cannot resize a qcow2 image that has one."]
                    : [],
                .. free < addGib * (1L << 30)
                    ? (string[])[$"{storage!.Name} has only {Sizes.FormatGib(free)} free."]
                    : [],
            ],
            Undo = skipsSnapshot
                ? null
                : "roll back to the snapshot taken beforehand, if the storage supports snapshots",
            WithoutSnapshot = skipsSnapshot,
        };
    }

    private static async Task<bool> IsBeforeVersion8Async(GuestHandle handle, CancellationToken cancellationToken) =>
        await NodeRelease.GetAsync(handle.Client, handle.Guest.Node, cancellationToken) is { Major: < 8 };

    private static (List<Change> Changes, bool Slow) GetChanges(
        GuestConfig config,
        GuestChange change,
        IReadOnlyList<string>? tags
    )
    {
        List<Change> changes = [];
        void Compare(string setting, string? before, string? after)
        {
            if (after is not null && (before ?? "") != after)
            {
                changes.Add(new(setting, before, after));
            }
        }

        Compare("cores", FormatNumber(config.Cores), FormatNumber(change.Cores));
        Compare("sockets", FormatNumber(config.Sockets ?? 1), FormatNumber(change.Sockets));
        Compare("memory (MiB)", FormatNumber(config.MemoryMib), FormatNumber(change.MemoryMib));
        var mayNeedRestart = changes.Count > 0;
        Compare("balloon (MiB)", FormatNumber(config.BalloonMib), FormatNumber(change.BalloonMib));
        Compare("swap (MiB)", FormatNumber(config.SwapMib), FormatNumber(change.SwapMib));
        Compare("name", config.Name, change.Name);
        Compare(
            "tags",
            string.Join(' ', config.Tags.Order(StringComparer.Ordinal)),
            tags is null ? null : string.Join(' ', tags.Order(StringComparer.Ordinal))
        );
        Compare("description", config.Description?.TrimEnd('\n') ?? "", change.Description?.TrimEnd('\n'));
        Compare("start at boot", FormatYesNo(config.OnBoot), change.OnBoot is { } boot ? FormatYesNo(boot) : null);
        return (changes, mayNeedRestart);
    }

    private static string[] GetChangedKeys(GuestChange change, GuestType type) =>
        [
            .. new (string Key, object? Value)[]
            {
                ("cores", change.Cores),
                ("sockets", change.Sockets),
                ("memory", change.MemoryMib),
                ("swap", change.SwapMib),
                ("balloon", change.BalloonMib),
                (type is GuestType.Qemu ? "name" : "hostname", change.Name),
                ("tags", change.Tags),
                ("description", change.Description),
                ("onboot", change.OnBoot),
            }
                .Where(k => k.Value is not null)
                .Select(k => k.Key),
        ];

    private static string DescribeChange(Change change) =>
        change.What is "description" or "tags"
            ? change.What
            : $"{change.What} from {change.Before ?? "default"} to {change.After}";

    private static string FormatYesNo(bool value) => value ? "yes" : "no";

    private static string? FormatNumber(int? number) => number?.ToString(CultureInfo.InvariantCulture);
}

/// <summary>
/// The changed settings, those pending until the next start, and the snapshot taken beforehand, if any.
/// </summary>
public sealed record UpdateReport(
    IReadOnlyList<string> Changed,
    IReadOnlyList<string>? WaitForNextStart,
    string? Snapshot
);
