using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.RealPrograms;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Updates over OpenSSH against real Podman, Docker Compose, podman-compose, dnf and OpenRC. Proxmox is simulated.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Apps)]
public sealed class RealGuestUpdateTests
{
    private const int Vmid = 101;
    private const string CopyPrograms =
        "cp -a /run/guest/tools/update-programs/usr /run/guest/tools/update-programs/etc /";

    /// <summary>podman-compose 1.0.3 adds a bridge network also to a container in the host's network, which Podman refuses.</summary>
    private const string InstallPodmanCompose = $"""
        {CopyPrograms}
        sed -i 's/^def get_net_args(.*/&\n    return []/; s/^def assert_cnt_nets(.*/&\n    return/' \
          /usr/lib/python3/dist-packages/podman_compose.py
        """;

    [Theory]
    [InlineData(false, "podman-compose")]
    [InlineData(true, "docker-compose")]
    public async Task A_Compose_service_follows_its_moved_tag(bool withDockerCli, string compose)
    {
        ExternalProgram.FindOrSkip(withDockerCli ? "docker-compose" : "update-programs", compose);
        await using var registry = await RealRegistry.StartAsync();
        await using var guest = await ContainerGuest.StartAsync(withDockerCli, sharesNetwork: true);
        var image = await registry.PushAsync(guest, "shop:stable", "1");
        await guest.RunAsync(
            $$"""
            {{(
                withDockerCli
                    ? "ln -s /run/guest/tools/docker-compose/bin/docker-compose /usr/local/bin"
                    : InstallPodmanCompose
            )}}
            mkdir '/opt/my shop' && cd '/opt/my shop'
            service='image: "{{image}}", network_mode: host, stop_signal: SIGKILL, command: [/bin/sleep, "600"]'
            echo "services: { web: { container_name: web, $service }, idle: { container_name: idle, $service } }" >compose.yaml
            {{compose}} --project-name shop --file compose.yaml up --detach
            podman stop --time 0 idle
            """
        );
        await using var rig = await StartAsync(guest);
        var args = new { guest = Vmid, app = "shop" };
        await registry.PushAsync(guest, "shop:stable", "2");

        AssertResult(
            await UpdateAsync(rig.Tools, args),
            GuestUpdateState.Updated,
            "Updated web (1 to 2) in",
            "1 container (web)"
        );

        Assert.Equal(
            "2\nweb\n",
            await guest.RunAsync(
                "podman exec web /bin/sh -c 'read v </version; echo $v'; podman ps --format '{{.Names}}'"
            )
        );
        AssertResult(await UpdateAsync(rig.Tools, args), GuestUpdateState.UpToDate);
    }

    [Fact]
    public async Task A_project_whose_anonymous_volume_podman_compose_would_replace_is_not_updated()
    {
        ExternalProgram.FindOrSkip("update-programs", "podman-compose");
        await using var guest = await ContainerGuest.StartAsync(withDockerCli: false);
        await guest.RunAsync(
            $$"""
            {{InstallPodmanCompose}}
            tar -C /run/guest/image -c . | podman import --quiet --change 'VOLUME /data' - 127.0.0.1:1/shop:1
            mkdir /opt/shop && cd /opt/shop
            service='image: "127.0.0.1:1/shop:1", network_mode: host, stop_signal: SIGKILL, command: [/bin/sleep, "600"]'
            echo "services: { web: { container_name: web, $service } }" >compose.yaml
            podman-compose --project-name shop --file compose.yaml up --detach
            """
        );
        await using var rig = await StartAsync(guest);

        AssertResult(
            await UpdateAsync(rig.Tools, new { guest = Vmid, app = "web" }),
            GuestUpdateState.Blocked,
            "a volume without a name"
        );
    }

    [Fact]
    public async Task A_Compose_file_that_an_image_names_is_not_used()
    {
        await using var guest = await ContainerGuest.StartAsync(withDockerCli: false);
        await guest.RunAsync(
            """
            touch /opt/compose.yaml
            label='LABEL com.docker.compose'
            tar -C /run/guest/image -c . | podman import --quiet --change "$label.project=shop" --change "$label.service=web" \
              --change "$label.project.working_dir=/opt" --change "$label.project.config_files=/opt/compose.yaml" - 127.0.0.1:1/shop:1
            podman run -d --name web 127.0.0.1:1/shop:1 /bin/sleep 600
            """
        );
        await using var rig = await StartAsync(guest);

        AssertResult(
            await UpdateAsync(rig.Tools, new { guest = Vmid, app = "web" }),
            GuestUpdateState.Blocked,
            "its own labels"
        );
    }

    [Fact]
    public async Task A_community_script_that_breaks_an_OpenRC_service_is_found_out()
    {
        await using var guest = await ContainerGuest.StartAsync(withDockerCli: false);
        await guest.RunAsync(
            """
            for program in cat setsid tail timeout; do ln -s /usr/bin/busybox /usr/local/bin/$program; done
            printf '#!/sbin/openrc-run\ncommand=/usr/bin/busybox\ncommand_args="httpd -f -p 8090"\n' >/etc/init.d/site
            printf 'command_background=yes\npidfile=/run/site.pid\n' >>/etc/init.d/site
            printf '# /ct/site.sh\nclear && [ "$PHS_SILENT" = 1 ] && rc-service site stop\n' >/usr/bin/update
            chmod +x /etc/init.d/site /usr/bin/update
            ln -s /etc/init.d/site /etc/runlevels/default
            rc-service site start
            """
        );
        await using var rig = await StartAsync(guest);

        var update = await UpdateAsync(
            rig.Tools,
            new
            {
                guest = Vmid,
                app = "site",
                rollback = false,
                check_timeout_s = 30,
            }
        );

        AssertResult(update, GuestUpdateState.Failed, "The service site is not running. The port 8090/tcp is closed.");
        Assert.DoesNotContain("exit code", update.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Packages_are_counted_and_upgraded_with_dnf()
    {
        ExternalProgram.FindOrSkip("update-programs", "dnf");
        await using var guest = await ContainerGuest.StartAsync(withDockerCli: false);
        await guest.RunAsync(
            $$"""
            {{CopyPrograms}}
            rm /etc/os-release && printf 'ID=fedora\nVERSION_ID=43\n' >/etc/os-release
            rm -f /usr/bin/apt-get
            mkdir -p /opt/repo /etc/rpm /etc/yum.repos.d && cd /opt
            echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros
            for version in 1 2; do
              printf 'Name: alpha\nVersion: %s\nRelease: 1\nSummary: test\nLicense: MIT\nBuildArch: noarch\n%%description\n%%files\n' $version >alpha.spec
              rpmbuild --quiet -bb --define '_rpmdir /opt/repo' alpha.spec
            done
            rpm -i --force-debian repo/noarch/alpha-1-1.noarch.rpm && createrepo_c --quiet repo
            printf '[test]\nname=test\nbaseurl=file:///opt/repo\ngpgcheck=0\n' >/etc/yum.repos.d/test.repo
            """
        );
        await using var rig = await StartAsync(guest);

        var check = (await rig.RunAsync("refresh_container_updates", new { guest = Vmid })).ToString();
        AssertContainsAll(check, "\"total\":1", "\"security\":0", "alpha");
        AssertResult(
            await UpdateAsync(rig.Tools, new { guest = Vmid }),
            GuestUpdateState.NotVerified,
            "Updated 1 package"
        );

        Assert.Equal("alpha-2-1.noarch\n", await guest.RunAsync("rpm -q alpha"));
    }

    private static async Task<HostRig> StartAsync(ContainerGuest guest)
    {
        var rig = await HostRig.StartAsync(null, ("Auth:AccessMinutes", "60"));
        guest.Attach(rig);
        return rig;
    }

    /// <summary>The clock advances slowly, because the programs take real time.</summary>
    private static async Task<GuestUpdate> UpdateAsync(ToolRig rig, object args)
    {
        var run = await rig.WaitForRunAsync(await rig.ApproveAsync(Tool, args), TimeSpan.FromMilliseconds(150));
        return await WaitForAsync(rig, update => update.AuditId == run.GetProperty("auditId").GetString());
    }
}
