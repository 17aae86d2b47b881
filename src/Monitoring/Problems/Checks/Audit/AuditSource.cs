namespace Jarvis.Monitoring.Problems;

/// <summary>A Proxmox endpoint that the audit reads.</summary>
/// <param name="Template">The API path, with placeholders.</param>
/// <param name="Name">The data's name in reports.</param>
internal sealed record AuditSource(string Template, string Name)
{
    private static readonly (string, string) AccessAudit = ("/access", "Sys.Audit");
    private static readonly (string, string) GroupAudit = ("/access/groups", "Sys.Audit");

    public static AuditSource BackupJobs { get; } = new("/cluster/backup", "backup jobs");
    public static AuditSource UncoveredGuests { get; } = new("/cluster/backup-info/not-backed-up", "backup coverage");
    public static AuditSource Members { get; } = new("/cluster/config/nodes", "Corosync nodes");
    public static AuditSource QDevice { get; } = new("/cluster/config/qdevice", "QDevice");
    public static AuditSource Datacenter { get; } =
        new("/cluster/options", "datacenter options") { FilteredWithout = ("/", "Sys.Audit") };
    public static AuditSource Firewall { get; } = new("/cluster/firewall/options", "firewall options");
    public static AuditSource HaResources { get; } = new("/cluster/ha/resources", "HA resources");
    public static AuditSource Replication { get; } =
        new("/cluster/replication", "replication jobs") { FilteredWithout = ("/vms", "VM.Audit") };
    public static AuditSource Storages { get; } =
        new("/storage", "storage configuration") { FilteredWithout = ("/storage", "Datastore.Audit") };
    public static AuditSource Users { get; } =
        new("/access/users", "users") { FilteredWithout = GroupAudit, Query = [new("full", "1")] };
    public static AuditSource SecondFactors { get; } =
        new("/access/tfa", "second factors") { FilteredWithout = GroupAudit };
    public static AuditSource Acl { get; } = new("/access/acl", "permissions") { FilteredWithout = AccessAudit };

    public static AuditSource Status { get; } = new("/nodes/{node}/status", "node status");
    public static AuditSource Repositories { get; } = new("/nodes/{node}/apt/repositories", "package repositories");
    public static AuditSource Packages { get; } = new("/nodes/{node}/apt/versions", "package versions");
    public static AuditSource Subscription { get; } = new("/nodes/{node}/subscription", "subscription");
    public static AuditSource Services { get; } = new("/nodes/{node}/services", "services");
    public static AuditSource Dns { get; } = new("/nodes/{node}/dns", "DNS settings");
    public static AuditSource Time { get; } = new("/nodes/{node}/time", "time zone");
    public static AuditSource Network { get; } =
        new("/nodes/{node}/network", "network") { FilteredWithout = ("/sdn/zones/localnetwork", "SDN.Audit") };

    /// <summary>Unlike <see cref="Network"/>, this includes the SDN vnets.</summary>
    public static AuditSource Bridges { get; } =
        new("/nodes/{node}/network", "bridges")
        {
            FilteredWithout = ("/sdn/zones", "SDN.Audit"),
            Query = [new("type", "any_bridge")],
            KeySuffix = "#bridges",
        };
    public static AuditSource Certificates { get; } = new("/nodes/{node}/certificates/info", "certificates");
    public static AuditSource ThinPools { get; } = new("/nodes/{node}/disks/lvmthin", "thin pools");
    public static AuditSource ZfsPools { get; } = new("/nodes/{node}/disks/zfs", "ZFS pools");
    public static AuditSource ZfsPool { get; } = new("/nodes/{node}/disks/zfs/{name}", "ZFS pool status");
    public static AuditSource CephPools { get; } = new("/nodes/{node}/ceph/pool", "Ceph pools");

    /// <summary>Returns the current and the pending configuration in one call.</summary>
    public static AuditSource VmConfig { get; } = new("/nodes/{node}/qemu/{vmid}/pending", "VM configuration");

    /// <summary>Unlike <c>pending</c>, this includes the raw LXC keys.</summary>
    public static AuditSource ContainerConfig { get; } =
        new("/nodes/{node}/lxc/{vmid}/config", "container configuration");

    public static IReadOnlyList<AuditSource> PerCluster { get; } =
    [
        BackupJobs,
        UncoveredGuests,
        Members,
        QDevice,
        Datacenter,
        Firewall,
        HaResources,
        Replication,
        Storages,
        Users,
        SecondFactors,
        Acl,
    ];

    public static IReadOnlyList<AuditSource> PerNode { get; } =
    [
        Status,
        Repositories,
        Packages,
        Subscription,
        Services,
        Dns,
        Time,
        Network,
        Bridges,
        Certificates,
        ThinPools,
        ZfsPools,
    ];

    /// <summary>Without this privilege, Proxmox leaves entries out of the list and reports no error.</summary>
    public (string Path, string Privilege)? FilteredWithout { get; private init; }

    public IReadOnlyList<KeyValuePair<string, string>> Query { get; private init; } = [];

    /// <summary>Tells the response from that of another source with the same path.</summary>
    private string KeySuffix { get; init; } = "";

    /// <summary>The key of the response in <see cref="AuditFacts.Responses"/>.</summary>
    public string GetKey(string node = "", string name = "") =>
        Template.Replace("{node}", node, StringComparison.Ordinal).Replace("{name}", name, StringComparison.Ordinal)
        + KeySuffix;

    /// <summary>Whether Ceph runs on the cluster itself. Only an external Ceph storage names its monitors.</summary>
    public static bool HasOwnCeph(ApiValue storages) =>
        storages.Items.Any(storage => storage["type"].Text is "rbd" or "cephfs" && !storage["monhost"].Exists);
}
