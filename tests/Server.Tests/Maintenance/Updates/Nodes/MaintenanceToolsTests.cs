using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Updates;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class MaintenanceToolsTests
{
    private static readonly TimeSpan ClockStep = TimeSpan.FromSeconds(5);

    /// <summary>Migrations take long on the fake clock, and the session must not expire meanwhile.</summary>
    private static readonly (string, string) LongSessionSetting = ("Auth:AccessMinutes", "60");

    [Fact]
    [CoversTools("maintain_node")]
    public async Task Node_is_drained_upgraded_and_rebooted_and_its_guests_return()
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        var apt = await AptRoot.CreateForNodeAsync(rig, ("alpha", "1.0", "1.1", ""));
        await Sshd.RunAsync(Path.Combine(rig.Host.StubFolder, "apt-get"), "update");
        var (before, bootTime) = (await rig.Tools.GetGuestStatesAsync(), await GetBootTimeAsync(rig.Tools));

        var (plan, answer) = await rig.ApproveAsync("maintain_node", new { node = "pve1" }, step: ClockStep);

        Assert.Equal(
            "Run maintenance on pve1: migrate 2 guests away, then update 1 package, then reboot, then "
                + "bring the migrated guests back.",
            plan.GetProperty("summary").GetString()
        );
        Assert.Contains("alpha 1.0 → 1.1", UpgradeToolsTests.GetChanges(plan));
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal(
            ["Migrated 2 guests.", "Updated 1 package.", "The node was back online", "Migrated 2 guests."],
            GetStepResults(answer)
                .Select(t =>
                    t.StartsWith("The node was back online", StringComparison.Ordinal) ? "The node was back online" : t
                )
        );
        Assert.Equal("1.1", await apt.GetVersionAsync("alpha"));
        Assert.True(await GetBootTimeAsync(rig.Tools) > bootTime + 1);
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Without_SSH_only_the_upgrade_is_skipped_and_this_is_reported()
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        var before = await rig.Tools.GetGuestStatesAsync();

        var (plan, answer) = await rig.ApproveAsync("maintain_node", new { node = "pve3" }, step: ClockStep);

        Assert.Contains(plan.GetWarningTexts().EnumerateArray(), w =>
            w.GetString()!
                .StartsWith("Packages will not be upgraded. SSH is not set up for the node", StringComparison.Ordinal)
        );
        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Matches(
            @"^Completed 3 of 4 steps\. Skipped: Update packages.*SSH is not set up for the node",
            answer.GetProperty("why").GetString()
        );
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Maintenance_stops_at_the_failed_step_and_reports_where_the_guests_are()
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        rig.Host.AddStub(
            "apt-get",
            """case "$*" in *--simulate*) echo "Inst alpha [1.0] (1.1 Debian:13.2/stable [all])";; *update) ;; *) echo "E: Sub-process dpkg returned an error code (1)"; exit 100;; esac"""
        );
        var (before, bootTime) = (await rig.Tools.GetGuestStatesAsync(), await GetBootTimeAsync(rig.Tools));

        var (_, answer) = await rig.ApproveAsync("maintain_node", new { node = "pve1" }, step: ClockStep);

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        var reason = answer.GetProperty("why").GetString()!;
        Assert.StartsWith(
            "Update packages: apt failed to finish upgrading pve1 (100). Output: E: "
                + "Sub-process dpkg returned an error code (1)",
            reason,
            StringComparison.Ordinal
        );
        Assert.Matches(
            @"pve1 is online\. On other nodes: \w+ \(10[01]\) on pve[23], \w+ \(10[01]\) on pve[23]\. They stay there until you migrate them back, or HA returns its own\.",
            reason
        );
        Assert.InRange(await GetBootTimeAsync(rig.Tools), bootTime - 1, bootTime + 1);
        await rig.Tools.RunAsync("return_guests", new { node = "pve1", guests = new[] { 100, 101 } }, confirmed: true);
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task After_a_server_crash_the_run_reports_where_the_guests_are_and_how_to_return_them()
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        using var dataCopy = new TestFolder();
        var (startedFile, releaseFile) = UpgradeToolsTests.InstallBlockingApt(rig);
        var (before, reason) = (await rig.Tools.GetGuestStatesAsync(), (string?)null);

        await rig.ApproveAsync("maintain_node", new { node = "pve1" }, step: ClockStep, whileRunning: async () =>
        {
            await UpgradeToolsTests.WaitForFileAsync(startedFile);
            try
            {
                reason = await GetErrorAfterCrashAsync(rig.Tools.Cluster, dataCopy);
            }
            finally
            {
                await File.WriteAllTextAsync(releaseFile, "", ToolRig.Cancellation);
            }
        });

        Assert.Matches(
            @"^The server stopped during maintenance\. .* pve1 is online\. Migrated: \w+ \(10[01]\) on pve[23], \w+ \(10[01]\) on pve[23]\. They stay there until you migrate them back, or HA returns its own\.$",
            reason
        );
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Node_is_not_rebooted_if_another_node_went_offline_since_the_start()
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        var bootTime = await GetBootTimeAsync(rig.Tools);

        var reason = await GetErrorAsync(rig, new { node = "pve1", target_nodes = new[] { "pve2" } }, () =>
            rig
                .Tools.Cluster.Simulators[0]
                .AddFaultAsync("node-off", "pve3", new Dictionary<string, string>(), ToolRig.Cancellation)
        );

        Assert.StartsWith(
            "Reboot: Did not reboot pve1: pve3 went offline in the meantime.",
            reason,
            StringComparison.Ordinal
        );
        Assert.InRange(await GetBootTimeAsync(rig.Tools), bootTime - 1, bootTime + 1);
    }

    [Fact]
    public async Task Node_is_not_rebooted_if_a_migrated_guest_has_returned()
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        var bootTime = await GetBootTimeAsync(rig.Tools);

        var reason = await GetErrorAsync(rig, new { node = "pve1" }, async () =>
        {
            await rig.Tools.PostToProxmoxAsync(
                $"/nodes/{(await rig.Tools.GetGuestStatesAsync())[101].Split(' ')[0]}/lxc/101/migrate",
                ("target", "pve1"),
                ("restart", "1")
            );
            await WaitUntilAsync(rig.Tools, async () =>
                (await rig.Tools.GetGuestStatesAsync())[101].StartsWith("pve1 running", StringComparison.Ordinal)
            );
        });

        Assert.Matches(@"^Reboot: Did not reboot pve1: \w+ \(101\) started running on it in the meantime\.", reason);
        Assert.InRange(await GetBootTimeAsync(rig.Tools), bootTime - 1, bootTime + 1);
    }

    [Theory]
    [InlineData("storage-offline", "local-lvm", "node", "pve1", 101, 100, false)]
    [InlineData("stale-lock", "100", "lock", "backup", 100, 101, true)]
    public async Task Guest_that_cannot_return_yet_is_retried_without_blocking_the_others(
        string fault,
        string target,
        string name,
        string value,
        int blockedVmid,
        int otherVmid,
        bool cancel
    )
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        var (simulator, before) = (rig.Tools.Cluster.Simulators[0], await rig.Tools.GetGuestStatesAsync());
        var (startedFile, releaseFile) = UpgradeToolsTests.InstallBlockingApt(rig);

        var (_, answer) = await rig.ApproveAsync(
            "maintain_node",
            new { node = "pve1" },
            step: ClockStep,
            whileRunning: async () =>
            {
                await UpgradeToolsTests.WaitForFileAsync(startedFile);
                var faultId = await simulator.AddFaultAsync(
                    fault,
                    target,
                    new Dictionary<string, string> { [name] = value },
                    ToolRig.Cancellation
                );
                await File.WriteAllTextAsync(releaseFile, "", ToolRig.Cancellation);
                var run = default(JsonElement);
                await WaitUntilAsync(rig.Tools, async () =>
                    (run = Assert.Single((await rig.Tools.Cluster.RequestAsync("/api/tools/runs")).EnumerateArray()))
                        .GetProperty("progress")
                        .GetProperty("text")
                        .GetString()!
                        .EndsWith($"({blockedVmid}) cannot be brought back yet. Retrying.", StringComparison.Ordinal)
                );
                Assert.StartsWith(
                    "Bring guests back, step 4 of 4. ",
                    run.GetProperty("progress").GetProperty("text").GetString(),
                    StringComparison.Ordinal
                );
                Assert.Equal(before[otherVmid], (await rig.Tools.GetGuestStatesAsync())[otherVmid]);
                if (cancel)
                {
                    await rig.Tools.SendAsync(
                        "",
                        path: $"/api/tools/runs/{run.GetProperty("auditId").GetString()}/cancel"
                    );
                }
                else
                {
                    await simulator.RemoveFaultAsync(faultId, ToolRig.Cancellation);
                }
            }
        );

        Assert.True(answer.GetProperty("outcome").GetString() == (cancel ? "unknown" : "completed"), answer.ToString());
        if (cancel)
        {
            Assert.Matches(
                @"^Bring guests back: cancelled\. .* On other nodes: \w+ \(100\) on pve[23]\. They stay there",
                answer.GetProperty("why").GetString()
            );
        }
        else
        {
            Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
        }
    }

    [Fact]
    public async Task Guest_that_shut_down_with_its_node_is_started_again()
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        await rig.Tools.PutToProxmoxAsync("/nodes/pve1/lxc/101/config", ("onboot", "0"));
        var before = await rig.Tools.GetGuestStatesAsync();
        // No other node can take the guest's disk.
        foreach (var node in new[] { "pve2", "pve3" })
        {
            await rig
                .Tools.Cluster.Simulators[0]
                .AddFaultAsync(
                    "storage-offline",
                    "local-lvm",
                    new Dictionary<string, string> { ["node"] = node },
                    ToolRig.Cancellation
                );
        }

        await rig.Tools.Cluster.WaitForViewAsync(rig.Tools.Cluster.Clusters.Only!, v =>
            v.Storages.Count(s => s is { Name: "local-lvm", Status: not StorageStatus.Available }) == 2
        );

        var (plan, answer) = await rig.ApproveAsync(
            "maintain_node",
            new { node = "pve1", upgrade = false },
            step: ClockStep
        );

        Assert.Contains(UpgradeToolsTests.GetChanges(plan), c =>
            c.EndsWith("(101) running → stopped during the reboot", StringComparison.Ordinal)
        );
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Matches(
            @"^Migrated 1 guest\. Started the guests that do not start at boot: \w+ \(101\)\.$",
            GetStepResults(answer)[3]
        );
        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Unknown_target_node_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"maintain_node","args":{"node":"pve1","target_nodes":["pve22"]},"confirmed":true}"""
        );
    }

    [Fact]
    public async Task Wrong_keyword_migrates_nothing()
    {
        await using var rig = await HostRig.StartAsync(null, LongSessionSetting);
        var before = await rig.Tools.GetGuestStatesAsync();
        var (status, waiting) = await rig.Tools.CallAsync("maintain_node", new { node = "pve3" }, confirmed: true);
        Assert.Equal(HttpStatusCode.Accepted, status);

        Assert.Equal(
            HttpStatusCode.Forbidden,
            (
                await rig.Tools.DecideAsync(
                    waiting.GetProperty("approval"),
                    new { decision = "approve", keyword = "another word" }
                )
            ).Status
        );

        Assert.Equal(before, await rig.Tools.GetGuestStatesAsync());
    }

    /// <summary>Runs an action during the package upgrade, and returns the error of the maintenance run.</summary>
    private static async Task<string> GetErrorAsync(HostRig rig, object args, Func<Task> duringUpgrade)
    {
        var (startedFile, releaseFile) = UpgradeToolsTests.InstallBlockingApt(rig);
        // A slower clock than elsewhere: the action takes real time, and the session must not expire before it
        // finishes.
        var (_, answer) = await rig.ApproveAsync("maintain_node", args, step: ClockStep / 4, whileRunning: async () =>
        {
            await UpgradeToolsTests.WaitForFileAsync(startedFile);
            await duringUpgrade();
            await File.WriteAllTextAsync(releaseFile, "", ToolRig.Cancellation);
        });
        Assert.True(answer.GetProperty("outcome").GetString() == "failed", answer.ToString());
        return answer.GetProperty("why").GetString()!;
    }

    /// <summary>
    /// Starts a second server on a copy of the live data folder, as after a power failure, and returns its error for
    /// the interrupted run.
    /// </summary>
    private static async Task<string> GetErrorAfterCrashAsync(ClusterRig rig, TestFolder dataCopy)
    {
        var run = Assert
            .Single((await rig.RequestAsync("/api/tools/runs")).EnumerateArray())
            .GetProperty("auditId")
            .GetString();
        TestFolder.Copy(rig.Server.Services.GetRequiredService<DataFolder>().Path, dataCopy.Path);
        var settings = rig
            .Server.Services.GetRequiredService<IConfiguration>()
            .GetSection("Clusters")
            .AsEnumerable()
            .Where(s => s.Value is not null)
            .Select(s => (s.Key, s.Value!));
        await using var second = await TestServer.StartAsync(
            [.. settings, LongSessionSetting],
            dataCopy.Path,
            time: rig.Server.Time,
            workers: WorkerGroups.Monitor
        );
        var inUser = await second.SignInAsync();
        while (true)
        {
            using var answer = await second.SendAsync(HttpMethod.Get, $"/api/tools/runs/{run}", inUser.Access);
            var now = await answer.Content.ReadFromJsonAsync<JsonElement>(ToolRig.Cancellation);
            if (now.GetProperty("outcome").GetString() is "failed")
            {
                return now.GetProperty("why").GetString()!;
            }

            Assert.Equal("The server ended while it ran.", now.GetProperty("why").GetString());
            await rig.Server.Time.WaitUntilIdleAsync();
        }
    }

    private static async Task WaitUntilAsync(ToolRig rig, Func<Task<bool>> condition)
    {
        while (!await condition())
        {
            await rig.Cluster.Server.Time.WaitUntilIdleInProcessAsync();
        }
    }

    private static List<string> GetStepResults(JsonElement answer) =>
        [
            .. answer
                .GetProperty("result")
                .GetProperty("steps")
                .EnumerateArray()
                .Select(s => s.GetProperty("detail").GetString()!),
        ];

    private static async Task<long> GetBootTimeAsync(ToolRig rig)
    {
        var uptime = (await rig.GetFromProxmoxAsync("/nodes/pve1/status")).GetProperty("uptime").GetInt64();
        return rig.Cluster.Server.Time.GetUtcNow().ToUnixTimeSeconds() - uptime;
    }
}
