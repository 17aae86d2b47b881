using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class BackupJobToolsTests
{
    [Fact]
    [CoversTools("get_backup_jobs", "create_backup_job", "update_backup_job", "add_to_backup_job", "run_backup_job")]
    public async Task A_job_is_created_edited_extended_and_run()
    {
        await using var rig = await ToolRig.StartAsync();
        int[] first = [103];
        int[] second = [106];
        Assert.Equal(["noJob"], await GetCausesAsync(rig, 103));

        var created = await rig.RunAsync(
            "create_backup_job",
            new
            {
                storage = "nfs",
                schedule = "sun 01:00",
                guests = first,
                retention = "keep-last=1",
                comment = "weekly",
                enabled = false,
            },
            confirmed: true
        );
        var job = created.GetProperty("result").GetProperty("job").GetString();
        Assert.Equal(["jobDisabled"], await GetCausesAsync(rig, 103));

        await rig.RunAsync("update_backup_job", new { job, enabled = true }, confirmed: true);
        await rig.RunAsync("add_to_backup_job", new { job, guests = second }, confirmed: true);
        await rig.AssertRefusedAsync("add_to_backup_job", new { job, guests = second }, "already has");
        await rig.AssertRefusedAsync("run_backup_job", new { job = "missing" }, "There is no backup job");
        var stored = await rig.GetFromProxmoxAsync($"/cluster/backup/{job}");
        Assert.Equal(("103,106", "1"), (GetText(stored, "vmid"), GetText(stored, "enabled")));
        Assert.Empty(await GetCausesAsync(rig, 106));
        var listed = Assert.Single(
            (await rig.ReadAsync("get_backup_jobs")).GetProperty("items").EnumerateArray(),
            item => GetText(item, "id") == job
        );
        Assert.Equal(("keep-last=1", "weekly"), (GetText(listed, "retention"), GetText(listed, "comment")));
        Assert.Equal(DayOfWeek.Sunday, listed.GetProperty("nextRunAt").GetDateTimeOffset().DayOfWeek);

        // The guests are on different nodes, and the first node's failure must not stop the second.
        await rig.FaultAsync("backup-fail", "103", ("error", "no space left"));
        var (_, started) = await rig.CallAsync("run_backup_job", new { job }, confirmed: true, respondAsync: true);
        var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(2));
        Assert.Equal("failed", GetText(run, "outcome"));
        Assert.Contains("no space left", GetText(run, "why"), StringComparison.Ordinal);
        var backups = await rig.GetFromProxmoxAsync("/nodes/pve3/storage/nfs/content?content=backup&vmid=106");
        Assert.Equal(1, backups.GetArrayLength());
    }

    [Theory]
    [InlineData("sun 21:30", "Europe/Berlin (node time)", "Europe/Berlin")]
    [InlineData("sun 21:30 UTC", "UTC", "UTC")]
    public async Task A_new_schedule_names_its_time_zone_and_first_run(string schedule, string shown, string zone)
    {
        await using var rig = await ToolRig.StartAsync();

        var plan = await rig.PreviewPlanAsync("update_backup_job", new { job = "backup-3f6c1a70-41d2", schedule });

        var rows = plan.GetProperty("changes")
            .EnumerateArray()
            .ToDictionary(row => GetText(row, "what"), row => GetText(row, "after"));
        Assert.Equal(shown, rows["Time zone"]);
        var firstRun = DateTimeOffset.ParseExact(
            rows["First scheduled run"],
            "yyyy-MM-dd HH:mm 'UTC'",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal
        );
        var local = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(firstRun, zone);
        Assert.Equal((DayOfWeek.Sunday, 21, 30), (local.DayOfWeek, local.Hour, local.Minute));
    }

    [Fact]
    public async Task A_backup_returns_its_volume()
    {
        await using var rig = await ToolRig.StartAsync();

        var run = await rig.RunAsync("backup_guest", new { guest = 103, storage = "nfs" });

        var backups = await rig.GetFromProxmoxAsync("/nodes/pve3/storage/nfs/content?content=backup&vmid=103");
        Assert.Equal(
            GetText(Assert.Single(backups.EnumerateArray()), "volid"),
            GetText(run.GetProperty("result"), "volume")
        );
    }

    [Fact]
    [CoversTools("get_backup_coverage", "include_disk_in_backup")]
    public async Task An_excluded_disk_is_reported_until_it_is_included()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("scsi1", "local-lvm:1,backup=0"));
        await rig.PutToProxmoxAsync("/cluster/backup/backup-3f6c1a70-41d2", ("vmid", "105"));
        var before = GetText(await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/105/config"), "scsi1");
        Assert.Equal(["diskExcluded"], await GetCausesAsync(rig, 105));

        await rig.AssertRefusedAsync("include_disk_in_backup", new { guest = 105, disk = "scsi0" }, "already included");
        await rig.RunAsync("include_disk_in_backup", new { guest = 105, disk = "scsi1" }, confirmed: true);

        var after = GetText(await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/105/config"), "scsi1");
        Assert.Equal(
            before.Replace("backup=0", "backup=1", StringComparison.Ordinal).Split(',').Order(StringComparer.Ordinal),
            after.Split(',').Order(StringComparer.Ordinal)
        );
        Assert.Empty(await GetCausesAsync(rig, 105));
    }

    private static string GetText(JsonElement item, string name) => item.GetProperty(name).ToString();

    private static async Task<List<string>> GetCausesAsync(ToolRig rig, int guest)
    {
        var report = await rig.ReadAsync("get_backup_coverage", new { guest });
        var item = Assert.Single(report.GetProperty("items").EnumerateArray());
        return [.. item.GetProperty("causes").EnumerateArray().Select(cause => GetText(cause, "kind"))];
    }
}
