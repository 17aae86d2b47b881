using System.Net;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Conditions are evaluated by code, and missing data is reported as missing.</summary>
[WithWorkers(WorkerGroups.Incidents)]
public sealed class StandingConditionTests
{
    [Fact]
    [CoversTools("set_standing_request")]
    public async Task A_threshold_is_reported_once_in_the_conversation_and_the_channel_without_a_model()
    {
        await using var rig = await StandingRig.StartAsync();

        Assert.Equal(
            "I will report if the memory usage of cache (103) goes over 90%. The request ends on 2026-06-04 22:00\u00a0UTC. "
                + "The report will appear in this conversation, and be sent to Phone.\n\n"
                + "To cancel a request, open [Automation → Standing requests](/automation/requests).",
            await rig.SayAsync("tell me if the memory of cache goes over 90 % before Friday")
        );
        await rig.Tools.Cluster.RestartAsync();
        await rig.RunForAsync(2);
        Assert.Equal(2, (await rig.ReadConversationAsync()).Count);
        await rig.FaultAsync("guest-load", "103", ("memory", "94"));

        const string Report = "The memory usage of cache (103) is 94%, which is over 90%.";
        Assert.Equal(Report, (await rig.WaitForEndAsync()).Text);
        await rig.WaitForNotificationsAsync(Report);
        Assert.Equal(3, (await rig.ReadConversationAsync()).Count);
        Assert.Empty(rig.Chat.Llm.Requests);
    }

    [Fact]
    public async Task At_its_expiry_a_request_reports_the_peak()
    {
        await using var rig = await StandingRig.StartAsync();
        await rig.FaultAsync("guest-load", "103", ("memory", "87"));
        await rig.SayAsync("keep an eye on cache's memory for 3 minutes");

        Assert.Matches(
            @"^The request “Report if the memory usage of cache \(103\) goes over 90%” has ended\. "
                + @"The peak was 87% memory usage on 2026-06-01 12:0\d\u00a0UTC\.$",
            (await rig.WaitForEndAsync()).Text
        );
    }

    [Fact]
    public async Task A_request_has_the_current_name_of_its_guest_in_the_list_and_in_its_last_report()
    {
        const string Description = "Report if the memory usage of redis (103) goes over 90%";
        await using var rig = await StandingRig.StartAsync();
        await rig.SayAsync("keep an eye on cache's memory for 3 minutes");

        await rig.Tools.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", ("hostname", "redis"));
        await rig.RunForAsync(1);

        var listed = Assert.Single((await rig.Tools.GetAsync("/api/standing-requests")).List());
        Assert.Equal(Description, listed.GetProperty("description").GetString());
        var report = (await rig.WaitForEndAsync()).Text;
        Assert.StartsWith($"The request “{Description}” has ended.", report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_guest_without_data_is_reported_as_not_checked()
    {
        await using var rig = await StandingRig.StartAsync();
        await rig.SetAsync(
            new
            {
                condition = "memory_above",
                guest = 105,
                until = "in 2 minutes",
            }
        );

        Assert.EndsWith(
            "has ended. It could not be checked, because Jarvis had no current data.",
            (await rig.WaitForEndAsync()).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_briefly_unreachable_cluster_meets_no_condition_and_its_time_is_reported_as_not_checked()
    {
        await using var rig = await StandingRig.StartAsync();
        await rig.SetAsync(
            new
            {
                condition = "down",
                guest = 103,
                until = "in 4 minutes",
            }
        );
        foreach (var node in (string[])["pve1", "pve2", "pve3"])
        {
            await rig.FaultAsync("node-off", node);
        }

        Assert.Matches(
            @"has ended\. cache \(103\) was running whenever it was checked\. It could not be checked for \d minutes\.$",
            (await rig.WaitForEndAsync()).Text
        );
    }

    [Fact]
    public async Task A_cluster_that_stays_unreachable_is_reported_to_a_request_that_waits_for_an_outage()
    {
        await using var rig = await StandingRig.StartAsync();
        await rig.SetAsync(new { condition = "down", guest = 103 });
        foreach (var node in (string[])["pve1", "pve2", "pve3"])
        {
            await rig.FaultAsync("node-off", node);
        }

        Assert.Matches(
            @"has been unreachable since .*, so the state of cache \(103\) is unknown\.$",
            (await rig.WaitForEndAsync()).Text
        );
    }

    [Fact]
    public async Task A_condition_that_is_met_only_after_the_expiry_is_not_reported()
    {
        await using var rig = await StandingRig.StartAsync();
        await rig.SetAsync(
            new
            {
                condition = "down",
                guest = 103,
                until = "in 10 minutes",
            }
        );

        await rig.Tools.Cluster.RestartAsync(async () =>
        {
            rig.Time.Advance(TimeSpan.FromMinutes(30));
            await rig.FaultAsync("guest-crash", "103");
        });

        Assert.Matches(@"has ended\..* It could not be checked for \d+ minutes\.$", (await rig.WaitForEndAsync()).Text);
    }

    [Fact]
    public async Task A_guest_that_comes_up_or_goes_down_is_reported()
    {
        await using var rig = await StandingRig.StartAsync();

        await rig.SayAsync("tell me when spare is back up");
        await rig.Tools.RunAsync("start_vm", new { guest = 105 });
        Assert.Equal("spare (105) is running.", (await rig.WaitForEndAsync()).Text);

        await rig.SayAsync("keep an eye on cache");
        await rig.FaultAsync("guest-crash", "103");
        Assert.Equal("cache (103) is stopped.", (await rig.WaitForEndAsync()).Text);
    }

    [Fact]
    public async Task A_full_storage_is_reported()
    {
        await using var rig = await StandingRig.StartAsync();
        await rig.SayAsync("alert me if local on pve2 goes over 95%");

        await rig.FaultAsync("disk-fill", "local", ("to-percent", "97"), ("node", "pve2"));

        Assert.Equal(
            "The disk usage of storage pve2/local is 97%, which is over 95%.",
            (await rig.WaitForEndAsync()).Text
        );
    }

    [Fact]
    public async Task The_next_backup_is_reported_and_an_earlier_one_is_not()
    {
        await using var rig = await StandingRig.StartAsync();
        await rig.Tools.RunAsync("backup_guest", new { guest = 104, storage = "local" }, confirmed: true);
        await rig.RunForAsync(1);

        Assert.Contains(
            "the next backup has ended",
            await rig.SayAsync("tell me when the backup is done"),
            StringComparison.Ordinal
        );
        await rig.RunForAsync(2);
        Assert.Single(await rig.ListAsync());
        await rig.Tools.RunAsync("backup_guest", new { guest = 103, storage = "local" }, confirmed: true);

        Assert.Matches(
            @"^Backup of cache \(103\) on pve\d finished without errors\.$",
            (await rig.WaitForEndAsync()).Text
        );
    }

    [Fact]
    public async Task The_end_of_a_resilver_is_taken_from_the_periodic_pool_check()
    {
        await using var rig = await StandingRig.StartAsync();
        var simulated = rig.Tools.Cluster.Simulators[0].Cluster;
        var pool = simulated.Nodes["pve1"].Zpools[0];
        pool.Scan = "resilver in progress since Mon Jun  1 11:00:00 2026 9G resilvered, 47.21% done, 01:02:03 to go";
        await CheckPoolsAsync();
        await rig.SayAsync("let me know when the resilver is done");

        pool.Scan = "resilvered 19G in 01:05:00 with 0 errors on Mon Jun  1 12:05:00 2026";
        await rig.RunForAsync(2);
        Assert.Single(await rig.ListAsync());
        await CheckPoolsAsync();

        Assert.StartsWith(
            $"The resilver of ZFS pool {pool.Name} on pve1 has ended: resilvered 19G in 01:05:00 with 0 errors",
            (await rig.WaitForEndAsync()).Text,
            StringComparison.Ordinal
        );

        Task CheckPoolsAsync() =>
            rig.Tools.WithClockAsync(
                rig.Get<HealthDataReader>()
                    .GetZfsPoolsAsync(rig.Tools.Cluster.Clusters.Only!, "pve1", StandingRig.Cancellation)
            );
    }

    [Fact]
    public async Task Bad_input_is_refused_with_its_reason()
    {
        await using var rig = await StandingRig.StartAsync();
        const string Condition = "set_standing_request";
        const string Scheduled = "set_scheduled_report";
        (string Tool, object Args, string Reason)[] cases =
        [
            (Condition, new { condition = "up", guest = 103 }, "is running. There is nothing to wait for."),
            (
                Condition,
                new
                {
                    condition = "memory_above",
                    guest = 103,
                    percent = 1,
                },
                "which is over 1%"
            ),
            (Condition, new { condition = "down" }, "needs a guest, a node or a storage"),
            (Condition, new { condition = "down", guest = 999 }, "There is no guest 999"),
            (
                Condition,
                new
                {
                    condition = "down",
                    guest = 103,
                    percent = 5,
                },
                "takes a percentage"
            ),
            (Condition, new { condition = "disk_above", guest = 102 }, "reports no disk usage for db (102)"),
            (Condition, new { condition = "backup_finished", storage = "nfs" }, "not to a storage"),
            (Condition, new { condition = "backup_finished", cluster = "none" }, "cluster"),
            (Condition, new { condition = "resilver_finished", guest = 103 }, "name the node of the ZFS pool"),
            (
                Condition,
                new
                {
                    condition = "down",
                    guest = 103,
                    until = "in 31 days",
                },
                "at most 30 days"
            ),
            (
                Condition,
                new
                {
                    condition = "down",
                    guest = 103,
                    time_zone = "Mars/Base",
                },
                "Unknown time zone"
            ),
            (Scheduled, new { question = "how is db", schedule = "every 5 minutes" }, "at most once an hour"),
            (Scheduled, new { question = "how is db", schedule = "in 400 days" }, "after the request ends"),
            (Scheduled, new { question = "how is db", schedule = "sometimes" }, "was not understood"),
            (Scheduled, new { question = "restart db", schedule = "every day" }, "only reads and reports"),
        ];

        foreach (var (tool, args, reason) in cases)
        {
            var (status, answer) = await rig.Tools.CallAsync(tool, args);
            Assert.True(status >= HttpStatusCode.BadRequest, $"{args}: {answer}");
            Assert.Contains(reason, answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }

        Assert.Empty(await rig.ListAsync());
    }
}
