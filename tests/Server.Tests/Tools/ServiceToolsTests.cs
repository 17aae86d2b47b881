using System.Net;

namespace Jarvis.Server.Tests.Tools;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class ServiceToolsTests
{
    /// <summary>A systemd of two services, whose states are files.</summary>
    private static void StandIn(HostRig rig)
    {
        var states = Directory.CreateDirectory(Path.Combine(rig.Host.Programs, "states")).FullName;
        foreach (var name in new[] { "nginx", "corosync", "broken" })
        {
            File.WriteAllText(Path.Combine(states, $"{name}.service"), "active");
        }

        rig.Host.StandIn(
            "systemctl",
            $$"""
            verb=$1; for unit; do :; done
            cd {{states}}
            if [ ! -e "$unit" ]; then echo "LoadState=not-found"; exit 0; fi
            case $verb in
              show) echo LoadState=loaded; echo "ActiveState=$(cat "$unit")"; echo UnitFileState=enabled;;
              restart) echo "$unit" >> log; if [ "$unit" = broken.service ]; then echo failed > "$unit"; fi;;
              stop) echo inactive > "$unit";;
              start) echo active > "$unit";;
              *) exit 1;;
            esac
            """
        );
    }

    [Fact]
    [Drives("restart_service")]
    public async Task A_service_restarts_and_only_one_that_runs_then_has()
    {
        await using var rig = await HostRig.StartAsync();
        StandIn(rig);
        var log = Path.Combine(rig.Host.Programs, "states", "log");

        var answer = await rig.DoAsync("restart_service", new { node = "pve1", service = "nginx" });
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal("nginx.service\n", await File.ReadAllTextAsync(log, ToolRig.Stop));

        var failed = await rig.DoAsync("restart_service", new { node = "pve1", service = "broken" });
        Assert.Equal("failed", failed.GetProperty("outcome").GetString());
        Assert.Contains("is failed now", failed.GetProperty("why").GetString(), StringComparison.Ordinal);

        var (status, missing) = await rig.Tools.CallAsync(
            "restart_service",
            new { node = "pve1", service = "nowhere" }
        );
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, missing.GetProperty("code").GetString()));
    }

    [Fact]
    public async Task What_the_cluster_stands_on_needs_the_keyword_and_what_stops_it_is_never_done()
    {
        await using var rig = await HostRig.StartAsync();
        StandIn(rig);
        var log = Path.Combine(rig.Host.Programs, "states", "log");

        var (plan, answer) = await rig.ApproveAsync(
            "restart_service",
            new { node = "pve1", service = "corosync" },
            () => Assert.False(File.Exists(log))
        );
        Assert.Contains(
            "stand on corosync.service",
            plan.GetProperty("raisedBecause").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal("completed", answer.GetProperty("outcome").GetString());
        Assert.Equal("corosync.service\n", await File.ReadAllTextAsync(log, ToolRig.Stop));

        foreach (var service in new[] { "pve-guests", "poweroff.target", "var-lib.mount" })
        {
            var (status, never) = await rig.Tools.CallAsync(
                "manage_service",
                new
                {
                    node = "pve1",
                    service,
                    action = "start",
                }
            );
            Assert.Equal((HttpStatusCode.Forbidden, "DENY_BLACK"), (status, never.GetProperty("code").GetString()));
        }
    }

    [Fact]
    [Drives("manage_service")]
    public async Task A_service_stops_and_starts_once_the_keyword_was_typed()
    {
        await using var rig = await HostRig.StartAsync();
        StandIn(rig);
        var state = Path.Combine(rig.Host.Programs, "states", "nginx.service");

        var (plan, answer) = await rig.ApproveAsync(
            "manage_service",
            new
            {
                node = "pve1",
                service = "nginx",
                action = "stop",
            },
            () => Assert.Equal("active", File.ReadAllText(state))
        );
        Assert.Equal("inactive", plan.GetProperty("changes")[0].GetProperty("after").GetString());
        Assert.Equal("inactive", answer.GetProperty("result").GetProperty("activeState").GetString());
        Assert.Equal("inactive\n", await File.ReadAllTextAsync(state, ToolRig.Stop));

        await rig.ApproveAsync(
            "manage_service",
            new
            {
                node = "pve1",
                service = "nginx",
                action = "start",
            }
        );
        Assert.Equal("active\n", await File.ReadAllTextAsync(state, ToolRig.Stop));
    }

    [Fact]
    [Drives("install_package")]
    public async Task Packages_are_installed_after_what_comes_with_them_was_shown()
    {
        await using var rig = await HostRig.StartAsync();
        var log = Path.Combine(rig.Host.Programs, "installed");
        // apt as it answers for a package that brings another.
        rig.Host.StandIn(
            "apt-get",
            $$"""
            case "$*" in
              *nowhere*) echo "E: Unable to locate package nowhere" >&2; exit 100;;
              *--simulate*) echo "Inst libx1 [1.0] (1.1 Debian:13.2/stable [amd64])"; echo "Inst htop (3.4.1 Debian:13.2/stable [amd64])"; echo "Conf htop (3.4.1)";;
              *) echo "$*" >> {{log}}; echo "Setting up htop";;
            esac
            """
        );

        var (plan, answer) = await rig.ApproveAsync(
            "install_package",
            new { node = "pve1", packages = new[] { "htop" } },
            () => Assert.False(File.Exists(log))
        );

        Assert.Equal(
            ["libx1 1.0 1.1", "htop  3.4.1"],
            plan.GetProperty("changes")
                .EnumerateArray()
                .Select(c =>
                    $"{c.GetProperty("what").GetString()} {c.GetProperty("before").GetString()} {c.GetProperty("after").GetString()}"
                )
        );
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.EndsWith(" install htop\n", await File.ReadAllTextAsync(log, ToolRig.Stop), StringComparison.Ordinal);

        var (status, missing) = await rig.Tools.CallAsync(
            "install_package",
            new { node = "pve1", packages = new[] { "nowhere" } }
        );
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, missing.GetProperty("code").GetString()));
        Assert.Contains("Unable to locate", missing.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    [Drives("refresh_updates")]
    public async Task A_node_looks_for_updates_through_Proxmox_itself()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await LooksAsync(rig);
        await rig.DoAsync("refresh_updates", new { node = "pve3" });
        Assert.Equal(before + 1, await LooksAsync(rig));
    }

    private static async Task<int> LooksAsync(ToolRig rig) =>
        (await rig.ProxmoxAsync("/nodes/pve3/tasks?typefilter=aptupdate&limit=500")).EnumerateArray().Count();
}
