using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine;

internal enum NodePower
{
    On,
    ShuttingDown,
    Off,
    Booting,
    Hung,
}

/// <summary>
/// A node's metrics at one point in time. CPU and I/O wait are fractions, sizes are bytes, and network counters are
/// bytes since boot.
/// </summary>
internal readonly record struct NodeSample(
    double Cpu,
    double Wait,
    double Load1,
    double Load5,
    double Load15,
    long MemoryUsed,
    long MemoryTotal,
    long Arc,
    long SwapUsed,
    long SwapTotal,
    long RootUsed,
    long RootTotal,
    long NetIn,
    long NetOut,
    long Uptime
);

internal sealed record VirtualInterface(string Name, string Type)
{
    public bool Active { get; init; } = true;
    public bool Autostart { get; init; } = true;
    public string Method { get; init; } = "manual";
    public string? Cidr { get; init; }
    public string? Gateway { get; init; }
    public string? BridgePorts { get; init; }
    public string? Comments { get; init; }
    public int Priority { get; init; } = 3;
    public string? Mac { get; init; }
}

internal sealed record PackageUpdate(
    string Package,
    string Title,
    string OldVersion,
    string Version,
    string Origin,
    string Section,
    string Priority,
    string Description
);

/// <summary>A Proxmox VE node.</summary>
internal sealed class VirtualNode
{
    public required string Name { get; init; }
    public required int NodeId { get; init; }
    public required string Ip { get; init; }
    public required string Domain { get; init; }
    public required string CpuModel { get; init; }

    /// <summary>By default, those of x86-64-v3 with hardware virtualization.</summary>
    public IReadOnlyList<string> CpuFlags { get; set; } =
        "fpu vme de pse tsc msr pae mce cx8 apic sep mtrr pni vmx ssse3 fma sse4_1 sse4_2 movbe popcnt aes xsave avx f16c abm bmi1 avx2 bmi2".Split(
            ' '
        );

    public required int Sockets { get; init; }

    /// <summary>Physical cores over all sockets.</summary>
    public required int Cores { get; init; }

    /// <summary>Threads.</summary>
    public required int Cpus { get; init; }
    public required double Mhz { get; init; }
    public required long Memory { get; init; }
    public required long RootSize { get; init; }
    public required long RootUsed { get; init; }
    public required long ArcTarget { get; init; }
    public required string Kernel { get; set; }

    /// <summary>A newer kernel that is installed, and runs after the next boot.</summary>
    public string? WaitingKernel { get; set; }
    public required string PveVersion { get; set; }

    /// <summary>The installed version of pve-qemu-kvm.</summary>
    public string QemuVersion =>
        Updates.Find(update => update.Package == "pve-qemu-kvm")?.OldVersion ?? PveRelease.GetQemuVersion(PveVersion);

    public required string RepoId { get; init; }
    public required string Mac { get; init; }
    public required GuestLoad Load { get; init; }
    public long SwapTotal { get; init; } = 8 * ByteSizes.GiB;
    public string TimeZone { get; set; } = "Europe/Berlin";
    public string DnsSearch { get; init; } = "lan";

    /// <summary>The first address of the node's subnet, which is also its gateway and its DNS server.</summary>
    public string Router => $"{Ip[..Ip.LastIndexOf('.')]}.1";
    public string BootMode { get; init; } = "efi";

    /// <summary>
    /// Whether the node has a Wake-on-LAN address configured and starts on a packet to <see cref="Mac"/>.
    /// </summary>
    public bool WakeOnLan { get; init; } = true;
    public string? Description { get; set; }
    public string SubscriptionStatus { get; set; } = "notfound";

    public LoadOverride? LoadOverride { get; set; }
    public NodePower Power { get; set; } = NodePower.On;
    public DateTimeOffset BootedAt { get; set; }

    /// <summary>When the node stopped responding.</summary>
    public DateTimeOffset? LostAt { get; set; }

    /// <summary>Whether corosync lists the node as a member. Lags the actual state by about two seconds.</summary>
    public bool IsMember { get; internal set; } = true;

    /// <summary>When the node left the cluster membership.</summary>
    public DateTimeOffset? LeftClusterAt { get; internal set; }
    public bool IsResponding => Power is NodePower.On or NodePower.ShuttingDown;

    /// <summary>HA maintenance mode, entered by a planned reboot or shutdown.</summary>
    public bool Maintenance { get; set; }

    /// <summary>Whether an administrator has put the node into HA maintenance mode, which outlasts a reboot.</summary>
    public bool MaintenanceRequested { get; set; }

    public bool IsInMaintenance => Maintenance || MaintenanceRequested;

    /// <summary>Since when the node has had no quorum. The watchdog counts from this time.</summary>
    public DateTimeOffset? IsolatedSince { get; set; }

    /// <summary>Whether its HA services have armed the watchdog.</summary>
    public bool WatchdogArmed { get; set; }

    /// <summary>The error of the node's clock.</summary>
    public TimeSpan ClockOffset { get; set; }
    public bool BackupRunning { get; set; }

    /// <summary>By default, the one repository that fits the subscription.</summary>
    public List<VirtualRepository> Repositories
    {
        get => field ??= [new(SubscriptionStatus == "active" ? "enterprise" : "no-subscription", true)];
        set;
    }

    public List<VirtualDisk> Disks { get; } = [];
    public List<VirtualZpool> Zpools { get; } = [];
    public List<VirtualService> Services { get; } = [];
    public List<VirtualInterface> Interfaces { get; } = [];
    public List<PackageUpdate> Updates { get; } = [];

    /// <summary>Additional updates that the next package list refresh finds.</summary>
    public List<PackageUpdate> UndiscoveredUpdates { get; } = [];
    public List<VirtualCertificate> Certificates { get; } = [];
    public NodeJournal Journal { get; } = new();
    public ApiWorkers Workers { get; } = new();

    /// <summary>Past outages, which appear as gaps in the graphs.</summary>
    public List<(DateTimeOffset From, DateTimeOffset To)> Outages { get; } = [];
    internal int NextPid { get; set; } = 1800;

    public TimeSpan GetUtcOffset(DateTimeOffset at) =>
        TimeZoneInfo.TryFindSystemTimeZoneById(TimeZone, out var zone) ? zone.GetUtcOffset(at) : TimeSpan.Zero;

    public bool WasOffline(DateTimeOffset at) => at > LostAt || Outages.Exists(o => at >= o.From && at < o.To);
}
