using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A guest that can be created, with the parameters of its create request and the plan that describes them.</summary>
internal sealed record PreparedGuest(
    LiveCluster Cluster,
    ProxmoxClient Client,
    GuestSpec Spec,
    Dictionary<string, string> Settings,
    Plan Plan
);

/// <summary>Validates a guest to create, and describes it.</summary>
internal static class NewGuestPlanner
{
    /// <exception cref="WrongStateException">The guest cannot be created as specified.</exception>
    public static async Task<PreparedGuest> PrepareAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        AddressOwnerFinder owners,
        GuestSpec spec,
        CancellationToken cancellationToken
    )
    {
        var (node, name, source, size, network, login) = spec;
        if (cluster.Current.Node(node.Value) is not { Status: NodeStatus.Online } nodeView)
        {
            throw new WrongStateException($"Node {node} is not online.", "node") { Cause = CauseCode.NodeOffline };
        }

        GuestIdentityRules.ValidateName(name);
        GuestIdentityRules.RequireFreeVmid(cluster, spec.NewVmid);
        login.Validate();
        var isInstalledManually = source.Content == "iso";
        if (isInstalledManually)
        {
            login.RequireNoCloudInit(network, "Only a cloud image can be given this setting. Set it in the installer.");
        }

        List<PlanWarning> warnings = spec.NewVmid is null
            ? [PlanWarning.Note("The VMID may differ: the next free one is used when the guest is created.")]
            : [];
        warnings.AddRange(GuestIdentityRules.WarnOfEarlierBackups(cluster, spec.NewVmid));
        var nodes = new NodeFactsReader(cluster, client);
        warnings.AddRange(await network.ValidateAsync(nodes, node.Value, cancellationToken));
        warnings.AddRange(await nodes.WarnOfMaintenanceAsync(node.Value, cancellationToken));
        await RequireSourceAsync(cluster, client, node, source, cancellationToken);
        var storage = NodeStorages.Select(cluster, node.Value, size.Storage, spec.DiskContent);
        var isVm = spec.Type is ApiGuestType.Qemu;
        var release = isVm ? await NodeRelease.GetAsync(client, node.Value, cancellationToken) : null;
        if (isVm)
        {
            warnings.InsertRange(0, OperatingSystemPlanner.GetWarnings(spec, storage, release));
        }

        warnings.AddRange(GetLoginWarnings(spec));
        warnings.Add(StorageSpace.DescribeDisks(storage, StorageSpace.FromGib(size.DiskGib)));
        warnings.AddRange(await NewDisks.WarnOfNoSnapshotsAsync(client, spec.Type, storage, cancellationToken));
        var memory = size.MemoryMib * (1L << 20);
        var headroom = await MemoryHeadroom.GetAsync(cluster, client, nodeView, memory, cancellationToken);
        warnings.Add(headroom.DescribeUse(node.Value, memory));

        // The storages and the source have been checked above.
        var settings = spec.ToSettings(storage, release);
        var needs = new GuestNeeds(isVm, settings);
        var networks = GuestNic.From(needs.Settings);
        var conflicts = await owners.FindForNewGuestAsync(cluster, node.Value, networks, cancellationToken);
        warnings.InsertRange(0, conflicts.RequireFree(spec.Start, "ip_address"));
        needs = needs.Without(needs.Volumes.Select(volume => volume.Slot));
        var unmet = await nodes.CheckAsync(needs, node.Value, cancellationToken);
        warnings.AddRange(unmet.Select(item => new PlanWarning(item.Describe("The guest", node.Value))));
        if (isInstalledManually)
        {
            warnings.Add(
                PlanWarning.Note(
                    "After the installation, eject the ISO image on the Hardware tab. On a local storage, it blocks migration."
                )
            );
        }

        var vmid = await GuestIds.ChooseAsync(cluster, client, spec.NewVmid?.Value, cancellationToken);
        var label = ResourceRef.FormatGuest(name, vmid);
        var link = network.ApplyLink("") + NetworkSettings.Firewall;
        var headline =
            $"Create {(isVm ? "VM" : "container")} {label} on {node} from {Path.GetFileName(source.Volume.Value)}";
        var plan = new Plan
        {
            Summary =
                $"{headline}: {Plural.Format(size.Cores, "core")}, {FormatMemory(size.MemoryMib)} of memory, "
                + $"{PlanText.FormatNumber(size.DiskGib)} GiB of disk space on {storage.Name}, bridge {network.Bridge}."
                + (spec.Start ? " Then start it." : ""),
            Headline = headline,
            Changes =
            [
                new(label, null, spec.Start ? "running" : "stopped"),
                .. isVm ? OperatingSystemPlanner.Describe(spec) : [],
                new("Network", null, NetworkSettings.Describe(isInstalledManually ? link : network.ApplyAddress(link))),
                .. login.Describe(),
                .. GuestPools.Describe(spec.Pool),
                .. isVm ? [] : (Change[])[new("Nesting", null, spec.Nesting ? "on" : "off")],
                .. spec.OnBoot ? (Change[])[new("Start at boot", null, "yes")] : [],
            ],
            WarningDetails = warnings,
            Undo = "delete the guest",
            Binds = spec.DriverCd is null ? [] : [spec.DriverCd],
        };
        return new(cluster, client, spec, settings, plan);
    }

    private static string FormatMemory(int mib) =>
        mib % 1024 == 0 ? $"{PlanText.FormatNumber(mib / 1024)} GiB" : $"{PlanText.FormatNumber(mib)} MiB";

    private static IReadOnlyList<PlanWarning> GetLoginWarnings(GuestSpec spec) =>
        spec switch
        {
            { Login.HasCredentials: true } => [],
            { Type: ApiGuestType.Lxc } =>
            [
                "Without a password or SSH key, login is possible only from the node's shell.",
            ],
            { Source.IsCloudImage: true } => ["Without a password or SSH key, nobody can log in to the VM."],
            _ => [],
        };

    /// <exception cref="WrongStateException">The node has no such file.</exception>
    public static async Task RequireSourceAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        NodeName node,
        GuestSource source,
        CancellationToken cancellationToken
    )
    {
        var storage = NodeStorages.GetRequired(
            cluster,
            node.Value,
            StorageId.TryParse(source.Volume.Value.Split(':')[0], out var storageId) ? storageId : default,
            source.Content,
            source.Argument
        );
        var volumes = await client.GetStorageContentNowAsync(
            node.Value,
            storage.Name,
            source.Content,
            cancellationToken
        );
        if (!volumes.Any(v => v.VolId == source.Volume.Value))
        {
            throw new WrongStateException(
                $"{storage.Name} on {node} has no {source.Volume}. "
                    + $"Available: {PlanText.FormatList(volumes.Take(20).Select(v => v.VolId))}.",
                source.Argument
            );
        }

        if (source.IsCloudImage && !ImageFiles.IsDiskImage(source.Volume.Value))
        {
            throw new WrongStateException(
                $"{source.Volume} is not a qcow2, raw or vmdk image. Import an OVA or OVF appliance in Proxmox.",
                source.Argument
            );
        }
    }
}
