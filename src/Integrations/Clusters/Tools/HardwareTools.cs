using System.ComponentModel;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Read-only tools for the disks, ZFS pools, network interfaces and certificates of nodes.</summary>
internal sealed class HardwareTools(FanOutQuery fanOut, TimeProvider time)
{
    private const int MaxPoolDetails = 20;
    private const string IsUnhealthy = "smartHealth!=PASSED,OK or smartWarnings or poolWarnings";
    private const string IfLost = "If {device} on {node} fails: {ifLost}";
    private const int MaxConcurrentSmartReads = 4;

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "The disks of a node, worst first: model, size, usage, SMART health, SMART warnings such as "
                + "pending sectors (null if unreadable), remaining life, and what would be lost with each."
        )
    ]
    [Examples(
        "show the disks of {node}",
        "SMART status of the drives in {node}",
        "is any disk failing",
        "how worn out are the SSDs in {node}",
        "which physical drives are in {node}",
        "NVMe wearout and remaining life",
        "any bad or reallocated sectors",
        "is a disk of {node} dying, and what would I lose",
        "are my hard drives healthy",
        "how are the disks on {node} doing",
        "any SMART errors on {node}",
        "what is the wear level of the NVMe drives",
        "are the disks of {node} ok",
        "SSD wear on {node}",
        "check the health of the disks",
        "are there any bad disks",
        "is any disk about to die",
        "did a disk fail on {node}",
        "SMART status on all nodes",
        "should I replace a drive soon",
        "how old are the disks",
        "what is the serial number of the failing disk",
        "which make and model are the hard drives",
        "how much life is left in the SSDs",
        "how many power-on hours do the disks have",
        "are pending sectors a reason to worry",
        "which drive will fail first",
        "a hard disk makes a clicking noise",
        "how big are the physical drives",
        "is there an unused disk in {node}",
        "how is sda on {node}",
        "how many terabytes were written to the NVMe",
        "which disk has the warning",
        "are the drives HDDs or SSDs",
        "how worn is the SSD",
        "how many hours have the drives run",
        "which data is lost if that drive dies",
        "is the SSD in {node} ok",
        "are my drives healthy",
        "any SMART warnings",
        "which disks are in {node}",
        "are my disks dying",
        "how many hard drives are in {node}",
        "how many drives are there and how big are they"
    )]
    [Headline(
        "{?!unread}{?!notShown}{?!items(smartHealth!=PASSED,OK or smartWarnings or poolWarnings)}{items#disk}[ on"
            + " {@node}], and none fails SMART.",
        "{items#disk}[ on {@node}][, {items(smartHealth)(smartHealth!=PASSED,OK,UNKNOWN,SMART Disabled)#}"
            + " failing][, {items(smartWarnings or poolWarnings)#} with warnings].",
        "{?unread}The disks could not be read.",
        "No disks found."
    )]
    [ShowWarning("items(lifeLeftPercent<10)", "{device} on {node} is nearly worn out.")]
    [ShowTable(
        "items",
        "Disk: device | node | type:words | model | serial | sizeBytes | SMART: smartHealth??unknown | lifeLeftPercent | usedFor",
        "Notes: [{smartWarnings}, ][{poolWarnings}]"
    )]
    [ShowList($"items({IsUnhealthy})", IfLost)]
    [ShowList("items(smartHealth=PASSED,OK)(!smartWarnings)(!poolWarnings)", IfLost, IsDetail = true)]
    public Task<Rows<DiskInfo>> GetDisksAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryNodesAsync<DiskInfo>(
            node,
            cluster,
            ReadDisksAsync,
            d =>
                d.SmartHealth switch
                {
                    "PASSED" or "OK" when d.SmartWarnings is { Count: 0 } => 3,
                    "PASSED" or "OK" when d.SmartWarnings is null => 2,
                    "PASSED" or "OK" => 1,
                    var health when DiskHealth.IsUnknown(health) => 2,
                    _ => 0,
                },
            cancellationToken
        );

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "The ZFS pools of one or all nodes, worst first: health, space, last scrub, errors and failed devices."
        )
    ]
    [Examples(
        "zpool status",
        "are the ZFS pools healthy",
        "when was the last scrub",
        "is rpool degraded on {node}",
        "any checksum errors in the pool",
        "is the mirror resilvering",
        "how full is the ZFS pool on {node}",
        "is my raidz ok",
        "is a scrub running",
        "when was {storage} last scrubbed",
        "is the RAID on {node} ok",
        "is ZFS ok",
        "ZFS status",
        "any ZFS errors",
        "how are the ZFS pools on {node}",
        "state of the zpool on {node}",
        "which pools have no redundancy",
        "does {node} have a mirror or a single disk",
        "how fragmented are the pools",
        "did the scrub find errors",
        "how long did the last scrub take",
        "what is the compression ratio",
        "is a pool degraded",
        "is there any bit rot or data corruption",
        "when did {storage} last scrub",
        "is {storage} degraded",
        "is the {storage} pool healthy",
        "any errors on the {storage} pool",
        "when is the next scrub",
        "any checksum errors",
        "ZFS pool fragmentation and capacity"
    )]
    [Headline(
        "{items#ZFS pool}[: {items.health:tally}][, {items(failedDevices)#} with device errors].",
        "There are no ZFS pools."
    )]
    [ShowWarning("items(errors)(errors!=No known data errors)", "{name} on {node}: {errors:sentence}")]
    [ShowWarning("items", "{name} on {node}: {cause:sentence}")]
    [ShowTable(
        "items",
        "Pool: name | node | health??unknown | Used: allocatedBytes/sizeBytes | layout",
        "Last scan: scan | failedDevices"
    )]
    [ShowList("items.steps", "{text}[ {command:raw}]", Title = "Repair steps")]
    public Task<Rows<ZfsPoolInfo>> GetZfsPoolsAsync(
        NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryNodesAsync<ZfsPoolInfo>(
            node,
            cluster,
            async (client, target) =>
            {
                List<ZfsPoolInfo> rows = [];
                foreach (
                    var pool in (await ZfsHealth.ListPoolsAsync(client, target.Node, cancellationToken)).OrderBy(
                        p => p.Name,
                        StringComparer.Ordinal
                    )
                )
                {
                    ZfsPoolDetail? detail = null;
                    string? detailError = null;
                    try
                    {
                        detail =
                            rows.Count < MaxPoolDetails
                                ? await client.GetZfsPoolAsync(target.Node, pool.Name, cancellationToken)
                                : null;
                    }
                    catch (Jarvis.Proxmox.ProxmoxException error)
                    {
                        detailError = $"The pool's status could not be read: {error.Message}";
                    }

                    var hasProblem = detail is not null && ZfsHealth.Evaluate(pool, detail).HasProblem;
                    var disks = hasProblem
                        ? await TryReadAsync(() =>
                            client.GetDisksAsync(target.Node, withSmart: false, cancellationToken)
                        )
                        : null;
                    var health = ZfsHealth.Evaluate(pool, detail, disks);
                    var groups = detail is null ? [] : ZfsLayout.Parse(detail, disks ?? []);
                    rows.Add(
                        new(
                            target.Key,
                            target.Node,
                            pool.Name,
                            pool.Health,
                            pool.Size,
                            pool.Alloc,
                            pool.Free,
                            pool.Frag,
                            detail?.Scan,
                            detail?.Errors,
                            detail?.Status ?? detailError,
                            detail?.Action,
                            [.. ZfsHealth.DescribeFailedDevices(groups)]
                        )
                        {
                            Layout = ZfsLayout.Describe(groups),
                            Cause = health.Cause,
                            Steps = health.Steps,
                        }
                    );
                }

                return rows;
            },
            p => p is { Health: "ONLINE", FailedDevices: [] } && !ZfsHealth.HasDataErrors(p.Errors) ? 1 : 0,
            cancellationToken
        );

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description(
            "The configured network interfaces of one or all nodes: bridges, bonds, VLANs, addresses, and which are up."
        )
    ]
    [Examples(
        "show the network interfaces of {node}",
        "which bridges exist",
        "is the bond up on {node}",
        "what VLANs are configured",
        "what IP address and gateway does {node} have",
        "list the NICs of {node}",
        "network config of vmbr0",
        "is any link down",
        "what is the IP address of {node}",
        "which IPs does {node} have",
        "network of {node}",
        "show the bridges of {node}",
        "which interfaces are down on {node}",
        "which VLANs are there on {node}",
        "is the network ok",
        "what is the link speed of {node}",
        "which VLANs and VNets exist",
        "is the bridge VLAN aware",
        "what is the MTU on {node}",
        "is a network port down or unplugged",
        "which subnet are the nodes in",
        "what address do I use to SSH to {node}",
        "what is the default gateway",
        "which network cards does {node} have",
        "is {node} on gigabit",
        "what is the IP of each node",
        "what is the address of the Proxmox web page of {node}"
    )]
    [Headline("{items#network interface}[ on {@node}].", "No network interfaces found.")]
    [ShowTable(
        "items",
        "Interface: name | node | Type: {?type!=unknown}{type:words} | active | Address: [{address}, ][{address6}] | gateway | ports | VLAN: vlanId"
    )]
    public Task<Rows<NetworkInfo>> GetNetworkAsync(
        NodeName? node = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryNodesAsync<NetworkInfo>(
            node,
            cluster,
            async (client, target) =>
                [
                    .. from i in await client.GetNetworkAsync(target.Node, cancellationToken)
                    orderby i.Iface
                    select new NetworkInfo(
                        target.Key,
                        target.Node,
                        i.Iface,
                        i.Type,
                        i.Active is true,
                        i.AutoStart is true,
                        i.Method,
                        i.Cidr ?? i.Address,
                        i.Gateway,
                        i.Cidr6 ?? i.Address6,
                        i.Gateway6,
                        i.BridgePorts ?? i.Slaves,
                        i.BondMode,
                        i.VlanId,
                        i.VlanRawDevice,
                        i.BridgeVlanAware,
                        i.Mtu
                    ),
                ],
            _ => 0,
            cancellationToken
        );

    [
        Tool(Tier.Green, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description("The TLS certificates of a node and when they expire, soonest first.")
    ]
    [Examples(
        "when does the certificate of {node} expire",
        "show the TLS certs on {node}",
        "is the SSL certificate still valid",
        "any certs expiring soon",
        "did the Let's Encrypt certificate renew on {node}",
        "who issued the web UI cert of {node}",
        "is the certificate of {node} ok",
        "when do the certificates run out",
        "how many days are left on the HTTPS certificates",
        "is the certificate self-signed",
        "my browser says the page is not secure",
        "why do I get a certificate warning"
    )]
    [Headline(
        "{items(expired)#certificate has/certificates have} expired.",
        "{items#certificate}[ on {@node}].[ The first expires in {items(min daysLeft).daysLeft}.]",
        "No certificates found."
    )]
    [ShowTable("items", "Certificate: file | node | expiresAt:time | names")]
    [ShowList("items", "The issuer of {file} on {node} is {issuer}.", IsDetail = true)]
    public Task<Rows<CertificateRow>> GetCertificatesAsync(
        NodeName node,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        fanOut.QueryNodesAsync<CertificateRow>(
            node,
            cluster,
            async (client, target) =>
            {
                var now = time.GetUtcNow();
                return
                [
                    .. from c in await client.GetCertificatesAsync(target.Node, cancellationToken)
                    let expiresAt = UnixTime.FromSeconds(c.NotAfter)
                    orderby expiresAt ?? DateTimeOffset.MaxValue
                    select new CertificateRow(
                        target.Key,
                        target.Node,
                        c.FileName,
                        c.Subject,
                        c.Issuer,
                        expiresAt,
                        expiresAt is { } end ? Math.Floor((end - now).TotalDays) : null,
                        expiresAt < now,
                        c.San ?? [],
                        c.Fingerprint
                    ),
                ];
            },
            _ => 0,
            cancellationToken
        );

    private static async Task<IReadOnlyList<DiskInfo>> ReadDisksAsync(ProxmoxClient client, FanOutTarget target)
    {
        var layoutRead = TryReadAsync(() => StorageLayout.ReadAsync(client, target.Node, CancellationToken.None));
        var disks = await client.GetDisksAsync(target.Node, withSmart: true, CancellationToken.None);
        var layout = await layoutRead;
        var losses = layout is null
            ? null
            : await TryReadAsync(() => DiskLossQuery.ReadAsync(client, target.Node, layout, target.Cluster.Current));
        List<DiskInfo> rows = [];
        foreach (var batch in disks.OrderBy(d => d.DevPath, StringComparer.Ordinal).Chunk(MaxConcurrentSmartReads))
        {
            rows.AddRange(await Task.WhenAll(batch.Select(ReadDiskAsync)));
        }

        return rows;

        async Task<DiskInfo> ReadDiskAsync(DiskRow d) =>
            new(target.Key, target.Node, d.DevPath, d.Type, d.Model, d.Serial, d.Size, d.Used, d.Health, d.Wearout)
            {
                SmartWarnings = await ReadSmartWarningsAsync(client, target.Node, d),
                PoolWarnings = layout?.ListFaults(d),
                IfLost = losses?.GetValueOrDefault(d.DevPath),
            };
    }

    private static async Task<T?> TryReadAsync<T>(Func<Task<T>> read)
        where T : class
    {
        try
        {
            return await read();
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }

    private static async Task<IReadOnlyList<string>?> ReadSmartWarningsAsync(
        ProxmoxClient client,
        string node,
        DiskRow disk
    )
    {
        if (DiskHealth.IsUnknown(disk.Health))
        {
            return null;
        }

        try
        {
            var smart = await client.GetSmartAsync(node, disk.DevPath, CancellationToken.None);
            return DiskHealth.IsUnknown(smart.Health) ? null : SmartWarnings.Find(smart);
        }
        catch (ProxmoxException)
        {
            // The disk is still listed, with its warnings marked as unknown.
            return null;
        }
    }
}

/// <summary>Converts the Unix timestamps that Proxmox reports.</summary>
internal static class UnixTime
{
    /// <summary>Returns null if the value is missing or out of range.</summary>
    public static DateTimeOffset? FromSeconds(long? seconds) =>
        seconds is > 0 and <= TimestampLimits.MaxUnixSeconds ? DateTimeOffset.FromUnixTimeSeconds(seconds.Value) : null;
}

/// <summary>A disk. <c>LifeLeftPercent</c> is the remaining write endurance that an SSD reports, or null.</summary>
public sealed record DiskInfo(
    string Cluster,
    string Node,
    string Device,
    string? Type,
    string? Model,
    string? Serial,
    [Unit(UnitKind.Bytes)] long? SizeBytes,
    string? UsedFor,
    string? SmartHealth,
    [Unit(UnitKind.Percent)] double? LifeLeftPercent
)
{
    /// <summary>Media errors such as "8 pending sectors". Null if the SMART attributes could not be read.</summary>
    public IReadOnlyList<string>? SmartWarnings { get; init; }

    /// <summary>Faults such as "FAULTED in ZFS pool tank". Null if the pools could not be read.</summary>
    public IReadOnlyList<string>? PoolWarnings { get; init; }

    /// <summary>What the loss of the disk would mean for its pools, storages and guests. Null if that could not be read.</summary>
    public string? IfLost { get; init; }
}

public sealed record ZfsPoolInfo(
    string Cluster,
    string Node,
    string Name,
    string? Health,
    [Unit(UnitKind.Bytes)] long? SizeBytes,
    [Unit(UnitKind.Bytes)] long? AllocatedBytes,
    [Unit(UnitKind.Bytes)] long? FreeBytes,
    [Unit(UnitKind.Percent)] double? FragmentationPercent,
    string? Scan,
    string? Errors,
    string? Status,
    string? Action,
    IReadOnlyList<string> FailedDevices
)
{
    /// <summary>How the disks for data are combined, such as "raidz1 of 3 disks".</summary>
    public string? Layout { get; init; }

    /// <summary>What is wrong with the pool. Null if it is healthy or its status could not be read.</summary>
    public string? Cause { get; init; }

    /// <summary>What an administrator can do about it.</summary>
    public IReadOnlyList<RepairStep> Steps { get; init; } = [];
}

/// <summary>An interface; <c>Ports</c> are a bridge's ports or a bond's members.</summary>
public sealed record NetworkInfo(
    string Cluster,
    string Node,
    string Name,
    string? Type,
    bool Active,
    bool Autostart,
    string? Method,
    string? Address,
    string? Gateway,
    string? Address6,
    string? Gateway6,
    string? Ports,
    string? BondMode,
    [Unit(UnitKind.Identifier)] int? VlanId,
    string? VlanOf,
    bool? VlanAware,
    [Unit(UnitKind.Count)] int? Mtu
);

public sealed record CertificateRow(
    string Cluster,
    string Node,
    string? File,
    string? Subject,
    string? Issuer,
    DateTimeOffset? ExpiresAt,
    [Unit(UnitKind.Days)] double? DaysLeft,
    bool Expired,
    IReadOnlyList<string> Names,
    string? Sha256Fingerprint
);
