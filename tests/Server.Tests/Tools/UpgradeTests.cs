using System.Net;
using System.Text.Json;

namespace Jarvis.Server.Tests.Tools;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class UpgradeTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    [Drives("upgrade_node")]
    public async Task A_node_is_upgraded_by_apt_as_its_plan_said()
    {
        await using var rig = await HostRig.StartAsync();
        var apt = await AptRoot.OfNodeAsync(
            rig,
            ("alpha", "1.0", "1.1", ""),
            ("beta", "2.0", "2.1", "Depends: nowhere\n")
        );
        rig.Host.StandIn("uname", "echo 6.14.8-2-pve");
        rig.Host.StandIn(
            "ls",
            "echo config-6.14.8-2-pve; echo vmlinuz-6.14.8-2-pve; echo vmlinuz-6.14.11-1-pve; echo vmlinuz-6.17.1+deb13-amd64"
        );
        await NothingAsync(rig);
        await Ssh.Sshd.RunAsync(Path.Combine(rig.Host.Programs, "apt-get"), "update");

        var (plan, answer) = await rig.ApproveAsync(
            "upgrade_node",
            new { node = "pve1" },
            () => Assert.Equal("1.0", apt.VersionAsync("alpha").GetAwaiter().GetResult()),
            Second
        );

        Assert.Equal(["alpha 1.0 → 1.1"], Changes(plan));
        Assert.Contains(
            "Stay as they are: beta.",
            plan.GetProperty("warnings").EnumerateArray().Select(w => w.GetString())
        );
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal(("1.1", "2.0"), (await apt.VersionAsync("alpha"), await apt.VersionAsync("beta")));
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
        await NothingAsync(rig);
    }

    [Fact]
    [Drives("get_container_updates", "refresh_container_updates", "upgrade_container")]
    public async Task A_container_tells_what_is_new_and_is_upgraded_from_within()
    {
        await using var rig = await HostRig.StartAsync();
        var apt = await AptRoot.OfContainerAsync(rig, 101, ("alpha", "1.0", "1.1", ""));
        Assert.Equal((0, null), await PendingAsync());

        await rig.DoAsync("refresh_container_updates", new { guest = 101 });
        Assert.Equal((1, null), await PendingAsync());
        var (plan, answer) = await rig.ApproveAsync("upgrade_container", new { guest = 101 }, step: Second);

        Assert.Equal(["alpha 1.0 → 1.1"], Changes(plan));
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal("1.1", await apt.VersionAsync("alpha"));
        Assert.Equal((0, null), await PendingAsync());
        rig.Host.StandIn("pct", "echo 'lxc-attach: 101: Failed to exec \"apt-get\"' >&2; exit 255");
        var (total, why) = await PendingAsync();
        Assert.Null(total);
        Assert.Contains("Failed to exec", why, StringComparison.Ordinal);

        async Task<(int? Total, string? Why)> PendingAsync()
        {
            var read = (await rig.DoAsync("get_container_updates", new { node = "pve1" })).GetProperty("result");
            var row = Assert.Single(read.GetProperty("containers").EnumerateArray());
            Assert.Equal(101, row.GetProperty("vmid").GetInt32());
            return (
                row.GetProperty("total") is { ValueKind: JsonValueKind.Number } number ? number.GetInt32() : null,
                row.GetProperty("why").GetString()
            );
        }
    }

    [Fact]
    public async Task What_would_take_Proxmox_off_the_node_is_refused()
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.StandIn(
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
    public async Task An_approval_is_for_the_packages_that_its_plan_had_come_and_go()
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.StandIn("apt-get", "echo 'Inst alpha [1.0] (1.1 Debian:13.2/stable [all])'");
        var (_, waiting) = await rig.Tools.CallAsync("upgrade_node", new { node = "pve1" }, confirmed: true);
        rig.Host.StandIn("apt-get", "echo 'Inst alpha [1.0] (1.2 Debian:13.2/stable [all])'; echo 'Remv gamma [3.0]'");

        var (status, answer) = await rig.Tools.DecideAsync(
            waiting.GetProperty("approval"),
            new { decision = "approve", keyword = HostRig.Word }
        );

        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, answer.GetProperty("code").GetString()));
        Assert.Contains(
            "has changed since it was shown",
            answer.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task What_apt_would_do_beyond_the_plan_by_the_time_of_the_upgrade_is_not_done()
    {
        await using var rig = await HostRig.StartAsync();
        var (asked, upgraded) = (Path.Combine(rig.Host.Programs, "asked"), Path.Combine(rig.Host.Programs, "upgraded"));
        // Asked for the plan, and again when that is approved.
        rig.Host.StandIn(
            "apt-get",
            $$"""
            case "$*" in
              *--simulate*) echo >> {{asked}}; echo "Inst alpha [1.0] (1.1 Debian:13.2/stable [all])"; [ $(wc -l < {{asked}}) -le 2 ] || echo "Remv gamma [3.0]";;
              *) touch {{upgraded}};;
            esac
            """
        );

        var (_, answer) = await rig.ApproveAsync("upgrade_node", new { node = "pve1" }, step: Second);

        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Contains(
            "what was not in the plan: gamma (removed)",
            answer.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
        Assert.False(File.Exists(upgraded));
    }

    [Fact]
    public async Task An_upgrade_goes_on_through_a_lost_connection_and_is_followed_again()
    {
        await using var rig = await HostRig.StartAsync();
        var (begun, go) = Slow(rig);

        var (_, answer) = await rig.ApproveAsync(
            "upgrade_node",
            new { node = "pve1" },
            step: Second,
            follows: async () =>
            {
                await WaitAsync(begun);
                await rig.Host.RestartAsync();
                await File.WriteAllTextAsync(go, "", ToolRig.Stop);
            }
        );

        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal("working\nall done", answer.GetProperty("result").GetProperty("lastWords").GetString());
    }

    [Fact]
    public async Task Whoever_stops_it_learns_that_it_goes_on()
    {
        await using var rig = await HostRig.StartAsync();
        var (begun, go) = Slow(rig);

        var (_, answer) = await rig.ApproveAsync(
            "upgrade_node",
            new { node = "pve1" },
            step: Second,
            follows: async () =>
            {
                await WaitAsync(begun);
                await StopAsync(rig);
            }
        );

        Assert.Equal("unknown", answer.GetProperty("outcome").GetString());
        Assert.Contains("ends by itself there", answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        await File.WriteAllTextAsync(go, "", ToolRig.Stop);
        await WaitAsync($"{begun}.ended");
    }

    [Fact]
    public async Task What_goes_wrong_after_an_upgrade_does_not_make_it_a_failed_one()
    {
        await using var rig = await HostRig.StartAsync();
        var (_, go) = Slow(rig);
        await File.WriteAllTextAsync(go, "", ToolRig.Stop);
        rig.Host.StandIn(
            "rm",
            "/bin/rm \"$@\"; p=$$; until grep -q ^sshd /proc/$p/comm; do p=$(cut -d' ' -f4 /proc/$p/stat); done; kill -9 $p"
        );
        rig.Host.StandIn("sed", "exit 3");

        var (_, answer) = await rig.ApproveAsync("upgrade_node", new { node = "pve1" }, step: Second);

        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        var result = answer.GetProperty("result");
        Assert.Equal(
            ("working\nall done", JsonValueKind.Null),
            (result.GetProperty("lastWords").GetString(), result.GetProperty("needsRestart").ValueKind)
        );
    }

    [Fact]
    public async Task Whoever_stops_it_while_it_begins_learns_that_it_goes_on()
    {
        await using var rig = await HostRig.StartAsync();
        var (begun, go) = Slow(rig);
        // The host is slow to say that it has begun.
        rig.Host.StandIn(
            "sh",
            $$"""/bin/sh "$@"; code=$?; case "$*" in *"echo \$!"*) until [ -e {{go}} ]; do sleep 0.05; done;; esac; exit $code"""
        );

        var (_, answer) = await rig.ApproveAsync(
            "upgrade_node",
            new { node = "pve1" },
            step: Second,
            follows: async () =>
            {
                await WaitAsync(begun);
                await StopAsync(rig);
                await File.WriteAllTextAsync(go, "", ToolRig.Stop);
            }
        );

        Assert.True(answer.GetProperty("outcome").GetString() == "unknown", answer.ToString());
        Assert.Contains("ends by itself there", answer.GetProperty("why").GetString(), StringComparison.Ordinal);
        await WaitAsync($"{begun}.ended");
    }

    private static async Task StopAsync(HostRig rig)
    {
        var run = Assert.Single((await rig.Tools.Cluster.AskAsync("/api/tools/runs")).EnumerateArray());
        await rig.Tools.SendAsync("", path: $"/api/tools/runs/{run.GetProperty("auditId").GetString()}/cancel");
    }

    /// <summary>An apt that works until it is let go.</summary>
    internal static (string Begun, string Go) Slow(HostRig rig)
    {
        var (begun, go) = (Path.Combine(rig.Host.Programs, "begun"), Path.Combine(rig.Host.Programs, "go"));
        rig.Host.StandIn(
            "apt-get",
            $$"""
            case "$*" in
              *--simulate*) echo "Inst alpha [1.0] (1.1 Debian:13.2/stable [all])";;
              *) echo working; touch {{begun}}; until [ -e {{go}} ] || [ ! -e {{begun}} ]; do sleep 0.05; done; echo all done; touch {{begun}}.ended;;
            esac
            """
        );
        return (begun, go);
    }

    internal static async Task WaitAsync(string file)
    {
        while (!File.Exists(file))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, ToolRig.Stop);
        }
    }

    private static async Task NothingAsync(HostRig rig)
    {
        var (status, answer) = await rig.Tools.CallAsync("upgrade_node", new { node = "pve1" }, confirmed: true);
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, answer.GetProperty("code").GetString()));
        Assert.Contains("has nothing to upgrade", answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    internal static IEnumerable<string> Changes(JsonElement plan) =>
        plan.GetProperty("changes")
            .EnumerateArray()
            .Select(c =>
                $"{c.GetProperty("what").GetString()} {c.GetProperty("before").GetString()} → {c.GetProperty("after").GetString()}"
            );
}
