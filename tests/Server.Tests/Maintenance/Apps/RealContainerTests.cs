using Jarvis.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>The real script and commands, over OpenSSH, against Podman, the Docker CLI and OpenRC.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Monitoring | WorkerGroups.Apps)]
public sealed class RealContainerTests
{
    private const int Vmid = 101;

    [Theory]
    [InlineData(AppKind.Podman)]
    [InlineData(AppKind.Docker)]
    public async Task Containers_are_discovered_and_restarted(AppKind kind)
    {
        await using var guest = await ContainerGuest.StartAsync(withDockerCli: kind is AppKind.Docker);
        await guest.RunAsync(
            $$"""
            ip address add 192.0.2.7/32 dev lo
            podman run -d --name web -e TOKEN=never-shown --label com.docker.compose.project='a"}
            end' --label com.docker.compose.service=web --health-cmd 'exit 1' --health-retries 1 --health-interval disable \
              {{ContainerGuest.Image}} sh -c 'trap "exit 0" TERM; echo hello; echo password=correct-horse >&2; httpd -f -p 8080 & wait'
            podman healthcheck run web || true
            podman run --name crash {{ContainerGuest.Image}} sh -c 'exit 3' || true
            podman run --name job {{ContainerGuest.Image}} sh -c 'exit 0'
            podman run -d --name idle {{ContainerGuest.Image}} sleep 600
            podman stop --time 0 idle
            """
        );
        await using var rig = await StartAsync(guest);

        var apps = (await rig.Tools.ListAppsAsync(Vmid)).Items;

        Assert.Equal(
            ["crash Failed None", "idle Stopped None", "job Finished None", "web Running Unhealthy"],
            apps.Select(app => $"{app.Name} {app.State} {app.Health}")
        );
        Assert.All(apps, app => Assert.Equal((kind, "1.2"), (app.Kind, app.Version)));
        Assert.Equal(("a\"}\\nend", "http://192.0.2.7:8080/"), (apps[3].Project, apps[3].Url));
        var output = await guest.RunAsync($"set +e; {GuestInspector.Script}");
        Assert.Contains("localhost/tiny@sha256:", output, StringComparison.Ordinal);
        Assert.DoesNotContain("never-shown", output, StringComparison.Ordinal);

        var logs = (await rig.RunAsync("get_app_logs", new { app = "web" })).ToString();
        Assert.Contains("hello", logs, StringComparison.Ordinal);
        Assert.DoesNotContain("correct-horse", logs, StringComparison.Ordinal);
        await AssertRestartsAsync(rig, "web");
    }

    [Fact]
    public async Task An_OpenRC_service_and_a_community_script_are_discovered_with_BusyBox()
    {
        await using var guest = await ContainerGuest.StartAsync(withDockerCli: false);
        await guest.RunAsync(
            """
            for program in awk cat head ip ls sed sort stat tail timeout tr wc; do ln -s /usr/bin/busybox /usr/local/bin/$program; done
            printf '#!/sbin/openrc-run\ncommand=/usr/bin/busybox\ncommand_args="httpd -f -p 8090"\n' >/etc/init.d/site
            printf 'command_background=yes\npidfile=/run/site.pid\n' >>/etc/init.d/site
            chmod +x /etc/init.d/site
            rc-service site start
            echo 'curl https://example.invalid/main/ct/site.sh' >/usr/bin/update
            echo 1.2.3 >/root/.site
            """
        );
        await using var rig = await StartAsync(guest);

        var app = await rig.Tools.GetAppAsync(Vmid, "site");
        Assert.Equal((AppKind.Script, AppState.Running, "1.2.3"), (app.Kind, app.State, app.Version));
        Assert.Equal([8090], app.Ports);
        var report = GuestReportParser.Parse(
            await guest.RunAsync($"busybox ash <<'SCRIPT'\n{GuestInspector.Script}\nSCRIPT")
        );
        Assert.Equal("site", Assert.Single(report!.Ports.Items).Service);

        await guest.RunAsync("kill $(cat /run/site.pid)");
        await rig.Tools.RefreshAppsAsync(Vmid);
        Assert.Equal(AppState.Failed, (await rig.Tools.GetAppAsync(Vmid, "site")).State);
        await AssertRestartsAsync(rig, "site");
    }

    private static async Task AssertRestartsAsync(HostRig rig, string app)
    {
        var answer = await rig.RunAsync("restart_app", new { app });
        Assert.True(answer.ToString().Contains("\"state\":\"verified\"", StringComparison.Ordinal), answer.ToString());
    }

    private static async Task<HostRig> StartAsync(ContainerGuest guest)
    {
        var rig = await HostRig.StartAsync();
        guest.Attach(rig);
        await rig.Tools.EnableDiscoveryAsync(new { names = new[] { Vmid } });
        await rig.Tools.RefreshAppsAsync(Vmid);
        return rig;
    }
}
