using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>The scenario's nightly job writes the guests 100 to 102 to nfs.</summary>
public sealed class SharedRetentionTests
{
    private const string Nightly = "backup-3f6c1a70-41d2";
    private const string Refusal = "which keeps 7 daily and 12 monthly backups";

    [Fact]
    public async Task A_job_does_not_prune_the_history_that_another_job_keeps()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"/cluster/backup/{Nightly}", ("prune-backups", "keep-daily=7,keep-monthly=12"));
        await rig.PutToProxmoxAsync("/storage/nfs", ("prune-backups", "keep-last=3"));
        int[] db = [102];

        await rig.AssertRefusedAsync("create_backup_job", CreateJob("nfs", 102, "keep-last=7"), Refusal);
        await rig.AssertRefusedAsync("create_backup_job", CreateJob("nfs", 102, null), "only the last 3 backups of db");
        var forCache = await CreateAsync(rig, CreateJob("nfs", 103, "keep-last=7"));
        await rig.AssertRefusedAsync("add_to_backup_job", new { job = forCache, guests = db }, Refusal);
        var onLocal = await CreateAsync(rig, CreateJob("local", 102, "keep-last=7"));
        await rig.AssertRefusedAsync("update_backup_job", new { job = onLocal, storage = "nfs" }, Refusal);

        // The same retention loses nothing, and both jobs can then be shortened in turn.
        var twin = await CreateAsync(rig, CreateJob("nfs", 102, "keep-daily=7,keep-monthly=12"));
        await rig.RunAsync("update_backup_job", new { job = twin, retention = "keep-last=7" }, confirmed: true);
    }

    [Fact]
    public async Task A_job_without_any_retention_does_not_block_one_that_has_it()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"/cluster/backup/{Nightly}", ("delete", "prune-backups"));

        Assert.NotEmpty(await CreateAsync(rig, CreateJob("nfs", 102, "keep-last=7")));
    }

    private static Dictionary<string, object> CreateJob(string storage, int vmid, string? retention)
    {
        Dictionary<string, object> args = new()
        {
            ["storage"] = storage,
            ["schedule"] = "12:00",
            ["guests"] = new List<int> { vmid },
        };
        if (retention is not null)
        {
            args["retention"] = retention;
        }

        return args;
    }

    private static async Task<string> CreateAsync(ToolRig rig, object args) =>
        (await rig.RunAsync("create_backup_job", args, confirmed: true))
            .GetProperty("result")
            .GetProperty("job")
            .GetString()!;
}
