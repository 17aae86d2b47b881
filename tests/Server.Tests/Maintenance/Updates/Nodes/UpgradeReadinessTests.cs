using Jarvis.Server.Tests.Consistency;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>The simulated nodes run Proxmox VE 9, so their checker is pve9to10.</summary>
public sealed class UpgradeReadinessTests
{
    private const string Tool = "check_upgrade_readiness";

    [Fact]
    [CoversTools(Tool)]
    public async Task Each_failure_of_the_checker_is_explained()
    {
        await using var rig = await HostRig.StartAsync();
        await rig.Tools.AssertRefusedAsync(Tool, new { node = "pve1" }, "pve1 has no pve9to10");
        rig.Host.AddStub(
            "sudo",
            "[ \"$2\" != -l ] || exec echo 'NOPASSWD: ALL'; while [ \"$1\" != -- ]; do shift; done; shift; exec \"$@\""
        );
        rig.Host.AddStub(
            "pve9to10",
            """
            echo 'FAIL: proxmox-ve package is too old, please upgrade to >= 9.4-0!'
            echo 'WARN: something new'
            printf '= SUMMARY =\nPASSED: 30\nSKIPPED: 0\nWARNINGS: 1\nFAILURES: 1\n'
            """
        );

        var result = (await rig.RunAsync(Tool, new { node = "pve1" })).GetProperty("result");

        Assert.False(result.GetProperty("isReady").GetBoolean());
        Assert.Equal(
            "Install the node's updates on the Updates page.",
            Assert.Single(result.GetProperty("failures").EnumerateArray()).GetText("nextStep")
        );
        Assert.Equal(
            "Jarvis does not know this message of the checker.",
            Assert.Single(result.GetProperty("warnings").EnumerateArray()).GetText("cause")
        );
    }

    [Fact]
    [CoversTools("remove_old_kernels")]
    public async Task A_node_without_old_kernels_is_left_alone()
    {
        await using var rig = await HostRig.StartAsync();

        await rig.Tools.AssertRefusedAsync("remove_old_kernels", new { node = "pve1" }, "pve1 has no old kernels");
    }
}
