using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The edits of a copy, and the rows and warnings that show them in a plan.</summary>
internal sealed record CopyPlan(CopyEdits Edits, IReadOnlyList<Change> Changes, IReadOnlyList<PlanWarning> Warnings);

/// <summary>
/// Keeps a clone or a restored guest from taking the place of another machine: its addresses, its name, and the
/// schedules and rules that select it by its tags. Proxmox itself changes only a copy's MAC addresses.
/// </summary>
internal static class GuestCopies
{
    private const int MaxNameLength = 63;

    private static Change StartAtBootChange { get; } = new("Start at boot", "yes", "no");

    /// <summary>Plans the copy of a guest that exists.</summary>
    /// <param name="original">The guest's display name.</param>
    /// <param name="config">The copy's configuration, or null if it is unknown.</param>
    /// <param name="isVm">Whether the copy is a VM.</param>
    /// <param name="keepsMacAddresses">Whether the copy has the original's MAC addresses.</param>
    public static CopyPlan PlanBesideOriginal(string original, GuestConfig? config, bool isVm, bool keepsMacAddresses)
    {
        // A VM can have its address on its disk, and many get their original's DHCP lease by its machine ID.
        var networks = GuestNic
            .From(config?.Settings)
            .FindAll(network => network.IsConnected && (isVm || keepsMacAddresses || !network.IsAutomatic));
        var addresses = networks.SelectMany(network => network.Addresses).Select(address => $"{address}").ToList();
        var edits = new CopyEdits
        {
            Disconnected = networks.ConvertAll(network => network.Key),
            DisconnectsAll = config is null,
            SourceAddresses = addresses,
            StopsOnBoot = config?.OnBoot is not false,
            RemovesTags = config?.Tags is not [],
            SourceTags = config?.Tags,
        };
        List<Change> changes = edits.DisconnectsAll
            ? [Disconnect("Network")]
            : [.. edits.Disconnected.Select(Disconnect)];
        if (edits.StopsOnBoot)
        {
            changes.Add(StartAtBootChange);
        }

        if (edits.RemovesTags)
        {
            changes.Add(new("Tags", config is null ? null : PlanText.FormatList(config.Tags), "none"));
        }

        var shared = addresses.Count == 0 ? "the address" : $"the IP address {PlanText.FormatList(addresses)}";
        var warning = PlanWarning.Downtime(
            $"The copy will be disconnected from the network, so that it cannot take {shared} of {original}. "
                + DescribeConnecting(edits)
        );
        return new(edits, changes, edits.DisconnectsAny() ? [warning] : []);
    }

    /// <summary>Plans a guest whose source does not run: it is connected, unless another machine has its address.</summary>
    /// <param name="conflicts">The owners of its addresses.</param>
    /// <param name="disconnects">Selects the conflicts for which an interface is disconnected. The others are warnings.</param>
    public static CopyPlan PlanAroundOwners(AddressConflicts conflicts, Func<AddressConflict, bool> disconnects)
    {
        var taken = conflicts
            .Items.Where(item => item.Wanted.IsConnected && disconnects(item))
            .DistinctBy(item => item.Wanted.Device)
            .ToList();
        var others = conflicts.Items.Where(item => !taken.Exists(each => each.Wanted.Device == item.Wanted.Device));
        var edits = new CopyEdits
        {
            Disconnected = taken.ConvertAll(item => item.Wanted.Device),
            SourceAddresses =
            [
                .. conflicts.Items.Where(item => !item.Wanted.IsMac).Select(item => item.Wanted.Address),
            ],
        };
        return new(
            edits,
            [.. edits.Disconnected.Select(Disconnect)],
            [
                .. taken.Select(item =>
                    PlanWarning.Downtime(
                        $"{item.Ownership}, so {item.Wanted.Device} of the new guest will be disconnected. "
                            + DescribeConnecting(new() { Disconnected = [item.Wanted.Device] })
                    )
                ),
                .. (conflicts with { Items = [.. others] }).Warnings,
            ]
        );
    }

    public static CopyPlan TurnOffStartAtBoot(CopyPlan plan) =>
        plan with
        {
            Edits = plan.Edits with { StopsOnBoot = true },
            Changes = [.. plan.Changes, StartAtBootChange],
        };

    public static async Task<CopyPlan> PlanRestoreAsync(
        AddressOwnerFinder owners,
        RestoredGuest guest,
        CancellationToken cancellationToken
    )
    {
        var (cluster, node, vmid, isVm, config) = guest;
        var original = guest.Original;
        var conflicts = AddressConflicts.None;
        if (original is null && config is { Template: false })
        {
            var networks = GuestNic.From(config.Settings);
            conflicts = await owners.FindForNewGuestAsync(cluster, node, networks, cancellationToken);
            // After an earlier restore, the original can have another VMID and name.
            original = conflicts
                .Items.FirstOrDefault(item => item.Wanted.IsMac && item.Owner.Target.Cluster == cluster.Key)
                ?.Owner.Name;
        }

        var plan =
            original is null || config is { Template: true }
                ? PlanAroundOwners(conflicts, conflict => !conflict.Owner.IsStopped)
                : PlanBesideOriginal(original, config, isVm, guest.KeepsMacAddresses);
        var edits = plan.Edits;
        List<Change> changes = [.. plan.Changes];
        if (original is not null && !guest.KeepsMacAddresses)
        {
            edits = edits with { GetsNewMacAddresses = true };
            changes.Add(new("MAC addresses", null, "new") { IsDetail = true });
        }

        if (FindFreeName(cluster, guest.Name, vmid) is { } name && (original is not null || guest.IsRenamed))
        {
            edits = edits with { NewName = name };
            changes.Insert(0, new("Name of the copy", guest.Name, name));
        }

        return new(edits, changes, plan.Warnings);
    }

    /// <summary>Adds what a restore request can set, so that it also holds if the run ends before the task.</summary>
    /// <param name="edits">The edits of the plan.</param>
    /// <param name="config">The configuration in the backup, or null if that could not be read.</param>
    /// <param name="isVm">Whether the copy is a VM.</param>
    /// <param name="settings">The parameters of the request.</param>
    public static void AddRestoreSettings(
        CopyEdits edits,
        GuestConfig? config,
        bool isVm,
        Dictionary<string, string> settings
    )
    {
        if (edits.GetsNewMacAddresses)
        {
            settings["unique"] = "1";
        }

        if (edits.StopsOnBoot)
        {
            settings["onboot"] = "0";
        }

        if (edits.NewName is { } name)
        {
            settings[isVm ? "name" : "hostname"] = name;
        }

        if (config is null || !edits.DisconnectsAny())
        {
            return;
        }

        // With "unique", Proxmox ignores a container's interfaces in the request. An interface without a MAC address
        // gets a new one too.
        var getsNewMacAddresses = isVm ? settings.ContainsKey("unique") : settings.Remove("unique");
        var disconnected = Isolate(config, edits);
        foreach (var network in GuestNic.From(config.Settings))
        {
            var value = disconnected.GetValueOrDefault(network.Key) ?? config.Settings[network.Key];
            settings[network.Key] = getsNewMacAddresses ? RemoveMacAddress(value, network.Mac) : value;
        }
    }

    /// <summary>Returns the requests that apply the edits, each from the copy's configuration.</summary>
    public static List<Func<GuestConfig, IReadOnlyDictionary<string, string>>> ListRequests(CopyEdits edits)
    {
        List<Func<GuestConfig, IReadOnlyDictionary<string, string>>> requests = [];
        if (edits.DisconnectsAny() || edits.StopsOnBoot)
        {
            requests.Add(config => Isolate(config, edits));
        }

        // In a request of its own, because a registered tag needs a further privilege.
        if (edits.RemovesTags)
        {
            requests.Add(RemoveTags);
        }

        return requests;
    }

    /// <summary>Leaves out the edits that would undo a change that a user has made since the copy's task.</summary>
    /// <param name="edits">The edits of the plan.</param>
    /// <param name="config">The copy's current configuration.</param>
    /// <param name="isRestored">Whether its request had the settings of <see cref="AddRestoreSettings"/>.</param>
    public static CopyEdits KeepUserChanges(CopyEdits edits, GuestConfig config, bool isRestored)
    {
        var changedByUser =
            from network in GuestNic.From(config.Settings)
            where network.IsConnected && (isRestored || HasOwnAddress(network))
            select network.Key;
        return edits with
        {
            Disconnected = [.. edits.Disconnected.Except(changedByUser)],
            StopsOnBoot = edits.StopsOnBoot && !isRestored,
            RemovesTags = edits.RemovesTags && edits.SourceTags?.ToHashSet().SetEquals(config.Tags) is not false,
        };

        bool HasOwnAddress(GuestNic network) =>
            network.Addresses.Count > 0
            && !network.Addresses.Any(address => edits.SourceAddresses.Contains($"{address}"));
    }

    /// <summary>Returns how to connect the guest, or null if nothing is disconnected.</summary>
    public static string? DescribeNextStep(CopyEdits edits) =>
        edits.DisconnectsAny() ? $"The new guest is disconnected from the network. {DescribeConnecting(edits)}" : null;

    /// <summary>Returns the settings that disconnect all interfaces of a guest, and turn off its Start at boot.</summary>
    public static Dictionary<string, string> IsolateFully(GuestConfig config) =>
        Isolate(config, new() { DisconnectsAll = true, StopsOnBoot = true });

    private static Change Disconnect(string label) => new(label, "connected", "disconnected");

    /// <summary>A VM's MAC address is usually the value of its model, which must stay.</summary>
    private static string RemoveMacAddress(string network, string? mac)
    {
        var text = PropertyText.With(PropertyText.With(network, "hwaddr", null), "macaddr", null);
        return mac is null ? text : text.Replace($"={mac}", "", StringComparison.OrdinalIgnoreCase);
    }

    private static string DescribeConnecting(CopyEdits edits) =>
        "To connect it, change its address or shut down the other machine, then edit "
        + $"{(edits.DisconnectsAll ? "its interfaces" : PlanText.FormatList(edits.Disconnected))} on its Hardware tab and select Connected.";

    private static Dictionary<string, string> Isolate(GuestConfig config, CopyEdits edits)
    {
        var settings = GuestNic
            .From(config.Settings)
            .Where(network => network.IsConnected && (edits.DisconnectsAll || edits.Disconnected.Contains(network.Key)))
            .ToDictionary(network => network.Key, network => PropertyText.With(config[network.Key], "link_down", "1"));
        if (edits.StopsOnBoot && config.OnBoot)
        {
            settings["onboot"] = "0";
        }

        return settings;
    }

    private static Dictionary<string, string> RemoveTags(GuestConfig config) =>
        config.Tags.Count == 0 ? [] : new() { ["delete"] = "tags" };

    /// <summary>Returns null if no guest has the name.</summary>
    private static string? FindFreeName(LiveCluster cluster, string? name, int vmid)
    {
        if (
            name is null
            || !GuestIdentityRules.IsValidName(name)
            || GuestIdentityRules.FindNamed(cluster, name) is null
        )
        {
            return null;
        }

        var copy = AddSuffix("-copy");
        return GuestIdentityRules.FindNamed(cluster, copy) is null
            ? copy
            : AddSuffix($"-copy-{PlanText.FormatNumber(vmid)}");

        // A host name can include its domain.
        string AddSuffix(string suffix)
        {
            var host = name.Split('.')[0];
            return name.Length + suffix.Length <= MaxNameLength
                ? name.Insert(host.Length, suffix)
                : host[..Math.Min(host.Length, MaxNameLength - suffix.Length)] + suffix;
        }
    }
}

/// <summary>A guest that a restore will create.</summary>
/// <param name="Cluster">Its cluster.</param>
/// <param name="Node">Its node.</param>
/// <param name="Vmid">Its new VMID.</param>
/// <param name="IsVm">Whether it is a VM.</param>
/// <param name="Config">The configuration in the backup, or null if that could not be read.</param>
internal sealed record RestoredGuest(LiveCluster Cluster, string Node, int Vmid, bool IsVm, GuestConfig? Config)
{
    public required string? Name { get; init; }

    /// <summary>The display name of the guest that the backup is of, if that is known to exist and can run.</summary>
    public string? Original { get; init; }

    /// <summary>Whether it gives up a name that is in use also without an <see cref="Original"/>.</summary>
    public bool IsRenamed { get; init; }

    public bool KeepsMacAddresses { get; init; }
}
