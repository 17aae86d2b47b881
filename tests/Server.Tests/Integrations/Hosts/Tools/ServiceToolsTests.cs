using System.Net;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class ServiceToolsTests
{
    /// <summary>Installs a fake systemctl that stores the state of each service in a file.</summary>
    private static void FakeSystemctl(HostRig rig)
    {
        var states = Directory.CreateDirectory(Path.Combine(rig.Host.StubFolder, "states")).FullName;
        foreach (var name in new[] { "nginx", "corosync", "broken" })
        {
            File.WriteAllText(Path.Combine(states, $"{name}.service"), "active");
        }

        rig.Host.AddStub(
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
    [CoversTools("restart_service")]
    public async Task Restart_succeeds_only_if_the_service_runs_afterwards()
    {
        await using var rig = await HostRig.StartAsync();
        FakeSystemctl(rig);
        var log = Path.Combine(rig.Host.StubFolder, "states", "log");

        var answer = await rig.RunAsync("restart_service", new { node = "pve1", service = "nginx" });
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        Assert.Equal("nginx.service\n", await File.ReadAllTextAsync(log, ToolRig.Cancellation));

        var failed = await rig.RunAsync("restart_service", new { node = "pve1", service = "broken" });
        Assert.Equal("failed", failed.GetProperty("outcome").GetString());
        Assert.Contains(
            "broken.service on pve1 is failed",
            failed.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );

        var (status, missing) = await rig.Tools.CallAsync(
            "restart_service",
            new { node = "pve1", service = "nowhere" }
        );
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, missing.GetProperty("code").GetString()));
    }

    [Fact]
    public async Task A_service_at_its_start_limit_is_reset_before_the_restart_and_a_masked_one_is_refused()
    {
        await using var rig = await HostRig.StartAsync();
        var state = Path.Combine(rig.Host.StubFolder, "state");
        await File.WriteAllTextAsync(state, "failed", ToolRig.Cancellation);
        rig.Host.AddStub(
            "systemctl",
            $$"""
            verb=$1; for unit; do :; done
            case "$verb $unit $(cat {{state}})" in
              "show masked.service"*) echo LoadState=masked; echo ActiveState=inactive; echo UnitFileState=masked;;
              show*) echo LoadState=loaded; echo "ActiveState=$(cat {{state}})"; echo UnitFileState=enabled;;
              reset-failed*) echo inactive > {{state}};;
              restart*failed) echo "Start request repeated too quickly." >&2; exit 1;;
              restart*) echo active > {{state}};;
            esac
            """
        );

        var answer = await rig.RunAsync("restart_service", new { node = "pve1", service = "nginx" });

        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        await rig.Tools.AssertRefusedAsync(
            "restart_service",
            new { node = "pve1", service = "masked" },
            "systemctl unmask masked.service"
        );
    }

    [Fact]
    public async Task Critical_services_need_the_keyword_and_units_that_stop_the_node_are_always_refused()
    {
        await using var rig = await HostRig.StartAsync();
        FakeSystemctl(rig);
        var log = Path.Combine(rig.Host.StubFolder, "states", "log");

        var (plan, answer) = await rig.ApproveAsync(
            "restart_service",
            new { node = "pve1", service = "corosync" },
            () => Assert.False(File.Exists(log))
        );
        Assert.Contains(
            "depend on corosync.service",
            plan.GetProperty("raisedBecause").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal("completed", answer.GetProperty("outcome").GetString());
        Assert.Equal("corosync.service\n", await File.ReadAllTextAsync(log, ToolRig.Cancellation));

        foreach (var service in new[] { "pve-guests", "poweroff.target", "var-lib.mount" })
        {
            var (status, refusal) = await rig.Tools.CallAsync(
                "manage_service",
                new
                {
                    node = "pve1",
                    service,
                    action = "start",
                }
            );
            Assert.Equal((HttpStatusCode.Forbidden, "DENY_BLACK"), (status, refusal.GetProperty("code").GetString()));
        }
    }

    [Fact]
    [CoversTools("manage_service")]
    public async Task Service_is_stopped_and_started_after_approval_with_the_keyword()
    {
        await using var rig = await HostRig.StartAsync();
        FakeSystemctl(rig);
        var state = Path.Combine(rig.Host.StubFolder, "states", "nginx.service");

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
        Assert.Equal("inactive\n", await File.ReadAllTextAsync(state, ToolRig.Cancellation));

        await rig.ApproveAsync(
            "manage_service",
            new
            {
                node = "pve1",
                service = "nginx",
                action = "start",
            }
        );
        Assert.Equal("active\n", await File.ReadAllTextAsync(state, ToolRig.Cancellation));
    }

    [Fact]
    [CoversTools("install_package")]
    public async Task Packages_are_installed_after_the_plan_lists_their_dependencies()
    {
        await using var rig = await HostRig.StartAsync();
        var log = Path.Combine(rig.Host.StubFolder, "installed");
        // Imitates the output of apt for a package with a dependency.
        rig.Host.AddStub(
            "apt-get",
            $$"""
            case "$*" in
              *nowhere*) echo "E: Unable to locate package nowhere" >&2; exit 100;;
              *--simulate*) [ ! -e {{log}} ] || exit 0; echo "Inst libx1 [1.0] (1.1 Debian:13.2/stable [amd64])"; echo "Inst htop (3.4.1 Debian:13.2/stable [amd64])"; echo "Conf htop (3.4.1)";;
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
        Assert.EndsWith(
            " install htop\n",
            await File.ReadAllTextAsync(log, ToolRig.Cancellation),
            StringComparison.Ordinal
        );

        var (status, missing) = await rig.Tools.CallAsync(
            "install_package",
            new { node = "pve1", packages = new[] { "nowhere" } }
        );
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, missing.GetProperty("code").GetString()));
        Assert.Contains("Unable to locate", missing.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    [CoversTools("refresh_updates")]
    public async Task Package_lists_are_refreshed_through_the_Proxmox_API()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await CountAptUpdateTasksAsync(rig);
        await rig.RunAsync("refresh_updates", new { node = "pve3" });
        Assert.Equal(before + 1, await CountAptUpdateTasksAsync(rig));
    }

    private static async Task<int> CountAptUpdateTasksAsync(ToolRig rig) =>
        (await rig.GetFromProxmoxAsync("/nodes/pve3/tasks?typefilter=aptupdate&limit=500")).EnumerateArray().Count();
}
