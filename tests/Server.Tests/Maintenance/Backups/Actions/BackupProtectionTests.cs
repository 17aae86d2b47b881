using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.Backups)]
public sealed class BackupProtectionTests
{
    private const string Backups = "/api/clusters/lab1/guests/101/backups";

    [Fact]
    [CoversTools("protect_backup", "unprotect_backup")]
    public async Task A_protected_backup_survives_pruning_and_only_an_approval_removes_the_protection()
    {
        await using var rig = await ToolRig.StartAsync();
        var volume = (await ListAsync(rig))[^1];
        await rig.AssertRefusedAsync("unprotect_backup", new { volume }, "is not protected");
        Assert.Empty(await ListProtectedAsync(rig));

        await rig.RunAsync("protect_backup", new { volume });

        Assert.Equal([volume], await ListProtectedAsync(rig));
        await rig.AssertRefusedAsync("protect_backup", new { volume }, "is already protected");
        await rig.AssertRefusedAsync("delete_backup", new { volume }, "it is protected");
        await PruneAsync(rig);
        Assert.Contains(volume, await ListAsync(rig));

        var (status, _) = await rig.CallAsync("unprotect_backup", new { volume });
        Assert.Equal(HttpStatusCode.Accepted, status);
        Assert.Equal([volume], await ListProtectedAsync(rig));
        await rig.RunAsync("unprotect_backup", new { volume }, confirmed: true);

        Assert.Empty(await ListProtectedAsync(rig));
        await PruneAsync(rig);
        Assert.DoesNotContain(volume, await ListAsync(rig));
    }

    [Fact]
    public async Task A_snapshot_on_a_backup_server_is_protected_too()
    {
        await using ToolRig rig = new()
        {
            Cluster = await ClusterRig.StartAsync([1], [], scenario: new() { Scenario = "homelab" }),
        };
        const string Content = "/nodes/atlas/storage/pbs/content?content=backup";
        var volume = (await rig.GetFromProxmoxAsync(Content))[0].GetProperty("volid").GetString();

        await rig.RunAsync("protect_backup", new { volume });

        var snapshot = (await rig.GetFromProxmoxAsync(Content))
            .EnumerateArray()
            .Single(row => row.GetProperty("volid").GetString() == volume);
        Assert.Equal(1, snapshot.GetProperty("protected").GetInt32());
    }

    [Fact]
    public async Task The_limit_of_the_storage_refuses_the_plan_as_Proxmox_refuses_the_call()
    {
        await using var rig = await ToolRig.StartAsync();
        var volumes = await ListAsync(rig);
        await rig.PutToProxmoxAsync("/storage/nfs", ("max-protected-backups", "1"));
        await rig.RunAsync("protect_backup", new { volume = volumes[0] });

        await rig.AssertRefusedAsync(
            "protect_backup",
            new { volume = volumes[1] },
            "allows 1 protected backup per guest"
        );
        var refusal = await Assert.ThrowsAnyAsync<Exception>(() =>
            rig.PutToProxmoxAsync(
                $"/nodes/pve1/storage/nfs/content/{Uri.EscapeDataString(volumes[1])}",
                ("protected", "1")
            )
        );
        Assert.Contains("is limited to 1", refusal.Message, StringComparison.Ordinal);

        await rig.PutToProxmoxAsync("/storage/nfs", ("max-protected-backups", "-1"));
        await rig.RunAsync("protect_backup", new { volume = volumes[1] });
        Assert.Equal(volumes, await ListProtectedAsync(rig));
    }

    [Fact]
    public async Task The_final_backup_of_a_deleted_guest_stays_protected()
    {
        await using var rig = await DeletionRig.StartAsync();
        var deleted = await rig.RunApprovedAsync(new { guest = 105, confirm_name = "spare" });

        await rig.AssertRefusedAsync(
            "unprotect_backup",
            new { volume = deleted.GetProperty("volume") },
            "it is the final backup of a deleted guest"
        );
    }

    private static Task PruneAsync(ToolRig rig) =>
        rig.RunInProxmoxAsync(HttpMethod.Delete, "/nodes/pve1/storage/nfs/prunebackups?prune-backups=keep-last%3D1");

    /// <summary>Lists the backups of dns (101) directly from the simulator, newest first.</summary>
    private static async Task<List<string>> ListAsync(ToolRig rig) =>
        [
            .. (await rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=101"))
                .EnumerateArray()
                .OrderByDescending(volume => volume.GetProperty("ctime").GetInt64())
                .Select(volume => volume.GetProperty("volid").GetString()!),
        ];

    /// <summary>Reads the cached list that the dashboard shows.</summary>
    private static async Task<List<string>> ListProtectedAsync(ToolRig rig) =>
        [
            .. (await rig.Cluster.RequestAsync(Backups))
                .GetProperty("items")
                .EnumerateArray()
                .Where(backup => backup.GetProperty("protected").ValueKind is JsonValueKind.True)
                .Select(backup => backup.GetProperty("volume").GetString()!),
        ];
}
