using Jarvis.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Upkeep against the real apt, dpkg and sudo in a Debian root. The kernel packages are empty stand-ins.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RealUpkeepTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string ListKernels =
        "dpkg-query -W -f '${Package}\\n' 'proxmox-*' | sed 's/proxmox-//' | LC_ALL=C sort | xargs";

    private const string FillHomeFolders = """
        mkdir -p /dev/shm && chmod 1777 /dev/shm && cp -a /home /run/home
        mount -t tmpfs -o size=1m,mode=755 none /home && cp -a /run/home/. /home
        cat /dev/zero > /home/full || :
        """;

    [Fact]
    public async Task Old_kernels_are_removed_but_never_the_running_one_a_pinned_one_or_a_meta_package()
    {
        var rig = await GetRigAsync();
        await rig.RunAsync(
            """
            for release in 6.8.12-13 6.8.12-11 6.8.12-9 6.8.12-4 6.8.4-2 6.5.13-6 6.5.11-8 6.2.16-20; do fixture kernel $release-pve; done
            fixture meta proxmox-kernel-6.2 proxmox-kernel-6.2.16-20-pve
            fixture meta proxmox-ve proxmox-kernel-6.2
            mkdir -p /etc/kernel && echo 6.8.4-2-pve > /etc/kernel/proxmox-boot-pin
            dpkg-divert --quiet --rename /usr/bin/uname
            printf '#!/bin/sh\necho 6.8.12-4-pve\n' > /usr/bin/uname && chmod 755 /usr/bin/uname
            """
        );

        var (plan, outcome, text) = await rig.ApproveAsync("remove_old_kernels", new { node = "pve1" });
        await rig.RunAsync("rm /usr/bin/uname && dpkg-divert --quiet --rename --remove /usr/bin/uname");

        Assert.True(outcome is "completed", text);
        Assert.Contains("Remove 2 old kernels", plan, StringComparison.Ordinal);
        Assert.Contains("proxmox-kernel-6.8.12-9-pve", plan, StringComparison.Ordinal);
        Assert.Equal(
            "kernel-6.2 kernel-6.2.16-20-pve kernel-6.5.13-6-pve kernel-6.8.12-11-pve kernel-6.8.12-13-pve kernel-6.8.12-4-pve kernel-6.8.4-2-pve ve",
            (await rig.RunAsync(ListKernels)).Trim()
        );
    }

    [Theory]
    [InlineData("unpacked", "dpkg --purge --force-depends alpha")]
    [InlineData("unpacked", "")]
    [InlineData("half-configured", ": > /var/lib/dpkg/updates/0000")]
    [InlineData("half-configured", FillHomeFolders)]
    public async Task Old_kernels_are_removed_in_the_middle_of_an_upgrade_which_is_then_finished(
        string state,
        string fault
    )
    {
        var rig = await GetRigAsync();
        await rig.PublishAsync("alpha");
        await rig.RunAsync(
            $"""
            rm -f /etc/kernel/proxmox-boot-pin
            for release in 6.8.12-13 6.8.12-11 6.8.12-9; do fixture kernel $release-pve; done
            # dpkg forgets a package that has no file of its own.
            fixture meta proxmox-ve alpha /boot/proxmox-ve
            sed -i '/^Package: proxmox-ve$/,/^$/s/ ok installed/ ok {state}/' /var/lib/dpkg/status
            {fault}
            """
        );

        var (plan, outcome, text) = await rig.ApproveAsync("remove_old_kernels", new { node = "pve1" });
        await rig.RunAsync("! mountpoint -q /home || umount -l /home");

        Assert.True(outcome is "completed", text);
        Assert.Contains("An interrupted upgrade left 1 package unfinished", plan, StringComparison.Ordinal);
        Assert.Equal("kernel-6.8.12-11-pve kernel-6.8.12-13-pve ve", (await rig.RunAsync(ListKernels)).Trim());
        Assert.Equal("1 installed", await rig.GetStateAsync("proxmox-ve"));
    }

    [Fact]
    public async Task A_removal_that_needs_dpkg_is_refused_without_its_sudo_rule()
    {
        var rig = await GetRigAsync();
        await rig.RunAsync(
            """
            rm -f /etc/kernel/proxmox-boot-pin
            for release in 6.8.12-13 6.8.12-11 6.8.12-9; do fixture kernel $release-pve; done
            sed -i 's| /usr/bin/dpkg [^,]*,||' /etc/sudoers.d/jarvis
            : > /var/lib/dpkg/updates/0000
            """
        );

        var (_, refusal) = await rig.Tools.CallAsync("remove_old_kernels", new { node = "pve1" }, confirmed: true);
        await rig.RunAsync("rm /var/lib/dpkg/updates/0000");

        Assert.Contains(
            "The sudo rules on pve1 are outdated",
            refusal.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
        Assert.True(NodeSetupCommand.IsOutdated(await rig.RunAsync("sudo -l -U jarvis")));
    }

    [Fact]
    public async Task One_privileged_command_reaches_all_containers_and_earlier_rules_are_not_tried()
    {
        var rig = await GetRigAsync();
        var runner = rig.Tools.Cluster.Server.Services.GetRequiredService<ContainerBatchRunner>();

        var outputs = await RunAsync();

        Assert.Equal([101, 103], outputs.Keys.Order());
        Assert.All(outputs.Values, output => Assert.Equal($"0 {ExecEachProgram.Path} 101 103\n", output));

        await rig.RunAsync($"mv {ExecEachProgram.Path} /root");
        outputs = await RunAsync();
        await rig.RunAsync($"mv /root/{Path.GetFileName(ExecEachProgram.Path)} {ExecEachProgram.Path}");

        Assert.Empty(outputs);

        Task<Dictionary<int, string>> RunAsync() =>
            runner.RunAsync(
                rig.Tools.Cluster.Clusters.Only!,
                "pve1",
                [101, 103],
                "echo \"$(id -u) $SUDO_COMMAND\"",
                ToolRig.Cancellation
            );
    }

    private async Task<DebianRootRig> GetRigAsync()
    {
        var rig = await shared.GetAsync(StartAsync);
        await rig.ResetAsync(AptPath.Node);
        return rig;
    }

    private static Task<DebianRootRig> StartAsync() => DebianRootRig.StartAsync(new());
}
