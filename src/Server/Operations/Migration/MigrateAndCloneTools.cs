using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Operations.Provisioning;
using GuestType = Jarvis.Proxmox.GuestType;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;

namespace Jarvis.Server.Operations.Migration;

/// <summary>Tools that migrate and clone guests.</summary>
internal sealed class MigrateAndCloneTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    GuestMigrator migrator
)
{
    private const int SixHours = 21_600;

    [Tool(Tier.Red, Outside = true, TimeoutSeconds = SixHours, Plan = nameof(PlanMigrateGuestAsync))]
    [Description(
        "Migrates a guest to another node. A running VM moves live; "
            + "a running container is stopped and restarted on the target."
    )]
    public async Task<TaskReport> MigrateGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName targetNode,
        ToolRun run,
        [Description("allow migrating a running guest")] bool online = true,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var migration = await GuestMigrator.PrepareAsync(
            resolver.GetGuest(guest, cluster),
            targetNode.Value,
            cancellationToken
        );
        return migration.IsRunning && !online
            ? throw new InvalidOperationException(
                $"Cannot migrate {migration.Handle.DisplayName} offline: it is now running."
            )
            : await migrator.MigrateAsync(migration, run, cancellationToken);
    }

    [Tool(Tier.Red, Outside = true, TimeoutSeconds = SixHours, Plan = nameof(PlanCloneGuestAsync))]
    [Description(
        "Clones a guest under a new VMID and name. Does not start the copy. "
            + "A template gets a linked clone unless full is set."
    )]
    public async Task<CloneReport> CloneGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        [Length(1, 63)] string name,
        ToolRun run,
        [Description("default: the next free VMID")] VmId? newVmid = null,
        [Description("default: the same node"), Target(Kind.Node, Effect = Effect.Adds)] NodeName? targetNode = null,
        bool? full = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var vmid = newVmid?.Value ?? await handle.Client.GetNextIdAsync(cancellationToken);
        var request = new CloneRequest
        {
            NewId = vmid,
            Name = name,
            Target = targetNode?.Value is { } otherNode && otherNode != handle.Guest.Node ? otherNode : null,
            Full = IsFullClone(handle, full),
        };
        var report = await taskRunner.RunAsync(
            handle,
            $"Cloning {handle.DisplayName}",
            token => handle.Client.CloneGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, request, token),
            run,
            cancellationToken
        );
        return new(vmid, report);
    }

    private async Task<Plan> PlanMigrateGuestAsync(
        GuestRef guest,
        NodeName targetNode,
        bool online,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var migration = await GuestMigrator.PrepareAsync(handle, targetNode.Value, cancellationToken);
        if (migration.IsRunning && !online)
        {
            throw new WrongStateException(
                $"Cannot migrate {handle.DisplayName} offline: it is running. Shut it down first, or migrate it online."
            );
        }

        List<PlannedTarget> touches = [.. migration.Dependents.Select(d => d.ToTarget(handle.Cluster))];
        if (migration.Interrupts)
        {
            touches.Insert(
                0,
                new(
                    new(Kind.Guest, handle.Vmid.ToString(CultureInfo.InvariantCulture), handle.Cluster.Key),
                    Effect.Interrupts
                )
            );
        }

        var downtime = migration switch
        {
            { Interrupts: true } => ", with a restart",
            { IsRunning: true } => ", without downtime",
            _ => "",
        };
        return new()
        {
            Summary = $"Migrate {handle.DisplayName} to {targetNode}{downtime}.",
            Changes = [new("node", handle.Guest.Node, targetNode.Value)],
            Touches = touches,
            Warnings = migration.Warnings,
            Undo = $"migrate it back to {handle.Guest.Node}",
        };
    }

    private async Task<Plan> PlanCloneGuestAsync(
        GuestRef guest,
        string name,
        VmId? newVmid,
        NodeName? targetNode,
        bool? full,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var status = await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        GuestIdentityRules.ValidateName(name);
        GuestIdentityRules.RequireFreeVmid(handle.Cluster, newVmid);
        var isFullClone = IsFullClone(handle, full);
        if (!isFullClone && !handle.Guest.Template)
        {
            throw new WrongStateException(
                $"Cannot create a linked clone of {handle.DisplayName}: it is not a template. Create a full clone instead."
            );
        }

        if (isFullClone && handle.Type is GuestType.Lxc && status.Status == "running")
        {
            throw new WrongStateException(
                $"Cannot create a full clone of {handle.DisplayName} while it is running. Stop the container first."
            );
        }

        var config = await handle.Client.GetGuestConfigNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        if (GuestVolume.From(config).FirstOrDefault(v => v is { IsHostPath: true, IsCdrom: false }) is { } path)
        {
            throw new WrongStateException(
                $"Cannot clone {handle.DisplayName}: {path.Slot} is the host path {path.Source}, which Proxmox cannot "
                    + $"clone. Detach it first."
            );
        }

        if (
            HostDeviceRules.FindRootOnlyDevice(
                config.Settings,
                handle.Cluster.Current.Node(handle.Guest.Node)?.Version
            ) is
            { } device
        )
        {
            throw new WrongStateException(
                $"Cannot clone {handle.DisplayName}: {device} is a host device without a resource mapping, which only "
                    + $"root@pam may clone. Use qm clone on {handle.Guest.Node}."
            );
        }

        if (isFullClone && status.Status == "running" && config["tpmstate0"] is not null)
        {
            throw new WrongStateException(
                $"Cannot clone {handle.DisplayName}: Proxmox cannot copy the TPM state of a running VM. Shut it down first."
            );
        }

        var disks = config
            .Disks.Where(d => d.Value["media"] != "cdrom" && !d.Key.StartsWith("unused", StringComparison.Ordinal))
            .Select(d =>
                (
                    d.Key,
                    Gib: Sizes.ParseGib(d.Value["size"]),
                    Storage: NodeStorages.Find(
                        handle.Cluster,
                        handle.Guest.Node,
                        (d.Value["file"] ?? d.Value["volume"] ?? "").Split(':')[0]
                    )
                )
            )
            .ToList();
        if (targetNode?.Value is { } otherNode && otherNode != handle.Guest.Node)
        {
            if (handle.Cluster.Current.Node(otherNode) is not { Status: NodeStatus.Online })
            {
                throw new WrongStateException($"Node {otherNode} is not online.");
            }

            if (disks.Find(d => d.Storage is { Shared: false }) is { Key: { } slot, Storage: { } local })
            {
                throw new WrongStateException(
                    $"Cannot clone {handle.DisplayName} to {otherNode}: {slot} is on the local storage {local.Name}. "
                        + $"Clone it on its own node, then migrate the clone."
                );
            }
        }

        var lowSpaceStorages = isFullClone
            ? disks
                .Where(d => d.Storage is not null)
                .GroupBy(d => d.Storage!.Id, StringComparer.Ordinal)
                .Where(s =>
                    (s.First().Storage!.Total - s.First().Storage!.Used) / (double)(1L << 30) < s.Sum(d => d.Gib)
                )
                .Select(s => s.Key)
            : [];
        var vmid = newVmid?.Value ?? await handle.Client.GetNextIdAsync(cancellationToken);
        return new()
        {
            Summary =
                $"Create a {(isFullClone ? "full" : "linked")} clone of {handle.DisplayName} as "
                + $"{vmid.ToString(CultureInfo.InvariantCulture)} ({name}) on {targetNode?.Value ?? handle.Guest.Node}.",
            Changes = [new($"{vmid.ToString(CultureInfo.InvariantCulture)} ({name})", null, "stopped")],
            Warnings =
            [
                .. newVmid is null
                    ? (string[])["The VMID may differ: the next free one is used when cloning starts."]
                    : [],
                .. isFullClone ? [] : (string[])["A linked clone depends on its template for as long as it exists."],
                .. status.Status == "running"
                    ? (string[])
                        [
                            "The guest is running, so the clone's disks will be in the same state as after a power failure.",
                        ]
                    : [],
                .. GuestCopyWarnings.Create(config),
                .. lowSpaceStorages.Select(s => $"{s} may not have enough free space for the clone."),
            ],
            Undo = "remove the clone in Proxmox",
        };
    }

    private static bool IsFullClone(GuestHandle handle, bool? full) => full ?? !handle.Guest.Template;
}

/// <summary>The VMID of the clone and the result of the task.</summary>
public sealed record CloneReport(int Vmid, TaskReport Task);
