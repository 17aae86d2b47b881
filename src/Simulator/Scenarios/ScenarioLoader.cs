using System.Globalization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Scenarios;

/// <summary>Builds a cluster's objects from a scenario.</summary>
internal sealed class ScenarioLoader(VirtualCluster cluster, Scenario scenario)
{
    private readonly DateTimeOffset now = cluster.Now;

    public void Load()
    {
        foreach (var (spec, index) in scenario.Nodes.Select((n, i) => (n, i)))
        {
            cluster.Add(Build(spec, index + 1));
        }

        foreach (var pool in scenario.Pools)
        {
            cluster.Add(new VirtualPool { Id = pool.Id, Comment = pool.Comment });
        }

        foreach (var spec in scenario.Storages)
        {
            cluster.Add(Build(spec));
        }

        foreach (var spec in scenario.Guests)
        {
            Add(spec);
        }

        AddJobs();
        new HistoryGenerator(cluster, scenario).Generate();
    }

    private ulong Key(string text) => Noise.Key(cluster.Seed, text);

    private VirtualNode Build(NodeSpec spec, int id)
    {
        var node = new VirtualNode
        {
            Name = spec.Name,
            NodeId = id,
            Ip = spec.Ip,
            Domain = scenario.Domain,
            CpuModel = spec.CpuModel,
            Sockets = spec.Sockets,
            Cores = spec.Cores,
            Cpus = spec.Threads,
            Mhz = spec.Mhz,
            Memory = (spec.MemoryGib * ByteSizes.GiB) - (430 * ByteSizes.MiB),
            RootSize = spec.RootGib * ByteSizes.GiB,
            RootUsed = (long)(spec.RootUsedGib * ByteSizes.GiB),
            ArcTarget = (long)(spec.ArcGib * ByteSizes.GiB),
            Kernel = scenario.Kernel,
            WaitingKernel = scenario.Version.StartsWith('9') ? spec.WaitingKernel : null,
            PveVersion = scenario.Version,
            RepoId = Noise.Hash(Key("repo")).ToString("x16", CultureInfo.InvariantCulture),
            Mac = spec.Mac ?? CreateMac(spec.Name, "d8:5e:d3"),
            WakeOnLan = spec.WakeOnLan,
            BootMode = spec.BootMode,
            Description = spec.Description,
            Load = new GuestLoad(cluster.Seed, "node/" + spec.Name, LoadProfile.Get("idle")),
            DnsSearch = scenario.Domain,
            BootedAt = now - TimeSpan.FromSeconds(Math.Round(spec.UptimeDays * 86400)),
        };
        node.NextPid = 2000 + (int)(Key("pid" + spec.Name) % 900_000);
        NodeInventory.Populate(node, spec, now, Key("facts" + spec.Name));
        return node;
    }

    private string CreateMac(string owner, string prefix)
    {
        var hash = Key("mac" + owner);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{prefix}:{hash & 255:x2}:{(hash >> 8) & 255:x2}:{(hash >> 16) & 255:x2}"
        );
    }

    private VirtualStorage Build(StorageSpec spec)
    {
        var storage = new VirtualStorage
        {
            Id = spec.Id,
            Type = spec.Type,
            Content = spec.Content,
            Shared = spec.Shared,
            Nodes = spec.Nodes,
            Settings = spec.Settings,
            Key = Key("storage" + spec.Id),
            GrowthPerDay = spec.GrowthGibPerDay * ByteSizes.GiB,
            Origin = now,
        };
        IEnumerable<string> nodeKeys = spec.Shared ? [""] : cluster.Nodes.Keys.Where(storage.IsConfiguredOn);
        foreach (var nodeKey in nodeKeys)
        {
            storage.Total[nodeKey] = (long)(spec.TotalGibOn.GetValueOrDefault(nodeKey, spec.TotalGib) * ByteSizes.GiB);
            storage.BaseUsed[nodeKey] = (long)(spec.UsedGib * ByteSizes.GiB);
            foreach (var file in spec.Files)
            {
                storage.Add(
                    new VirtualStorageVolume
                    {
                        VolId = file.VmId is null ? $"{spec.Id}:{file.Content}/{file.Name}" : $"{spec.Id}:{file.Name}",
                        Content = file.Content,
                        VmId = file.VmId,
                        Node = nodeKey.Length == 0 ? null : nodeKey,
                        Format = file switch
                        {
                            { VmId: not null } => "raw",
                            { Content: "iso" } => "iso",
                            { Content: "import" } => Path.GetExtension(file.Name).TrimStart('.'),
                            _ when file.Name.EndsWith(".tar.zst", StringComparison.Ordinal) => "tzst",
                            _ => "txz",
                        },
                        Size = (long)(file.SizeMib * ByteSizes.MiB),
                        Used = (long)(file.SizeMib * ByteSizes.MiB),
                        Created = now - TimeSpan.FromDays(20 + (Key(file.Name) % 200)),
                    }
                );
            }
        }

        return storage;
    }

    private void Add(ScenarioGuest spec)
    {
        var kind = spec.Type switch
        {
            "qemu" => GuestKind.Qemu,
            "lxc" => GuestKind.Lxc,
            _ => throw new ArgumentException($"guest {spec.Id}: type must be qemu or lxc, not '{spec.Type}'"),
        };
        var profile = spec.Persona is null ? LoadProfile.InferFromName(spec.Name) : LoadProfile.Get(spec.Persona);
        var guest = new VirtualGuest
        {
            VmId = spec.Id,
            Kind = kind,
            Node = cluster.GetNode(spec.Node).Name,
            Os = spec.Os,
            Ip = spec.Ip,
            Pool = spec.Pool,
            Lock = spec.Lock,
            Apps = spec.Apps,
            Load = new GuestLoad(
                cluster.Seed,
                string.Create(CultureInfo.InvariantCulture, $"{spec.Type}/{spec.Id}"),
                profile
            ),
            Created = now - TimeSpan.FromDays(spec.AgeDays),
        };
        Configure(guest, spec);
        guest.Refresh();
        cluster.Add(guest);
        foreach (var snapshot in spec.Snapshots)
        {
            guest.Snapshots.Add(
                new GuestSnapshot(
                    snapshot.Name,
                    snapshot.Parent ?? guest.SnapshotParent,
                    now - TimeSpan.FromDays(snapshot.DaysAgo),
                    snapshot.Description,
                    snapshot.Memory,
                    guest.Config.Copy()
                )
            );
            guest.SnapshotParent = snapshot.Name;
        }

        if (spec.Running && !spec.Template)
        {
            MarkRunning(guest, spec);
        }

        if (spec.Ha is not null)
        {
            cluster.Ha.Seed(guest, spec.Ha);
        }
    }

    private void MarkRunning(VirtualGuest guest, ScenarioGuest spec)
    {
        var node = cluster.GetNode(spec.Node);
        var start = now - TimeSpan.FromSeconds(Math.Round(spec.UptimeDays * 86400));
        if (start < node.BootedAt)
        {
            start = node.BootedAt + TimeSpan.FromSeconds(25 + (spec.Id % 40));
        }

        guest.MarkStarted(start, cluster.Tasks.NextPid(node));
        var downtime = TimeSpan.FromSeconds(70 + (spec.Id % 90));
        if (start - downtime > guest.Created)
        {
            guest.AddPastRun(new GuestRun(guest.Node, guest.Created, start - downtime));
        }
    }

    private void Configure(VirtualGuest guest, ScenarioGuest spec)
    {
        var config = guest.Config;
        var id = spec.Id.ToString(CultureInfo.InvariantCulture);
        if (guest.Kind == GuestKind.Qemu)
        {
            var windows = spec.Os == "windows";
            config["agent"] = spec.Agent ?? true ? "1" : null;
            config["boot"] = "order=scsi0;net0";
            config["cores"] = spec.Cores.ToString(CultureInfo.InvariantCulture);
            config["cpu"] = windows ? "host" : "x86-64-v2-AES";
            var machine = cluster.Release.Major < 8 ? "pc-q35-7.2" : "pc-q35-9.2+pve1";
            config["machine"] = windows ? machine : null;
            config["memory"] = spec.MemoryMib.ToString(CultureInfo.InvariantCulture);
            config["meta"] =
                "creation-qemu=10.1.2,ctime="
                + guest.Created.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
            config["name"] = spec.Name;
            config["net0"] = $"virtio={CreateMac(id, "BC:24:11").ToUpperInvariant()},bridge=vmbr0,firewall=1";
            config["numa"] = "0";
            config["ostype"] = windows ? "win11" : "l26";
            config["scsihw"] = "virtio-scsi-single";
            config["serial0"] = spec.Serial ? "socket" : null;
            config["sockets"] = "1";
            guest.SetUuids(Noise.Hash(Key("uuid" + id)));
        }
        else
        {
            config["arch"] = "amd64";
            config["cores"] = spec.Cores.ToString(CultureInfo.InvariantCulture);
            config["features"] = "nesting=1";
            config["hostname"] = spec.Name;
            config["memory"] = spec.MemoryMib.ToString(CultureInfo.InvariantCulture);
            config["net0"] =
                $"name=eth0,bridge=vmbr0,firewall=1,hwaddr={CreateMac(id, "BC:24:11").ToUpperInvariant()},ip=dhcp,type=veth";
            config["ostype"] = spec.Os;
            config["swap"] = "512";
            config["unprivileged"] = "1";
        }

        config["description"] = spec.Description;
        config["onboot"] = spec.Onboot && !spec.Template ? "1" : null;
        config["startup"] = spec.Startup;
        config["tags"] = spec.Tags;
        config["template"] = spec.Template ? "1" : null;
        guest.Refresh();
        AddDisk(guest, guest.Kind == GuestKind.Qemu ? "scsi0" : "rootfs", spec.Storage, spec.DiskGib, 0);
        if (spec.CloudInit && guest.Kind == GuestKind.Qemu)
        {
            config["ide2"] = cluster.Volumes.AddCloudInitDrive(guest, cluster.Storages[spec.Storage]);
            config["ipconfig0"] = "ip=dhcp";
        }

        if (spec.DataDiskGib > 0)
        {
            AddDisk(
                guest,
                guest.Kind == GuestKind.Qemu ? "scsi1" : "mp0",
                spec.DataStorage ?? spec.Storage,
                spec.DataDiskGib,
                1
            );
        }
    }

    private void AddDisk(VirtualGuest guest, string slot, string storage, int gib, int number) =>
        VolumeService.Allocate(
            guest,
            slot,
            cluster.GetStorage(storage),
            gib * ByteSizes.GiB,
            number,
            guest.Created,
            guest.Load.DiskFill,
            guest.Kind == GuestKind.Qemu && slot.StartsWith("scsi", StringComparison.Ordinal)
                ? "discard=on,iothread=1"
                : "",
            "qcow2"
        );

    private void AddJobs()
    {
        foreach (var spec in scenario.BackupJobs)
        {
            cluster.BackupJobs.Seed(
                new VirtualBackupJob
                {
                    Id = spec.Id,
                    Storage = spec.Storage,
                    Schedule = spec.Schedule,
                    All = spec.All,
                    Guests = [.. spec.Guests],
                    Exclude = [.. spec.Exclude],
                    Node = spec.Node,
                    Mode = spec.Mode,
                    Prune = spec.Prune,
                    Comment = spec.Comment,
                    Enabled = spec.Enabled,
                }
            );
        }

        foreach (var spec in scenario.Replication)
        {
            cluster.Replication.Seed(
                new VirtualReplicationJob
                {
                    Id = spec.Id,
                    Target = spec.Target,
                    Schedule = spec.Schedule,
                    Comment = spec.Comment,
                    LastSync = now - TimeSpan.FromMinutes(6),
                    LastTry = now - TimeSpan.FromMinutes(6),
                    Duration = 3.4,
                }
            );
        }
    }
}
