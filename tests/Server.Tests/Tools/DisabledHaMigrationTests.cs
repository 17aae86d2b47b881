namespace Jarvis.Server.Tests.Tools;

public sealed class DisabledHaMigrationTests
{
    [Fact]
    public async Task The_migration_of_a_disabled_HA_resource_ends_when_it_arrives()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.TellAsync(HttpMethod.Post, "/cluster/ha/resources", ("sid", "ct:106"), ("state", "disabled"));
        await rig.Cluster.SeesAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g is { Vmid: 106, HaState: not null })
        );

        await rig.DoAsync("migrate_guest", new { guest = 106, target_node = "pve1" }, confirmed: true);

        Assert.StartsWith("pve1 stopped ", (await rig.WorldAsync())[106], StringComparison.Ordinal);
    }
}
