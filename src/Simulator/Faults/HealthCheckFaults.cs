using System.Globalization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Faults;

/// <summary>
/// Faults that only affect the responses about ZFS pools, disks, certificates, backups and replication.
/// </summary>
internal sealed class HealthCheckFaults(VirtualCluster cluster)
{
    public const string SmartDisabled = "SMART Disabled";
    public const int WornLifeLeft = 3;
    private const string CustomCertificateFile = "pveproxy-ssl.pem";

    public static void AddPoolErrors(VirtualNode node, Fault fault)
    {
        var pool = fault.Parameters.TryGetValue("pool", out var name)
            ? node.Zpools.Find(z => z.Name == name)
            : node.Zpools.FirstOrDefault();
        if (pool is not null)
        {
            pool.ChecksumErrors = (int)FaultKind.GetNumber(fault, "checksum", 214);
            pool.DataErrors = (int)FaultKind.GetNumber(fault, "data", 0);
        }
    }

    public void ExpireCertificate(VirtualNode node, Fault fault)
    {
        var notAfter = cluster.Now + TimeSpan.FromDays(FaultKind.GetNumber(fault, "days", 5));
        var kind = fault.Parameters.GetValueOrDefault("certificate", "custom");
        var clusterSigned = node.Certificates.Single(c => c.FileName == "pve-ssl.pem");
        if (kind != "acme")
        {
            clusterSigned.NotAfter = notAfter;
        }

        if (kind == "cluster")
        {
            return;
        }

        node.Certificates.RemoveAll(c => c.FileName == CustomCertificateFile);
        node.Certificates.Add(
            new VirtualCertificate
            {
                FileName = CustomCertificateFile,
                Subject = $"/CN={node.Name}.{node.Domain}",
                Issuer = kind == "acme" ? "/C=US/O=Let's Encrypt/CN=R11" : "/O=Example/CN=Example CA",
                NotBefore = notAfter - TimeSpan.FromDays(90),
                NotAfter = notAfter,
                San = [$"{node.Name}.{node.Domain}"],
                Fingerprint = clusterSigned.Fingerprint,
            }
        );
    }

    /// <summary>The guest need not exist: another host may write to the same storage.</summary>
    public void ReplaceBackups(VirtualStorage storage, Fault fault)
    {
        var vmid = (int)FaultKind.GetNumber(fault, "vmid", 100);
        var existing = cluster.FindGuest(vmid);
        var type = fault.Parameters.GetValueOrDefault("type", existing?.TypeName ?? "qemu");
        foreach (var old in storage.Volumes.Where(v => v.Content == "backup" && v.VmId == vmid).ToList())
        {
            storage.Remove(old);
        }

        var template = existing ?? cluster.Nodes.Keys.SelectMany(cluster.GuestsOn).FirstOrDefault();
        if (template is null)
        {
            return;
        }

        var owner = new VirtualGuest
        {
            VmId = vmid,
            Kind = type == "lxc" ? GuestKind.Lxc : GuestKind.Qemu,
            Node = template.Node,
            Load = template.Load,
            Created = template.Created,
        };
        var ages = fault.Parameters.GetValueOrDefault("ages", "").Split(',', StringSplitOptions.RemoveEmptyEntries);
        var size = (long)FaultKind.GetNumber(fault, "bytes", ByteSizes.GiB);
        foreach (var age in ages)
        {
            var createdAt = cluster.Now - TimeSpan.FromDays(double.Parse(age, CultureInfo.InvariantCulture));
            var name = BackupService.GetBackupVolumeId(storage, owner, createdAt, "zstd");
            var backup = BackupService.CreateBackupVolume(storage, owner, createdAt, name, size, null);
            backup.Verification = fault.Parameters.TryGetValue("verification", out var state)
                ? state
                : backup.Verification;
            backup.KeyFingerprint = fault.Parameters.GetValueOrDefault("key");
            storage.Add(backup);
        }
    }

    public void DisableReplication(Fault fault)
    {
        var vmid = FaultKind.FindGuest(cluster, fault.Target)?.VmId;
        foreach (var job in cluster.Replication.All.Values.Where(j => j.VmId == vmid))
        {
            // A disabled job keeps the result of its last run.
            job.Disabled = true;
            job.FailCount = Math.Max(job.FailCount, 3);
            job.Error ??= "command 'ssh' failed: exit code 255";
        }
    }
}
