using System.Collections.ObjectModel;
using System.ComponentModel;
using System.Net;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Read-only tools that query a guest through its node.</summary>
internal sealed class GuestTools(TargetResolver resolver, TimeProvider time)
{
    private const int MaxItems = 40;
    private static readonly TimeSpan GuestAgentTimeout = TimeSpan.FromSeconds(12);

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description(
            "A guest's Proxmox configuration: cores, memory, disks, networks, boot order, notes. Passwords are masked."
        )
    ]
    [Examples(
        "show the config of {guest}",
        "how many cores does {guest} have",
        "how much RAM is assigned to {guest}",
        "which bridge and VLAN is {guest} on",
        "does {guest} start at boot",
        "what disks are attached to {guest}",
        "what is the MAC address of {guest}",
        "hardware specs, settings and notes of {guest}",
        "{guest} settings",
        "what are the specs of {guest}",
        "how big is the disk of {guest}",
        "show the disks of {guest}",
        "how many disks does {guest} have",
        "which storage is the disk of {guest} on",
        "how much memory is allocated to {guest}",
        "how much RAM did I give {guest}",
        "how many vCPUs are assigned to {guest}",
        "CPU count of {guest}",
        "is {guest} set to autostart",
        "does {guest} start automatically",
        "what is the boot order of {guest}",
        "what OS does {guest} run",
        "what tags does {guest} have",
        "is {guest} privileged",
        "which network does {guest} use",
        "what do the notes of {guest} say",
        "which guests start at boot",
        "which containers do not start on boot",
        "which VMs are not set to autostart",
        "which disks does {guest} have",
        "how large are the disks of {guest}",
        "vCPUs of {guest}",
        "is an ISO mounted in the CD drive of {guest}",
        "which USB devices are passed through to {guest}",
        "does {guest} have a GPU or PCI device attached",
        "is nesting enabled for {guest}",
        "is {guest} unprivileged",
        "does {guest} use UEFI or BIOS",
        "which CPU type and machine type does {guest} have",
        "is ballooning on for {guest}",
        "is the firewall enabled on {guest}",
        "is {guest} protected from deletion",
        "which mount points and bind mounts does {guest} have",
        "which DNS server and gateway does {guest} use",
        "does {guest} have a static address or DHCP",
        "how much swap does {guest} get",
        "is discard on for the disk of {guest}",
        "in which order do the guests start",
        "what is the startup delay of {guest}",
        "which Linux distribution is {guest}",
        "does {guest} have a TPM",
        "what is the description of {guest}",
        "which guests have passthrough devices",
        "which guests are on VLAN {number}",
        "which containers are privileged",
        "is the guest agent enabled for {guest}",
        "is the dongle attached to {guest}",
        "what cloud-init user does {guest} have",
        "what hardware does {guest} have",
        "what are the notes on {guest}",
        "does {guest} have pending settings that wait for a reboot",
        "will {guest} come back by itself after a reboot of its node",
        "which VMs do not have the guest agent",
        "which guests have the QEMU agent enabled",
        "does {guest} use the GPU",
        "does {guest} start on its own after a reboot",
        "how many cores did I give {guest}",
        "which guests have a GPU passed through",
        "where is the disk of {guest} stored",
        "what is the memory limit of {guest}",
        "which VLAN is {guest} in",
        "which VMs use OVMF or SeaBIOS",
        "PCI passthrough per guest",
        "what is on VLAN {number}",
        "distro and OS per container",
        "any pending config changes",
        "any duplicate MAC addresses",
        "startup order of the guests on {node}",
        "does {guest} come up before {guest}",
        "bind mounts of {guest}",
        "is anything pinning {guest} to its node",
        "can {guest} be migrated",
        "which guests have nesting enabled",
        "SCSI controller and cache mode of {guest}",
        "what operating system is {guest} on",
        "is the USB stick plugged into {guest}",
        "which guests do not come back after a power cut",
        "are there notes on the guests",
        "how much space does {guest} take up while it is off"
    )]
    [OfferedTo(Audiences.Chat)]
    [Title("Guest configuration")]
    [Headline("Configuration of {vmid} on {node}:")]
    [ShowFacts(
        "Type: {?!@settings}{type}",
        "Cores: [{settings.cores}][{?!@settings}{?!settings.cores}{?type=vm}1]"
            + "[{?!@settings}{?!settings.cores}{?type=container}all of its node]",
        "Sockets: {?settings.sockets!=1}{settings.sockets} | Memory: settings.memory:mib | Disks: settings:disks",
        "Network: settings:networks | Passthrough: settings:passthrough",
        "Start at boot: [{?settings.onboot=1}yes][{?settings.onboot!=1}{?!@settings}no]"
            + "[{?settings.onboot!=1}{?@settings=onboot}no]",
        "Start order: settings.startup:setting | Boot order: settings.boot:setting | OS type: settings.ostype:setting",
        "Guest agent: [{settings.agent:setting}][{?!@settings}{?!settings.agent}{?type=vm}disabled]",
        "Privileged: [{?settings.unprivileged=1}no][{?!@settings}{?settings.unprivileged!=1}{?type=container}yes]",
        "Features: settings.features:setting",
        "Protected: [{?settings.protection=1}yes][{?settings.protection!=1}{?@settings=protection}no]",
        "Tags: settings.tags:setting | Notes: [{settings.description}][{?!settings.description}{?@settings=description}none]"
    )]
    [ShowList("settings.*", "{.:key}: {.:raw}", Title = "Proxmox configuration", IsDetail = true)]
    public async Task<GuestSettings> GetGuestConfigAsync(
        [Target(Kind.Guest)] GuestRef guest,
        ClusterKey? cluster = null,
        [Description("only these, such as description (the notes), onboot, startup, net"), Format(ValueFormat.Strict)]
        [ExampleValues(
            "onboot",
            "startup",
            "net",
            "description",
            "protection",
            "ostype",
            "agent",
            "unprivileged",
            "features"
        )]
            IReadOnlyList<string>? settings = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetReachableGuest(guest, cluster);
        var config = await resolver.QueryAsync(
            handle.Cluster,
            client => client.GetGuestConfigAsync(handle.Guest.Node, handle.Type, handle.Vmid, cancellationToken),
            cancellationToken
        );
        return new(
            handle.Cluster.Key,
            handle.Vmid,
            handle.Guest.Name,
            handle.Guest.Node,
            handle.Guest.Type,
            config
                .Settings.Where(s => s.Key != "digest" && IsSelected(s.Key, settings))
                .OrderBy(s => s.Key, StringComparer.Ordinal)
                .ToDictionary(s => s.Key, s => SecretRedactor.Default.RedactSetting(s.Key, s.Value))
        );
    }

    [
        Tool(Tier.Green, Scope = ScopeAccess.AnyScope),
        Description(
            "A guest's current status from its node: state, lock, uptime, CPU and memory usage, and IP "
                + "addresses and file systems if available."
        )
    ]
    [Examples(
        "is {guest} running",
        "status of {guest}",
        "what is the IP address of {guest}",
        "how long has {guest} been up",
        "how much RAM and CPU is {guest} using right now",
        "how full is the file system of {guest}",
        "is {guest} locked or busy",
        "{guest}",
        "how is {guest} doing",
        "how is {guest}",
        "how is VM {guest}",
        "is {guest} up",
        "is VM {guest} running",
        "tell me about {guest}",
        "is {guest} ok",
        "is {guest} up or down",
        "is {guest} online",
        "is {guest} stopped",
        "is {guest} working",
        "is {guest} reachable",
        "is the {guest} VM switched on",
        "is the {guest} container running",
        "can you check on {guest}",
        "have a look at {guest}",
        "what is up with {guest}",
        "what is going on with {guest}",
        "what state is {guest} in",
        "show details and info of {guest}",
        "I want to know if {guest} is up",
        "where is {guest}",
        "where does {guest} run",
        "which node is {guest} on",
        "on which host does {guest} live",
        "is {guest} running on {node}",
        "uptime of {guest}",
        "since when is {guest} running",
        "when was {guest} last restarted",
        "how much memory does {guest} use",
        "memory usage of {guest}",
        "does {guest} have enough memory",
        "CPU usage of {guest}",
        "what is the load of {guest}",
        "how much disk space does {guest} have left",
        "is the disk of {guest} full",
        "is {guest} running out of space",
        "what is the VMID of {guest}",
        "is {guest} a VM or a container",
        "compare {guest} and {guest}",
        "list all guests with their IP addresses",
        "has {guest} been restarted recently",
        "is {guest} not running",
        "what node is {guest} running on",
        "CPU and memory of {guest}",
        "how many GB of RAM does {guest} use",
        "who is {guest}",
        "where is {guest} hosted or located",
        "is {guest} close to its memory limit",
        "how is the {guest} server doing",
        "which guests are locked",
        "is anything locked",
        "find {guest}",
        "is {guest} using a lot of memory",
        "does the guest agent of {guest} respond",
        "are {guest} and {guest} on the same host",
        "are {guest} and {guest} both up",
        "give me a list of all IPs",
        "what addresses do my guests have",
        "is any guest locked or stuck",
        "did I leave {guest} on",
        "stats of {guest}",
        "does {guest} have room left for its data",
        "how much disk does {guest} have",
        "is {guest} using too much memory",
        "does {guest} have enough disk space",
        "is {guest} full",
        "how many GB are free in {guest}",
        "did {guest} come up",
        "what is {guest}",
        "which box is {guest} on",
        "which machine hosts {guest}",
        "is {guest} alive",
        "{guest} status",
        "{guest} IP",
        "{guest} is at {number} percent memory, is that bad",
        "should I worry about the memory of {guest}",
        "is {guest} off",
        "how long has {guest} been off",
        "is the CPU of {guest} high",
        "what address do I use to SSH into {guest}",
        "is {guest} back up yet",
        "which ID does {guest} have",
        "{guest} shows {number} percent, of what",
        "a list of all IP addresses of the guests",
        "is anything stuck",
        "is {guest} a template"
    )]
    [OfferedTo(Audiences.Chat)]
    [Headline("{vmid} is {status??in an unknown state} on {node}[{?uptimeSeconds}, up for {uptimeSeconds}].")]
    [ShowFacts(
        "Status: {status??in an unknown state} | node | type | CPU: {?status=running}{cpuFraction}",
        "Memory: {?status=running}{?!memoryIsHostUsage}{memoryBytes/maxMemoryBytes}",
        "Host memory: {?memoryIsHostUsage}{memoryBytes}",
        "Assigned memory: [{?memoryIsHostUsage}{maxMemoryBytes}][{?status!=running}{maxMemoryBytes}]",
        "IP addresses: addresses | Guest agent: {?type=vm}{?status=running}{?!insideUnknown}responding | lock | haState"
    )]
    [ShowTable("fileSystems(usedBytes)", "File system: mountPoint | usedBytes/totalBytes")]
    [ShowText("{?status=running}{?!@status_only}{insideUnknown}")]
    public async Task<GuestStatusReport> GetGuestStatusAsync(
        [Target(Kind.Guest)] GuestRef guest,
        ClusterKey? cluster = null,
        [Description("omit addresses and file systems")] bool statusOnly = false,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetReachableGuest(guest, cluster);
        var status = await resolver.QueryAsync(
            handle.Cluster,
            client =>
                client.GetGuestStatusAsync(
                    handle.Guest.Node,
                    handle.Type,
                    handle.Vmid,
                    TimeSpan.Zero,
                    cancellationToken
                ),
            cancellationToken
        );
        // QEMU runs during the backup of a stopped VM, but the guest does not boot.
        if (status is { QmpStatus: "prelaunch", Lock: "backup" })
        {
            status = status with { Status = "stopped" };
        }

        var running = status.Status == "running";
        var canBeQueried = handle.Type == ApiGuestType.Lxc || status.Agent is true;
        var skipReason = GetSkipReason(running, canBeQueried, statusOnly);
        var internals = skipReason is null
            ? await resolver.QueryAsync(handle.Cluster, client => ReadInternalsAsync(client, handle), cancellationToken)
            : new(skipReason, [], []);
        return new(
            handle.Cluster.Key,
            handle.Vmid,
            handle.Guest.Name,
            handle.Guest.Node,
            handle.Guest.Type,
            status.Status,
            status.QmpStatus,
            status.Lock,
            status.Uptime,
            // The node's own figure covers the time since one API worker was last asked, and is 0 the first time.
            running ? handle.Guest.Cpu : 0,
            status.Mem,
            status.MaxMem,
            status.Ha?.State,
            internals.Error,
            internals.Addresses,
            handle.Type == ApiGuestType.Lxc && status.MaxDisk is > 0
                ? [new("/", null, status.Disk > 0 ? status.Disk : null, status.MaxDisk)]
                : internals.FileSystems
        )
        {
            MemoryIsHostUsage = running && handle.Type == ApiGuestType.Qemu && status.FreeMem is null,
            HasGuestText = internals.HasGuestText,
        };
    }

    /// <summary>A name without a number, such as <c>net</c>, selects all devices of that kind.</summary>
    private static bool IsSelected(string key, IReadOnlyList<string>? names) =>
        names is null or [] || names.Contains(key) || names.Contains(GuestDevice.GetKind(key));

    /// <summary>Returns why the guest is not queried for its addresses and file systems, or null if it is.</summary>
    private static string? GetSkipReason(bool running, bool canBeQueried, bool statusOnly) =>
        (running, canBeQueried, statusOnly) switch
        {
            (false, _, _) => "The guest is not running.",
            (_, false, _) =>
                "The QEMU guest agent is not enabled for this VM, so its addresses and file systems are unknown.",
            (_, _, true) => "Addresses and file systems were not requested.",
            _ => null,
        };

    /// <summary>
    /// Reads the addresses and file systems from inside the guest. A failure is reported in the result and does not
    /// hide the node's data.
    /// </summary>
    private async Task<GuestInternals> ReadInternalsAsync(Jarvis.Proxmox.ProxmoxClient client, GuestHandle handle)
    {
        using var timeout = new CancellationTokenSource(GuestAgentTimeout, time);
        try
        {
            var addresses = GuestAddressParser.Parse(
                await client.GetGuestInterfacesAsync(handle.Guest.Node, handle.Type, handle.Vmid, timeout.Token)
            );
            var fileSystems =
                handle.Type == ApiGuestType.Lxc
                    ? []
                    : await client.GetGuestFileSystemsAsync(handle.Guest.Node, handle.Vmid, timeout.Token);
            var listedAddresses = addresses
                .Where(a => !IPAddress.IsLoopback(a.Address) && !a.Address.IsIPv6LinkLocal)
                .Take(MaxItems)
                .ToList();
            var listedFileSystems = fileSystems.Where(GuestFileSystems.CanFillUp).Take(MaxItems).ToList();
            var hasOnlyStandardNames =
                listedAddresses.All(a => StandardGuestNames.IsInterface(a.Interface))
                && listedFileSystems.All(f => StandardGuestNames.IsFileSystem(f.MountPoint, f.Type));
            return new(
                null,
                [.. listedAddresses.Select(a => $"{a.Address}/{a.Prefix} on {a.Interface}")],
                [.. listedFileSystems.Select(f => new FileSystemRow(f.MountPoint, f.Type, f.UsedBytes, f.TotalBytes))],
                HasGuestText: !hasOnlyStandardNames
            );
        }
        catch (Jarvis.Proxmox.ProxmoxException e)
            when (e.Kind is Jarvis.Proxmox.ProxmoxFailure.NotSupported && handle.Type == ApiGuestType.Lxc)
        {
            return new("This Proxmox VE version does not report the addresses of containers.", [], []);
        }
        catch (Jarvis.Proxmox.ProxmoxException e)
        {
            return new($"Could not query the guest: {e.Message}", [], [], HasGuestText: true);
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            return new($"The guest did not respond within {Durations.FormatSeconds(GuestAgentTimeout)}.", [], []);
        }
    }

    private sealed record GuestInternals(
        string? Error,
        IReadOnlyList<string> Addresses,
        IReadOnlyList<FileSystemRow> FileSystems,
        bool HasGuestText = false
    );

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope), Description("Lists a guest's snapshots, oldest first.")]
    [Examples(
        "list the snapshots of {guest}",
        "does {guest} have any snapshots",
        "when was the last snapshot of {guest} taken",
        "what can I roll {guest} back to",
        "how many snaps does {guest} have",
        "restore points of {guest}",
        "any snapshots on {guest}",
        "how old is the snapshot of {guest}",
        "which guests have snapshots",
        "what snapshots exist",
        "are there any old snapshots lying around",
        "which VMs have no snapshots",
        "which is the oldest snapshot",
        "snapshots",
        "snapshots of {guest}",
        "which snapshots include the RAM state",
        "what is the description of the snapshot of {guest}",
        "when was that snapshot taken",
        "did I forget to remove any snapshots",
        "there are too many snapshots",
        "what is the newest snapshot of {guest}",
        "did I take a snapshot of {guest} before the upgrade",
        "any old snapshots that I forgot about",
        "is there a snapshot of {guest} to go back to",
        "list all snapshots",
        "snapshot count per guest",
        "snapshots older than {number} days",
        "any snapshots older than {number} weeks or months",
        "how many snapshots are there"
    )]
    [OfferedTo(Audiences.LargeChat)]
    [Headline(
        "{@guest} has {items#snapshot}.",
        "{@guest} has no snapshots.",
        ManyGuests = "The oldest is {items(min at).name} of {items(min at).vmid}, created {items(min at).at}."
    )]
    [ShowTable("items", "Snapshot: name | Created: at | description | Notes: {?withMemory}with memory")]
    public async Task<IReadOnlyList<SnapshotRow>> GetSnapshotsAsync(
        [Target(Kind.Guest)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetReachableGuest(guest, cluster);
        var rows = await resolver.QueryAsync(
            handle.Cluster,
            client => SnapshotQuery.ReadAsync(client, handle.Guest, cancellationToken),
            cancellationToken
        );
        return new SnapshotList([
            .. rows.Where(row => !row.Current)
                .Select(row => new SnapshotRow(
                    row.Name,
                    SecretRedactor.Default.RedactNotes(row.Description ?? ""),
                    row.At,
                    row.Parent,
                    row.Memory
                )),
        ]);
    }

    private sealed class SnapshotList(List<SnapshotRow> rows) : ReadOnlyCollection<SnapshotRow>(rows), IQuotingResult
    {
        public bool QuotesUntrustedText() => this.Any(row => !string.IsNullOrEmpty(row.Description));
    }
}

public sealed record GuestSettings(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    string Node,
    GuestType Type,
    IReadOnlyDictionary<string, string> Settings
);

/// <summary>
/// A guest's status from its node. <c>Qmp</c> distinguishes a paused VM from a running one. <c>InsideUnknown</c>
/// explains why addresses and file systems are missing.
/// </summary>
public sealed record GuestStatusReport(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    string Node,
    GuestType Type,
    string? Status,
    string? Qmp,
    string? Lock,
    [Unit(UnitKind.Seconds)] long? UptimeSeconds,
    [Unit(UnitKind.Fraction)] double? CpuFraction,
    [Unit(UnitKind.Bytes)] long? MemoryBytes,
    [Unit(UnitKind.Bytes)] long? MaxMemoryBytes,
    string? HaState,
    string? InsideUnknown,
    IReadOnlyList<string> Addresses,
    IReadOnlyList<FileSystemRow> FileSystems
) : IQuotingResult
{
    /// <summary>
    /// The VM has no working balloon driver, so <c>MemoryBytes</c> is what the host spends on it. That is often above
    /// 100 % and says nothing about memory pressure in the guest.
    /// </summary>
    public bool MemoryIsHostUsage { get; init; }

    /// <summary>Whether the report quotes an error from the guest or a name that is not a standard one.</summary>
    internal bool HasGuestText { get; init; } = true;

    public bool QuotesUntrustedText() => HasGuestText;
}

public sealed record FileSystemRow(
    string MountPoint,
    string? Type,
    [Unit(UnitKind.Bytes)] long? UsedBytes,
    [Unit(UnitKind.Bytes)] long? TotalBytes
);

public sealed record SnapshotRow(string Name, string? Description, DateTimeOffset? At, string? Parent, bool WithMemory);
