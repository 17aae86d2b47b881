using System.Globalization;
using Jarvis.Simulator.Faults;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Engine;

internal enum GuestKind
{
    Qemu,
    Lxc,
}

/// <summary>A period during which a guest ran on one node.</summary>
internal sealed record GuestRun(string Node, DateTimeOffset Start, DateTimeOffset? End);

internal sealed record GuestSnapshot(
    string Name,
    string? Parent,
    DateTimeOffset CreatedAt,
    string Description,
    bool WithMemory,
    VirtualGuestConfig Config
)
{
    /// <summary>prepare or delete while the task runs.</summary>
    public string? State { get; set; }

    public PackageState Packages { get; init; }
    public AppVersions AppVersions { get; init; } = AppVersions.Initial;
    public FileChanges FileChanges { get; init; } = FileChanges.None;

    /// <summary>Whether it holds a container's ext4 file system in the mounted state.</summary>
    public bool WasMounted { get; init; }
}

/// <summary>A virtual machine or container.</summary>
internal sealed class VirtualGuest
{
    /// <summary>As measured on a volume of 1 GiB, whose file system has 1,020,702,720 bytes.</summary>
    private const long Ext4BytesPerMiB = 996_780;

    private readonly List<GuestRun> runs = [];
    private VirtualGuestConfig config = new();
    private double pausedNet;
    private double pausedDisk;

    public required int VmId { get; init; }
    public required GuestKind Kind { get; init; }
    public required string Node { get; set; }
    public required GuestLoad Load { get; init; }
    public required DateTimeOffset Created { get; init; }
    public string Os { get; set; } = "debian";
    public string? Ip { get; set; }
    public string? Pool { get; set; }
    public string? Lock { get; set; }

    /// <summary>running or stopped.</summary>
    public string Status => Running ? "running" : "stopped";

    /// <summary>running, stopped, paused, io-error, guest-panicked …</summary>
    public string QmpStatus =>
        this switch
        {
            { Running: false } => "stopped",
            { HaltReason: { } reason } => reason,
            { PausedAt: not null } => "paused",
            _ => "running",
        };

    /// <summary>
    /// Why the virtual CPUs are halted although the QEMU process is running: io-error, guest-panicked or
    /// internal-error.
    /// </summary>
    public string? HaltReason { get; set; }
    public bool Running => StartedAt is not null;
    public DateTimeOffset? StartedAt { get; private set; }

    /// <summary>When a write error last made the root file system read-only. That ends with the next start.</summary>
    public DateTimeOffset? ReadOnlyAt { get; set; }
    public bool IsReadOnly => ReadOnlyAt >= StartedAt;
    public DateTimeOffset? PausedAt { get; private set; }
    public int Pid { get; private set; }

    /// <summary>Since when the guest OS has been unresponsive, to both the guest agent and ACPI.</summary>
    public DateTimeOffset? HungSince { get; set; }

    /// <summary>Whether the operating system fails to boot: a VM hangs, and a container stops.</summary>
    public bool Unbootable { get; set; }

    /// <summary>Whether the next mount waits for ext4's multi-mount protection, after a rollback of a container.</summary>
    public bool NextMountWaits { get; set; }

    /// <summary>When the container's start stops waiting for its mount. Status requests block until then.</summary>
    public DateTimeOffset? MountWaitsUntil { get; set; }

    /// <summary>Whether a command beyond ASCII has blocked the guest agent, which lasts until the VM stops.</summary>
    public bool AgentBlocked { get; set; }

    public LoadOverride? LoadOverride { get; set; }

    /// <summary>Since when memory use has been growing. It grows until the host kills the guest.</summary>
    public DateTimeOffset? LeakSince { get; set; }
    public TimeSpan LeakTime { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>The task that holds the lock on the guest's configuration file.</summary>
    public VirtualTask? LockHolder { get; set; }

    public VirtualGuestConfig Config => config;
    public List<GuestSnapshot> Snapshots { get; } = [];

    /// <summary>The snapshot the present state descends from.</summary>
    public string? SnapshotParent { get; set; }
    public IReadOnlyList<GuestRun> Runs => runs;
    public Dictionary<int, AgentCommand> AgentCommands { get; } = [];

    /// <summary>The first size of each disk that has grown, by slot. The amount of data depends on it.</summary>
    public Dictionary<string, long> SizesBeforeResize { get; } = new(StringComparer.Ordinal);

    /// <summary>The size of each VM disk's file system, by slot, while it is smaller than its disk.</summary>
    public Dictionary<string, long> PartitionSizes { get; } = new(StringComparer.Ordinal);
    public PackageState Packages { get; set; }
    public AppVersions AppVersions { get; set; } = AppVersions.Initial;
    public FileChanges FileChanges { get; set; } = FileChanges.None;

    /// <summary>The exit code and output of each detached command.</summary>
    public Dictionary<string, (int Exit, string Out)> DetachedCommands => field ??= new(StringComparer.Ordinal);
    public IReadOnlyList<AppSpec> Apps { get; set; } = [];

    /// <summary>When a command last restarted each app.</summary>
    public Dictionary<string, DateTimeOffset> AppRestarts => field ??= new(StringComparer.Ordinal);

    /// <summary>When an upgrade replaced a library. The guest's service uses the old one until it restarts.</summary>
    public DateTimeOffset? LibraryReplacedAt { get; set; }

    /// <summary>The sub-state of each unit that systemd-run has started.</summary>
    public Dictionary<string, string> TransientUnits { get; } = new(StringComparer.Ordinal);

    public string Name { get; private set; } = "";
    public int Cpus { get; private set; } = 1;
    public long MaxMemory { get; private set; }
    public long MaxSwap { get; private set; }
    public long MaxDisk { get; private set; }

    /// <summary>The usable size of the boot disk. A container's ext4 image is smaller than its volume.</summary>
    public long FileSystemSize { get; private set; }

    /// <summary>The maxdisk that Proxmox reports: for a running container, the size of its file system.</summary>
    public long ReportedDiskSize => Running ? FileSystemSize : MaxDisk;
    public string? Tags { get; private set; }
    public bool Template { get; private set; }
    public bool Onboot { get; private set; }
    public bool AgentConfigured { get; private set; }

    /// <summary>Without a balloon device a VM cannot report its memory use, and Proxmox reports the host's figure.</summary>
    public bool NoBalloon { get; private set; }

    public string TypeName => Kind == GuestKind.Qemu ? "qemu" : "lxc";
    public string TypeLabel => Kind == GuestKind.Qemu ? "VM" : "CT";
    public string Sid => (Kind == GuestKind.Qemu ? "vm:" : "ct:") + VmId;
    public string WorkerPrefix => Kind == GuestKind.Qemu ? "qm" : "vz";
    public bool AgentAlive =>
        Running && AgentConfigured && !AgentBlocked && HungSince is null && PausedAt is null && HaltReason is null;

    public void ReplaceConfig(VirtualGuestConfig newConfig)
    {
        config = newConfig;
        Refresh();
    }

    /// <summary>Derives the cached properties after the configuration changed.</summary>
    public void Refresh()
    {
        Name = config[Kind == GuestKind.Qemu ? "name" : "hostname"] ?? (Kind == GuestKind.Qemu ? "VM " : "CT") + VmId;
        Cpus = Math.Max(1, config.GetInt("cores", 1) * (Kind == GuestKind.Qemu ? config.GetInt("sockets", 1) : 1));
        MaxMemory = config.GetInt("memory", 512) * ByteSizes.MiB;
        MaxSwap = Kind == GuestKind.Lxc ? config.GetInt("swap", 512) * ByteSizes.MiB : 0;
        Tags = config["tags"];
        Template = config.GetFlag("template");
        Onboot = config.GetFlag("onboot");
        NoBalloon = Kind == GuestKind.Qemu && config["balloon"] == "0";
        var agent = config["agent"];
        AgentConfigured =
            agent is not null && (agent.StartsWith('1') || agent.Contains("enabled=1", StringComparison.Ordinal));
        MaxDisk = BootDisk()?.Size ?? 0;
        var isImage = Kind == GuestKind.Lxc && config["rootfs"]?.Contains("subvol-", StringComparison.Ordinal) is false;
        FileSystemSize = isImage ? MaxDisk / ByteSizes.MiB * Ext4BytesPerMiB : MaxDisk;
        var fixedIp = (config["ipconfig0"] ?? config["net0"])
            ?.Split(',')
            .FirstOrDefault(p =>
                p.StartsWith("ip=", StringComparison.Ordinal) && p.Contains('/', StringComparison.Ordinal)
            );
        Ip = fixedIp is null ? Ip : fixedIp[3..fixedIp.IndexOf('/', StringComparison.Ordinal)];
    }

    public VirtualGuestDisk? BootDisk() =>
        config
            .Disks()
            .Where(d =>
                !d.IsCdrom
                && d.Slot is not "efidisk0" and not "tpmstate0"
                && !d.Slot.StartsWith("unused", StringComparison.Ordinal)
            )
            .OrderByDescending(d => d.IsRoot)
            .FirstOrDefault();

    public void MarkStarted(DateTimeOffset at, int pid)
    {
        StartedAt = at;
        Pid = pid;
        PausedAt = null;
        HaltReason = null;
        HungSince = null;
        pausedNet = pausedDisk = 0;
        runs.Add(new GuestRun(Node, at, null));
        if (runs.Count > 64)
        {
            runs.RemoveAt(0);
        }
    }

    public void MarkStopped(DateTimeOffset at)
    {
        AgentBlocked = false;
        if (StartedAt is null)
        {
            return;
        }

        runs[^1] = runs[^1] with { End = at };
        StartedAt = null;
        PausedAt = null;
        HaltReason = null;
        HungSince = null;
        LeakSince = null;
        Pid = 0;
        AgentCommands.Clear();
    }

    /// <summary>Adds a historical run before the current one.</summary>
    public void AddPastRun(GuestRun run) => runs.Insert(StartedAt is null ? runs.Count : runs.Count - 1, run);

    public void Pause(DateTimeOffset at) => PausedAt ??= at;

    public void Resume(DateTimeOffset at)
    {
        if (PausedAt is { } since)
        {
            pausedNet += Load.NetIntegral(ToUnixSeconds(at)) - Load.NetIntegral(ToUnixSeconds(since));
            pausedDisk += Load.DiskIntegral(ToUnixSeconds(at)) - Load.DiskIntegral(ToUnixSeconds(since));
            PausedAt = null;
            HaltReason = null;
        }
    }

    public VirtualGuestSample Sample(DateTimeOffset at)
    {
        if (StartedAt is not { } started || at < started)
        {
            return new VirtualGuestSample(0, 0, 0, Kind == GuestKind.Lxc ? DiskUsed(at) : 0, 0, 0, 0, 0, 0);
        }

        var counterTime = ToUnixSeconds(PausedAt ?? at);
        var net = Load.NetIntegral(counterTime) - Load.NetIntegral(ToUnixSeconds(started)) - pausedNet;
        var disk = Load.DiskIntegral(counterTime) - Load.DiskIntegral(ToUnixSeconds(started)) - pausedDisk;
        var memory = MemoryAt(at, started);
        return new VirtualGuestSample(
            CpuAt(at, started),
            memory,
            MemoryHost(memory),
            Kind == GuestKind.Lxc ? DiskUsed(at) : 0,
            (long)(net * Load.NetInRate),
            (long)(net * Load.NetOutRate),
            (long)(disk * Load.DiskReadRate),
            (long)(disk * Load.DiskWriteRate),
            (long)(at - started).TotalSeconds
        );
    }

    public double CpuAt(DateTimeOffset at, DateTimeOffset started)
    {
        if (PausedAt <= at)
        {
            return 0;
        }

        if (HungSince <= at)
        {
            return 1.0 / Cpus;
        }

        var uptime = (at - started).TotalSeconds;
        var bootLoad = uptime < 180 ? .55 * Math.Exp(-uptime / 25) : 0;
        return Math.Min(1, Load.Cpu(ToUnixSeconds(at)) + bootLoad);
    }

    public long MemoryAt(DateTimeOffset at, DateTimeOffset started)
    {
        if (at >= LoadOverride?.Since && LoadOverride.PercentOf(LoadOverride.Memory, MaxMemory) is { } overridden)
        {
            return overridden;
        }

        if (NoBalloon)
        {
            return (long)(MaxMemory * 1.012);
        }

        var uptime = (at - started).TotalSeconds;
        var warmUpFactor = uptime < 900 ? 1 - (.55 * Math.Exp(-uptime / 90)) : 1;
        var fraction = Load.MemoryFraction(ToUnixSeconds(at)) * warmUpFactor;
        if (LeakSince is { } since && at > since)
        {
            fraction += (.99 - fraction) * Math.Min(1, (at - since) / LeakTime);
        }

        return (long)(MaxMemory * fraction);
    }

    public long MemoryHost(long memory) =>
        Kind switch
        {
            GuestKind.Qemu when NoBalloon => memory,
            GuestKind.Qemu => (long)(memory * 1.03) + (90 * ByteSizes.MiB),
            _ => 0,
        };

    public long DiskUsed(DateTimeOffset at) =>
        SizesBeforeResize.Count > 0 && BootDisk() is { } disk && SizesBeforeResize.TryGetValue(disk.Slot, out var size)
            ? (long)(DiskUsedWithoutResize(at) * (double)size / disk.Size)
            : DiskUsedWithoutResize(at);

    public long DiskUsedWithoutResize(DateTimeOffset at)
    {
        if (at >= LoadOverride?.Since && LoadOverride.PercentOf(LoadOverride.Root, FileSystemSize) is { } overridden)
        {
            return overridden;
        }

        var growthFactor =
            1
            + (.0006 * (at - Created).TotalDays)
            + (.01 * Noise.Smooth(Noise.Key(VmId, "disk"), ToUnixSeconds(at), 40_000));
        return (long)(FileSystemSize * Math.Clamp(Load.DiskFill * growthFactor, .02, .98));
    }

    public GuestRun? RunAt(DateTimeOffset at)
    {
        for (var i = runs.Count - 1; i >= 0; i--)
        {
            if (runs[i].Start <= at)
            {
                return runs[i].End is null || runs[i].End > at ? runs[i] : null;
            }
        }

        return null;
    }

    public static double ToUnixSeconds(DateTimeOffset at) => at.ToUnixTimeMilliseconds() / 1000.0;

    public static string FormatVmId(int vmid) => vmid.ToString(CultureInfo.InvariantCulture);

    public GuestSnapshot GetSnapshot(string name) =>
        Snapshots.Find(s => s.Name == name) ?? throw PveException.Failed($"snapshot '{name}' does not exist");

    /// <summary>Throws Proxmox's error if the guest has a configuration lock, unless the caller skips the check.</summary>
    public void CheckLock(bool skip)
    {
        if (Lock is { } lockName && !skip)
        {
            throw PveException.Failed($"{TypeLabel} is locked ({lockName})");
        }
    }

    /// <summary>Derives the SMBIOS UUID and the VM generation ID from a hash.</summary>
    public void SetUuids(ulong hash)
    {
        var hex = hash.ToString("x16", CultureInfo.InvariantCulture);
        Config["smbios1"] = $"uuid={hex[..8]}-{hex[8..12]}-4{hex[13..16]}-8{hex[1..4]}-{hex[..12]}";
        Config["vmgenid"] = $"{hex[8..16]}-{hex[..4]}-4{hex[5..8]}-9{hex[9..12]}-{hex[4..16]}";
    }
}

/// <summary>A command run through the guest agent.</summary>
internal sealed record AgentCommand(int Pid, DateTimeOffset FinishesAt, int ExitCode, string Out, string Err);
