using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using GuestType = Jarvis.Proxmox.GuestType;
using NodeStatus = Jarvis.Server.Clusters.State.NodeStatus;

namespace Jarvis.Server.Operations.Provisioning;

/// <summary>Tools that create guests under the next free VMID, without starting them.</summary>
internal sealed partial class CreateGuestTools(TargetResolver resolver, ProxmoxTaskRunner taskRunner)
{
    private const int Hour = 3600;
    private const int MaxSshKeyLength = 3000;

    [Tool(Tier.Red, Outside = true, TimeoutSeconds = Hour, Plan = nameof(PlanCreateContainerAsync))]
    [Description("Creates a container (unprivileged, DHCP) from a template on a storage. Does not start it.")]
    public async Task<CreateReport> CreateContainerAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Length(1, 63)] string name,
        [Description("e.g. local:vztmpl/debian-….tar.zst")] VolumeId template,
        ToolRun run,
        [Range(1, 512)] int cores = 1,
        [Range(64, 8_388_608)] int memoryMib = 512,
        [Range(1, 16_384)] int diskGib = 8,
        [Description("for the disk; default: a storage of the node")] StorageId? storage = null,
        [Length(1, 15)] string bridge = "vmbr0",
        [Description("for root login; without a key nobody can log in"), MaxLength(20)]
            IReadOnlyList<string>? sshPublicKeys = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["hostname"] = name,
            ["ostemplate"] = template.Value,
            ["cores"] = PlanText.FormatNumber(cores),
            ["memory"] = PlanText.FormatNumber(memoryMib),
            ["rootfs"] =
                $"{SelectStorage(liveCluster, node, storage, "rootdir").Name}:{PlanText.FormatNumber(diskGib)}",
            ["net0"] = $"name=eth0,bridge={bridge},ip=dhcp",
            ["unprivileged"] = "1",
            ["features"] = "nesting=1",
        };
        if (sshPublicKeys is { Count: > 0 })
        {
            settings["ssh-public-keys"] = string.Join('\n', sshPublicKeys);
        }

        return await CreateAsync(liveCluster, client, node, GuestType.Lxc, name, settings, run, cancellationToken);
    }

    [Tool(Tier.Red, Outside = true, TimeoutSeconds = Hour, Plan = nameof(PlanCreateVmAsync))]
    [Description(
        "Creates a virtual machine with an empty disk and an installation ISO in its CD drive. Does not start it."
    )]
    public async Task<CreateReport> CreateVmAsync(
        [Target(Kind.Node, Effect = Effect.Adds)] NodeName node,
        [Length(1, 63)] string name,
        [Description("e.g. local:iso/debian-….iso")] VolumeId iso,
        ToolRun run,
        [Range(1, 512)] int cores = 2,
        [Range(64, 8_388_608)] int memoryMib = 2048,
        [Range(1, 16_384)] int diskGib = 32,
        [Description("for the disk; default: a storage of the node")] StorageId? storage = null,
        [Length(1, 15)] string bridge = "vmbr0",
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["name"] = name,
            ["cores"] = PlanText.FormatNumber(cores),
            ["memory"] = PlanText.FormatNumber(memoryMib),
            ["scsihw"] = "virtio-scsi-single",
            ["scsi0"] = $"{SelectStorage(liveCluster, node, storage, "images").Name}:{PlanText.FormatNumber(diskGib)}",
            ["ide2"] = $"{iso.Value},media=cdrom",
            ["net0"] = $"virtio,bridge={bridge}",
            ["ostype"] = "l26",
            ["agent"] = "1",
            ["boot"] = "order=scsi0;ide2",
        };
        return await CreateAsync(liveCluster, client, node, GuestType.Qemu, name, settings, run, cancellationToken);
    }

    private async Task<CreateReport> CreateAsync(
        LiveCluster liveCluster,
        ProxmoxClient client,
        NodeName node,
        GuestType type,
        string name,
        Dictionary<string, string> settings,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var vmid = await client.GetNextIdAsync(cancellationToken);
        return new(
            vmid,
            await taskRunner.RunAsync(
                liveCluster,
                client,
                $"Creating {name}",
                async token => await client.CreateGuestAsync(node.Value, type, vmid, settings, token),
                run,
                cancellationToken
            )
        );
    }

    private Task<Plan> PlanCreateContainerAsync(
        NodeName node,
        string name,
        VolumeId template,
        int cores,
        int memoryMib,
        int diskGib,
        StorageId? storage,
        string bridge,
        IReadOnlyList<string>? sshPublicKeys,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        if (sshPublicKeys?.Any(k => k.Length > MaxSshKeyLength || !PublicKeyPattern().IsMatch(k)) is true)
        {
            throw new WrongStateException(
                "One of the keys is not an SSH public key. Each key must be one line, such as 'ssh-ed25519 AAAA… name'."
            );
        }

        return PlanAsync(
            "Container",
            node,
            name,
            template,
            "vztmpl",
            cores,
            memoryMib,
            diskGib,
            storage,
            "rootdir",
            bridge,
            sshPublicKeys is { Count: > 0 }
                ? []
                : ["Without an SSH key, login will only be possible from the node's console."],
            cluster,
            cancellationToken
        );
    }

    private Task<Plan> PlanCreateVmAsync(
        NodeName node,
        string name,
        VolumeId iso,
        int cores,
        int memoryMib,
        int diskGib,
        StorageId? storage,
        string bridge,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    ) =>
        PlanAsync(
            "VM",
            node,
            name,
            iso,
            "iso",
            cores,
            memoryMib,
            diskGib,
            storage,
            "images",
            bridge,
            [],
            cluster,
            cancellationToken
        );

    private async Task<Plan> PlanAsync(
        string kind,
        NodeName node,
        string name,
        VolumeId source,
        string content,
        int cores,
        int memoryMib,
        int diskGib,
        StorageId? storage,
        string diskContent,
        string bridge,
        IReadOnlyList<string> warnings,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var (liveCluster, client) = resolver.GetCluster(cluster);
        if (liveCluster.Current.Node(node.Value) is not { Status: NodeStatus.Online } nodeView)
        {
            throw new WrongStateException($"Node {node} is not online.");
        }

        GuestIdentityRules.ValidateName(name);
        if (!BridgePattern().IsMatch(bridge))
        {
            throw new WrongStateException(
                $"'{bridge}' is not a valid bridge name. Use up to 15 letters, digits, dots, dashes and "
                    + $"underscores, starting with a letter."
            );
        }

        var bridges = (await client.GetBridgesAsync(node.Value, cancellationToken)).Select(n => n.Iface).ToList();
        if (!bridges.Contains(bridge))
        {
            throw new WrongStateException(
                $"{node} has no bridge {bridge}. Available: {(bridges.Count == 0 ? "none" : string.Join(", ", bridges))}."
            );
        }

        var sourceStorage = NodeStorages.GetRequired(
            liveCluster,
            node.Value,
            StorageId.TryParse(source.Value.Split(':')[0], out var storageId) ? storageId : default,
            content
        );
        var volumes = await client.GetStorageContentNowAsync(
            node.Value,
            sourceStorage.Name,
            content,
            cancellationToken
        );
        if (!volumes.Any(v => v.VolId == source.Value))
        {
            throw new WrongStateException(
                $"{sourceStorage.Name} on {node} has no {source}. Available: {PlanText.FormatList(volumes.Take(20).Select(v => v.VolId))}."
            );
        }

        var diskStorage = SelectStorage(liveCluster, node, storage, diskContent);
        var vmid = await client.GetNextIdAsync(cancellationToken);
        return new()
        {
            Summary =
                $"Create {kind} {PlanText.FormatNumber(vmid)} ({name}) on {node} from {source}: "
                + $"{PlanText.FormatCount(cores, "core")}, {PlanText.FormatNumber(memoryMib)} MiB of memory, a "
                + $"{PlanText.FormatNumber(diskGib)} GiB disk on {diskStorage.Name}, bridge {bridge}.",
            Changes = [new($"{kind} {PlanText.FormatNumber(vmid)} ({name})", null, "stopped")],
            Warnings =
            [
                "The VMID may differ: the next free one is used when the guest is created.",
                .. warnings,
                .. diskStorage.Total - diskStorage.Used < diskGib * (1L << 30)
                    ? (string[])
                        [$"{diskStorage.Name} has only {Sizes.FormatGib(diskStorage.Total - diskStorage.Used)} free."]
                    : [],
                .. nodeView.MaxMemory - nodeView.Memory < memoryMib * (1L << 20)
                    ? (string[])
                        [$"{node} has only {Sizes.FormatGib(nodeView.MaxMemory - nodeView.Memory)} of memory free."]
                    : [],
            ],
            Undo = "remove the guest in Proxmox",
        };
    }

    /// <summary>Returns the requested storage. Without one, prefers the node's local storages to shared ones.</summary>
    internal static StorageView SelectStorage(
        LiveCluster liveCluster,
        NodeName node,
        StorageId? storage,
        string content
    ) =>
        storage is { } storageId
            ? NodeStorages.GetRequired(liveCluster, node.Value, storageId, content)
            : NodeStorages
                .GetAvailable(liveCluster, node.Value, content)
                .OrderBy(s => s.Shared)
                .ThenBy(s => s.Name, StringComparer.Ordinal)
                .FirstOrDefault()
                ?? throw new WrongStateException($"{node} has no available storage for {content}.");

    [GeneratedRegex(@"\A[a-zA-Z][a-zA-Z0-9_.\-]{0,14}\z")]
    private static partial Regex BridgePattern();

    [GeneratedRegex(
        @"\A(?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(?:256|384|521)|sk-ssh-ed25519@openssh\.com|sk-ecdsa-sha2-nistp256@openssh\.com)"
            + @" [A-Za-z0-9+/]+={0,3}(?: [^\r\n]*)?\z"
    )]
    private static partial Regex PublicKeyPattern();
}

/// <summary>The VMID of the new guest and the result of the task.</summary>
public sealed record CreateReport(int Vmid, TaskReport Task);
