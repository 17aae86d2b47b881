using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class HaDependentTests
{
    [Fact]
    public async Task Dependents_are_resolved_and_only_running_containers_restart()
    {
        await using var rig = await ToolRig.StartAsync();
        var snapshot = rig.Cluster.Clusters.All[0].Current;
        HaDependent[] expected = [new(101, "dns", true), new(104, "ci", false), new(106, "files", false)];

        // VM 102 is on the target already.
        var dependents = HaDependent.Resolve(snapshot, ["ct:101", "vm:102", "vm:104", "ct:106"], "pve2");

        Assert.Equal(expected, dependents.ToArray());
        Assert.Throws<WrongStateException>(() => HaDependent.Resolve(snapshot, ["vm:999"], "pve2"));
    }
}
