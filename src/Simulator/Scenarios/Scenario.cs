using System.Text.Json.Serialization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Scenarios;

/// <summary>The initial state of a simulated cluster.</summary>
internal sealed record Scenario
{
    public required string Name { get; init; }
    public string Cluster { get; set; } = "lab";
    public string Domain { get; set; } = "lan";
    public string Version { get; set; } = "9.1.6";
    public string Kernel { get; set; } = "6.17.4-2-pve";
    public int HistoryDays { get; set; } = 30;
    public required IReadOnlyList<NodeSpec> Nodes { get; init; }
    public IReadOnlyList<StorageSpec> Storages { get; set; } = [];
    public IReadOnlyList<ScenarioGuest> Guests { get; set; } = [];
    public IReadOnlyList<PoolSpec> Pools { get; set; } = [];
    public IReadOnlyList<BackupJobSpec> BackupJobs { get; set; } = [];
    public IReadOnlyList<ReplicationSpec> Replication { get; set; } = [];

    /// <summary>Names of SDN virtual networks, which exist on every node.</summary>
    public IReadOnlyList<string> Vnets { get; set; } = [];

    public IReadOnlyList<MappingSpec> Mappings { get; set; } = [];

    /// <inheritdoc cref="SimulatorOptions.IsQuick"/>
    [JsonIgnore]
    public bool IsQuick { get; set; }

    public Scenario WithVersion(string? version) => version is null ? this : PveRelease.Apply(this, version);
}

/// <summary>A resource mapping with one device on each of its nodes.</summary>
internal sealed record MappingSpec
{
    public required string Id { get; init; }

    /// <summary>usb or pci.</summary>
    public required string Type { get; init; }

    /// <summary>The vendor and device ID, such as 1a86:7523.</summary>
    public required string Device { get; init; }
    public required IReadOnlyList<string> Nodes { get; init; }
    public string? Description { get; set; }

    public ConfigSection ToSection()
    {
        var path = Type == "pci" ? ",path=0000:01:00.0" : "";
        var entries = Nodes.Select(node => $"id={Device},node={node}{path}");
        var section = new ConfigSection { ["id"] = Id, ["type"] = Type };
        section.Set("map", string.Join(ConfigSection.ValueSeparator, entries));
        section.Set("description", Description);
        return section;
    }
}

internal sealed record NodeSpec
{
    public required string Name { get; init; }
    public required string Ip { get; init; }
    public string CpuModel { get; set; } = "Intel(R) Core(TM) i5-12500T";
    public int Sockets { get; set; } = 1;
    public int Cores { get; set; } = 4;
    public int Threads { get; set; } = 8;
    public double Mhz { get; set; } = 2400;
    public int MemoryGib { get; set; } = 32;
    public int RootGib { get; set; } = 94;
    public double RootUsedGib { get; set; } = 14;
    public double ArcGib { get; set; }
    public double UptimeDays { get; set; } = 20;
    public string? WaitingKernel { get; set; }
    public string? Mac { get; set; }
    public bool WakeOnLan { get; set; } = true;
    public string BootMode { get; set; } = "efi";
    public string? Description { get; set; }
    public int Updates { get; set; } = 5;
    public IReadOnlyList<DiskSpec> Disks { get; set; } = [];
    public IReadOnlyList<ZpoolSpec> Zpools { get; set; } = [];
}

internal sealed record DiskSpec(
    string Device,
    string Model,
    string Type,
    double SizeGb,
    string? Used = null,
    int? Wearout = null,
    int PendingSectors = 0,
    int PowerOnHours = 9000,
    int Temperature = 36
);

internal sealed record ZpoolSpec(
    string Name,
    double SizeGib,
    double AllocatedGib,
    string Layout,
    IReadOnlyList<string> Devices
);

internal sealed record StorageSpec
{
    public required string Id { get; init; }
    public required string Type { get; init; }
    public required string Content { get; init; }
    public bool Shared { get; set; }
    public IReadOnlyList<string> Nodes { get; set; } = [];
    public double TotalGib { get; set; } = 100;
    public double UsedGib { get; set; }
    public double GrowthGibPerDay { get; set; }
    public IReadOnlyDictionary<string, double> TotalGibOn { get; set; } = new Dictionary<string, double>();
    public IReadOnlyDictionary<string, string> Settings { get; set; } = new Dictionary<string, string>();
    public IReadOnlyList<FileSpec> Files { get; set; } = [];
}

/// <summary>A file on a storage. With a VMID it is a disk of that guest, whether or not the guest exists.</summary>
internal sealed record FileSpec(string Name, string Content, double SizeMib, int? VmId = null);

internal sealed record ScenarioGuest
{
    public required int Id { get; init; }

    /// <summary>qemu or lxc.</summary>
    public required string Type { get; init; }
    public required string Name { get; init; }
    public required string Node { get; init; }
    public int Cores { get; set; } = 2;
    public int MemoryMib { get; set; } = 2048;
    public int DiskGib { get; set; } = 16;
    public string Storage { get; set; } = "local-lvm";
    public int DataDiskGib { get; set; }
    public string? DataStorage { get; set; }
    public string? Persona { get; set; }
    public string Os { get; set; } = "debian";
    public string? Tags { get; set; }
    public string? Pool { get; set; }
    public string? Ip { get; set; }
    public string? Description { get; set; }
    public bool Running { get; set; } = true;
    public double UptimeDays { get; set; } = 12;
    public double AgeDays { get; set; } = 200;
    public bool Onboot { get; set; } = true;
    public string? Startup { get; set; }
    public bool? Agent { get; set; }
    public bool Template { get; set; }

    /// <summary>A serial port, which a VM needs for a text console.</summary>
    public bool Serial { get; set; }

    /// <summary>A cloud-init drive on the storage of the VM's first disk.</summary>
    public bool CloudInit { get; set; }
    public string? Lock { get; set; }

    /// <summary>Requested HA state; null where HA doesn't manage it.</summary>
    public string? Ha { get; set; }
    public IReadOnlyList<SnapshotSpec> Snapshots { get; set; } = [];
    public IReadOnlyList<AppSpec> Apps { get; set; } = [];
}

/// <summary>A container if it has an image. Otherwise a systemd service, or an OpenRC service on Alpine.</summary>
internal sealed record AppSpec
{
    public required string Name { get; init; }

    /// <summary>With a tag.</summary>
    public string? Image { get; set; }

    /// <summary>The tag has moved since the image was pulled.</summary>
    public bool ImageUpdate { get; set; }

    /// <summary>docker or podman.</summary>
    public string Engine { get; set; } = "docker";

    /// <summary>The image's version label, or the version that the community script installed.</summary>
    public string? Version { get; set; }

    /// <summary>The Compose project.</summary>
    public string? Project { get; set; }

    /// <summary>The folder that holds the folder of the Compose project.</summary>
    public string ProjectRoot { get; set; } = "/opt";

    /// <summary>The Compose service, if it differs from the name.</summary>
    public string? Service { get; set; }

    /// <summary>The community script that installed the service.</summary>
    public string? Script { get; set; }

    /// <summary>TCP ports as <c>[ADDRESS:]PORT[:INNER]</c>.</summary>
    public IReadOnlyList<string> Ports { get; set; } = [];
    public bool HealthCheck { get; set; }

    /// <summary>The lines of its configuration files, by path.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Files { get; set; } =
        new Dictionary<string, IReadOnlyList<string>>();

    /// <summary>The container whose network it uses.</summary>
    public string? Network { get; set; }

    /// <summary>A container that runs once and exits.</summary>
    public bool Job { get; set; }

    [JsonIgnore]
    public bool IsContainer => Image is not null;

    [JsonIgnore]
    public string Unit => $"{Name}.service";
}

internal sealed record SnapshotSpec(
    string Name,
    double DaysAgo,
    string? Parent = null,
    string Description = "",
    bool Memory = false
);

internal sealed record PoolSpec(string Id, string Comment = "");

internal sealed record BackupJobSpec
{
    public required string Id { get; init; }
    public required string Storage { get; init; }
    public string Schedule { get; set; } = "02:30";
    public bool All { get; set; }
    public IReadOnlyList<int> Guests { get; set; } = [];
    public IReadOnlyList<int> Exclude { get; set; } = [];
    public string? Node { get; set; }
    public string Mode { get; set; } = "snapshot";
    public string Prune { get; set; } = "keep-last=3";
    public string? Comment { get; set; }
    public bool Enabled { get; set; } = true;

    /// <summary>The number of consecutive nights on which a guest's backup has failed, by VMID.</summary>
    public IReadOnlyDictionary<string, int> FailingNights { get; set; } = new Dictionary<string, int>();
}

internal sealed record ReplicationSpec(string Id, string Target, string Schedule = "*/15", string? Comment = null);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow
)]
[JsonSerializable(typeof(Scenario))]
internal sealed partial class ScenarioJsonContext : JsonSerializerContext;
