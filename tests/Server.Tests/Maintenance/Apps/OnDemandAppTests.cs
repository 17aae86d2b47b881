using System.Text.Json;
using Jarvis.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Apps;

[WithWorkers(WorkerGroups.Apps)]
public sealed class OnDemandAppTests
{
    [Fact]
    public async Task A_question_about_one_guest_reads_its_apps_again()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.EnableDiscoveryAsync(new { names = (int[])[100, 102, 104] });
        await rig.WaitForAppsAsync(apps => apps.Pending == 0);
        await rig.AddAppFaultAsync("app-exit", 100, "shop");
        await rig.AddAppFaultAsync("app-exit", 102, "postgresql@16-main");
        await rig.AddAppFaultAsync("app-exit", 104, "gitea");

        var byGuest = await rig.ReadAsync("get_apps", new { guest = 100 });
        var byName = await rig.ReadAsync("get_apps", new { app = "gitea" });
        var diagnosis = await rig.ReadAsync("diagnose", new { target = "guest/102" });

        Assert.Equal(["shop failed", "gitea failed"], [DescribeFirst(byGuest), DescribeFirst(byName)]);
        Assert.Empty(byGuest.GetProperty("unread").EnumerateArray());
        Assert.Contains("has failed", diagnosis.GetProperty("summary").GetString(), StringComparison.Ordinal);
        var all = await rig.ReadAsync("get_apps");
        Assert.Equal(JsonValueKind.Number, all.GetProperty("ageSeconds").ValueKind);
        Assert.Equal(
            (await rig.GetAppAsync(100, "shop")).CheckedAt,
            all.GetProperty("items")[0].GetProperty("checkedAt").GetDateTimeOffset()
        );
    }

    [Fact]
    public async Task A_guest_is_not_read_twice_in_a_row_or_while_it_is_locked()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.EnableDiscoveryAsync(new { names = (int[])[104] });
        await rig.WaitForAppsAsync(apps => apps.Pending == 0);
        var services = rig.Cluster.Server.Services;
        var reader = services.GetRequiredService<OnDemandAppReader>();
        var known = Assert.Single(
            await services
                .GetRequiredService<AppReader>()
                .ReadAsync(rig.Cluster.Clusters.All, 104, ToolRig.Cancellation)
        );

        var first = await rig.WithClockAsync(reader.RefreshAsync(known, ToolRig.Cancellation));
        var second = await reader.RefreshAsync(known, ToolRig.Cancellation);
        var locked = await reader.RefreshAsync(
            known with
            {
                Guest = known.Guest with { Lock = "backup" },
            },
            ToolRig.Cancellation
        );

        Assert.True(first.Record!.Sequence > known.Record!.Sequence);
        Assert.Equal((first.Record.Sequence, null), (second.Record!.Sequence, second.UnreadReason));
        Assert.StartsWith(
            "Cannot read the guest now: it is locked by another operation. Its apps were last read ",
            locked.UnreadReason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_guest_that_does_not_respond_is_reported_with_the_age_of_its_apps()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.EnableDiscoveryAsync(new { names = (int[])[104] });
        await rig.WaitForAppsAsync(apps => apps.Pending == 0);
        await rig.AddAppFaultAsync("app-discovery-hang", 104);

        var report = await rig.ReadAsync("get_apps", new { guest = 104 });

        Assert.StartsWith(
            "Cannot read the guest now: it did not respond in time.",
            Assert.Single(report.GetProperty("unread").EnumerateArray()).GetProperty("reason").GetString(),
            StringComparison.Ordinal
        );
        Assert.True(report.GetProperty("ageSeconds").GetInt32() >= 15, report.ToString());
    }

    private static string DescribeFirst(JsonElement report)
    {
        var app = report.GetProperty("items")[0];
        return $"{app.GetProperty("name")} {app.GetProperty("state")}";
    }
}
