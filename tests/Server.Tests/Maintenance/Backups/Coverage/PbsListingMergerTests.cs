using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using static Jarvis.Server.Tests.Integrations.Clusters.Readings;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class PbsListingMergerTests
{
    private static readonly ClusterView View = Build(
        Reading(0, Node("pve1"), Guest(100), Storage("pbs", "pve1", shared: true))
    );

    [Fact]
    public void A_group_that_the_servers_token_cannot_see_keeps_the_backups_that_Proxmox_lists()
    {
        BackupFile listed = new(
            "pbs",
            new()
            {
                VolId = "pbs:backup/vm/100/a",
                VmId = 100,
                SubType = "qemu",
                CTime = Start.ToUnixTimeSeconds(),
            }
        );

        var merged = Merge(new(new([listed], []), [], []), "101", null);

        Assert.Equal([listed], merged.Inventory.Files);
    }

    [Fact]
    public void A_backup_that_only_the_server_lists_is_checked_for_its_key()
    {
        var status = new BackupStatus(new([], View.Storages), [new("pbs", "Access denied.")], [])
        {
            Error = "Access denied.",
        };

        var merged = Merge(status, "100", "0a:1b");

        Assert.Null(merged.Error);
        Assert.True(Assert.Single(merged.Inventory.Files).LacksKey);
    }

    private static BackupStatus Merge(BackupStatus status, string groupOnServer, string? key)
    {
        var storages = new Dictionary<string, Jarvis.Proxmox.Wire.StorageConfig>
        {
            ["pbs"] = new()
            {
                Storage = "pbs",
                Type = "pbs",
                Server = "vault.test",
                Datastore = "main",
            },
        };
        var groups = new Dictionary<PbsGroupId, IReadOnlyList<PbsSnapshot>>
        {
            [new("vm", groupOnServer)] = [new(Start, 4096, PbsVerification.None, null, false) { KeyFingerprint = key }],
        };
        var server = new PbsServerState("vault", "vault", new("https://vault.test:8007"), null)
        {
            CheckedAt = Start.AddMinutes(1),
            Datastores = [new("main") { Namespaces = [new("", null, groups)] }],
        };
        return new PbsListingMerger().Merge(
            status with
            {
                ListedAt = Start,
                Storages = storages,
            },
            View,
            BackupLocation.FromStorages(storages),
            [server]
        );
    }
}
