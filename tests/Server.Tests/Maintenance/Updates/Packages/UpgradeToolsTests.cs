using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class UpgradeToolsTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    [CoversTools("upgrade_node")]
    public async Task Node_is_upgraded_with_apt_as_planned()
    {
        await using var rig = await HostRig.StartAsync();
        var apt = await AptRoot.CreateForNodeAsync(
            rig,
            ("alpha", "1.0", "1.1", ""),
            ("beta", "2.0", "2.1", "Depends: nowhere\n")
        );
        rig.Host.AddStub("uname", "echo 6.14.8-2-pve");
        rig.Host.AddStub(
            "ls",
            "echo config-6.14.8-2-pve; echo vmlinuz-6.14.8-2-pve; echo vmlinuz-6.14.11-1-pve; "
                + "echo vmlinuz-6.17.1+deb13-amd64"
        );
        await AssertNothingToUpgradeAsync(rig);
        await Sshd.RunAsync(Path.Combine(rig.Host.StubFolder, "apt-get"), "update");

        var (plan, answer) = await rig.ApproveAsync(
            "upgrade_node",
            new { node = "pve1" },
            () => Assert.Equal("1.0", apt.GetVersionAsync("alpha").GetAwaiter().GetResult()),
            Second
        );

        Assert.Equal(["alpha 1.0 → 1.1"], GetChanges(plan));
        Assert.Contains(
            "These packages will be kept back: beta.",
            plan.GetWarningTexts().EnumerateArray().Select(w => w.GetString())
        );
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal(("1.1", "2.0"), (await apt.GetVersionAsync("alpha"), await apt.GetVersionAsync("beta")));
        var result = answer.GetProperty("result");
        Assert.Equal(
            ("6.14.8-2-pve", "6.14.11-1-pve", true),
            (
                result.GetProperty("kernel").GetString(),
                result.GetProperty("newestKernel").GetString(),
                result.GetProperty("needsRestart").GetBoolean()
            )
        );
        Assert.Equal(["beta"], result.GetProperty("keptBack").EnumerateArray().Select(k => k.GetString()));
        Assert.Contains(
            "Setting up alpha (1.1)",
            result.GetProperty("lastWords").GetString(),
            StringComparison.Ordinal
        );
        await AssertNothingToUpgradeAsync(rig);
    }

    [Fact]
    public async Task A_refresh_finds_updates_that_the_lists_lacked_and_succeeds_without_any()
    {
        await using var rig = await HostRig.StartAsync();
        await AptRoot.CreateForNodeAsync(rig, ("alpha", "1.0", "1.1", ""));
        await AssertNothingToUpgradeAsync(rig);

        foreach (var expected in (int[])[1, 0])
        {
            var (_, answer) = await rig.ApproveAsync(
                "upgrade_node",
                new { node = "pve1", refresh = true },
                () => { },
                Second
            );

            Assert.Equal("completed", answer.GetProperty("outcome").GetString());
            Assert.Equal(expected, answer.GetProperty("result").GetProperty("packages").GetArrayLength());
        }
    }

    [Fact]
    [CoversTools("get_container_updates", "refresh_container_updates")]
    public async Task Container_updates_are_listed()
    {
        await using var rig = await HostRig.StartAsync();
        var apt = await AptRoot.CreateForContainerAsync(rig, 101, ("alpha", "1.0", "1.1", ""));
        var list = SetListAge(rig, days: 4);
        var outdated = await GetPendingAsync();
        Assert.Null(outdated.Total);
        Assert.Contains("more than 3 days old", outdated.Why, StringComparison.Ordinal);
        File.SetLastWriteTimeUtc(list, File.GetLastWriteTimeUtc(list).AddDays(2));
        Assert.Equal((0, null), await GetPendingAsync());

        await rig.RunAsync("refresh_container_updates", new { guest = 101 });
        Assert.Equal((1, null), await GetPendingAsync());
        await Sshd.RunAsync("env", "IN=101", Path.Combine(rig.Host.StubFolder, "apt-get"), "-y", "upgrade");
        Assert.Equal("1.1", await apt.GetVersionAsync("alpha"));
        Assert.Equal((0, null), await GetPendingAsync());
        var checks = await rig.Tools.Cluster.RequestAsync(
            $"/api/clusters/{rig.Tools.Cluster.Clusters.Only!.Key}/pending-guest-updates"
        );
        Assert.Equal(0, Assert.Single(checks.GetProperty("items").EnumerateArray()).GetProperty("total").GetInt32());

        // A repository without changes leaves the lists as they are.
        SetListAge(rig, days: 90);
        await rig.RunAsync("refresh_container_updates", new { guest = 101 });
        Assert.Equal((0, null), await GetPendingAsync());
        rig.Host.AddStub("pct", "echo 'lxc-attach: 101: Failed to exec \"apt-get\"' >&2; exit 255");
        var (total, reason) = await GetPendingAsync();
        Assert.Null(total);
        Assert.Contains("Failed to exec", reason, StringComparison.Ordinal);

        async Task<(int? Total, string? Why)> GetPendingAsync()
        {
            var result = (await rig.RunAsync("get_container_updates", new { node = "pve1" })).GetProperty("result");
            var row = Assert.Single(result.GetProperty("containers").EnumerateArray());
            Assert.Equal(101, row.GetProperty("vmid").GetInt32());
            return (
                row.GetProperty("total") is { ValueKind: JsonValueKind.Number } number ? number.GetInt32() : null,
                row.GetProperty("reason").GetString()
            );
        }
    }

    [Fact]
    public async Task Upgrade_that_would_remove_Proxmox_is_refused()
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.AddStub(
            "apt-get",
            "echo 'Remv proxmox-ve [9.0.0]'; echo 'Inst alpha [1.0] (1.1 Debian:13.2/stable [all])'"
        );

        var (status, answer) = await rig.Tools.CallAsync("upgrade_node", new { node = "pve1" }, confirmed: true);

        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, answer.GetProperty("code").GetString()));
        Assert.Contains(
            "apt would remove proxmox-ve",
            answer.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Approval_covers_only_the_planned_package_additions_and_removals()
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.AddStub("apt-get", "echo 'Inst alpha [1.0] (1.1 Debian:13.2/stable [all])'");
        var (_, waiting) = await rig.Tools.CallAsync("upgrade_node", new { node = "pve1" }, confirmed: true);
        rig.Host.AddStub("apt-get", "echo 'Inst alpha [1.0] (1.2 Debian:13.2/stable [all])'; echo 'Remv gamma [3.0]'");

        var (status, answer) = await rig.Tools.DecideAsync(
            waiting.GetProperty("approval"),
            new { decision = "approve", keyword = HostRig.Keyword }
        );

        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, answer.GetProperty("code").GetString()));
        Assert.Contains("gamma: 3.0 → removed", answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Upgrade_is_not_run_if_apt_would_exceed_the_plan()
    {
        await using var rig = await HostRig.StartAsync();
        var (simulationLog, upgraded) = (
            Path.Combine(rig.Host.StubFolder, "asked"),
            Path.Combine(rig.Host.StubFolder, "upgraded")
        );
        // The first two simulations are for the plan and for its approval.
        rig.Host.AddStub(
            "apt-get",
            $$"""
            case "$*" in
              *--simulate*) echo >> {{simulationLog}}; echo "Inst alpha [1.0] (1.1 Debian:13.2/stable [all])"; [ $(wc -l < {{simulationLog}}) -le 2 ] || echo "Remv gamma [3.0]";;
              *) touch {{upgraded}};;
            esac
            """
        );

        var (_, answer) = await rig.ApproveAsync("upgrade_node", new { node = "pve1" }, step: Second);

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Contains(
            "that were not in the plan: gamma (removed)",
            answer.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.False(File.Exists(upgraded));
    }

    [Fact]
    public async Task Upgrade_survives_a_lost_connection()
    {
        await using var rig = await HostRig.StartAsync();
        var (startedFile, releaseFile) = InstallBlockingApt(rig);

        var (_, answer) = await rig.ApproveAsync(
            "upgrade_node",
            new { node = "pve1" },
            step: Second,
            whileRunning: async () =>
            {
                await WaitForFileAsync(startedFile);
                await rig.Host.RestartAsync();
                await File.WriteAllTextAsync(releaseFile, "", ToolRig.Cancellation);
            }
        );

        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal("working\nall done", answer.GetProperty("result").GetProperty("lastWords").GetString());
    }

    [Fact]
    public async Task Cancelling_reports_that_the_upgrade_continues()
    {
        await using var rig = await HostRig.StartAsync();
        var (startedFile, releaseFile) = InstallBlockingApt(rig);

        var (_, answer) = await rig.ApproveAsync(
            "upgrade_node",
            new { node = "pve1" },
            step: Second,
            whileRunning: async () =>
            {
                await WaitForFileAsync(startedFile);
                await CancelRunAsync(rig);
            }
        );

        Assert.Equal("unknown", answer.GetProperty("outcome").GetString());
        Assert.Contains("runs to completion", answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        await File.WriteAllTextAsync(releaseFile, "", ToolRig.Cancellation);
        await WaitForFileAsync($"{startedFile}.ended");
    }

    [Fact]
    public async Task Errors_after_the_upgrade_do_not_fail_it()
    {
        await using var rig = await HostRig.StartAsync();
        var (_, releaseFile) = InstallBlockingApt(rig);
        await File.WriteAllTextAsync(releaseFile, "", ToolRig.Cancellation);
        rig.Host.AddStub(
            "rm",
            "/bin/rm \"$@\"; p=$$; until grep -q ^sshd /proc/$p/comm; "
                + "do p=$(cut -d' ' -f4 /proc/$p/stat); done; kill -9 $p"
        );
        rig.Host.AddStub("sed", "exit 3");

        var (_, answer) = await rig.ApproveAsync("upgrade_node", new { node = "pve1" }, step: Second);

        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        var result = answer.GetProperty("result");
        Assert.Equal(
            ("working\nall done", JsonValueKind.Null),
            (result.GetProperty("lastWords").GetString(), result.GetProperty("needsRestart").ValueKind)
        );
    }

    [Fact]
    public async Task Cancelling_during_startup_reports_that_the_upgrade_continues()
    {
        await using var rig = await HostRig.StartAsync();
        var (startedFile, releaseFile) = InstallBlockingApt(rig);
        // The host is slow to confirm that the command has started.
        rig.Host.AddStub(
            "sh",
            $$"""/bin/sh "$@"; code=$?; case "$*" in *"echo \$!"*) until [ -e {{releaseFile}} ]; do sleep 0.05; done;; esac; exit $code"""
        );

        var (_, answer) = await rig.ApproveAsync(
            "upgrade_node",
            new { node = "pve1" },
            step: Second,
            whileRunning: async () =>
            {
                await WaitForFileAsync(startedFile);
                await CancelRunAsync(rig);
                await File.WriteAllTextAsync(releaseFile, "", ToolRig.Cancellation);
            }
        );

        Assert.True(answer.GetProperty("outcome").GetString() == "unknown", answer.ToString());
        Assert.Contains("runs to completion", answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        await WaitForFileAsync($"{startedFile}.ended");
    }

    /// <summary>Redirects the search for package lists to one file, and returns its path.</summary>
    private static string SetListAge(HostRig rig, int days)
    {
        var folder = Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "lists")).FullName;
        var list = Path.Combine(folder, "debian_InRelease");
        File.Delete(list);
        File.WriteAllText(list, "");
        File.SetLastWriteTimeUtc(list, File.GetLastWriteTimeUtc(list).AddDays(-days));
        rig.Host.AddStub("find", $"shift 4; exec /usr/bin/find {folder} /nonexistent \"$@\"");
        return list;
    }

    private static async Task CancelRunAsync(HostRig rig)
    {
        var run = Assert.Single((await rig.Tools.Cluster.RequestAsync("/api/tools/runs")).EnumerateArray());
        await rig.Tools.SendAsync("", path: $"/api/tools/runs/{run.GetProperty("auditId").GetString()}/cancel");
    }

    /// <summary>Installs a fake apt-get that blocks until the release file exists.</summary>
    internal static (string Begun, string Go) InstallBlockingApt(HostRig rig)
    {
        var (startedFile, releaseFile) = (
            Path.Combine(rig.Host.StubFolder, "begun"),
            Path.Combine(rig.Host.StubFolder, "go")
        );
        rig.Host.AddStub(
            "apt-get",
            $$"""
            case "$*" in
              *--simulate*) [ -e {{startedFile}}.ended ] || echo "Inst alpha [1.0] (1.1 Debian:13.2/stable [all])";;
              *update) ;;
              *) echo working; touch {{startedFile}}; until [ -e {{releaseFile}} ] || [ ! -e {{startedFile}} ]; do sleep 0.05; done; echo all done; touch {{startedFile}}.ended;;
            esac
            """
        );
        return (startedFile, releaseFile);
    }

    internal static async Task WaitForFileAsync(string file)
    {
        await Polling.UntilAsync(file, () => File.Exists(file));
    }

    private static async Task AssertNothingToUpgradeAsync(HostRig rig)
    {
        var (status, answer) = await rig.Tools.CallAsync("upgrade_node", new { node = "pve1" }, confirmed: true);
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, answer.GetProperty("code").GetString()));
        Assert.Contains("has nothing to upgrade", answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    internal static IEnumerable<string> GetChanges(JsonElement plan) =>
        plan.GetProperty("changes")
            .EnumerateArray()
            .Select(c =>
                $"{c.GetProperty("what").GetString()} {c.GetProperty("before").GetString()} → {c.GetProperty("after").GetString()}"
            );
}
