namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class DisabledHaMigrationTests
{
    [Fact]
    public async Task The_migration_of_a_disabled_HA_resource_ends_when_it_arrives()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.SendToProxmoxAsync(
            HttpMethod.Post,
            "/cluster/ha/resources",
            ("sid", "ct:106"),
            ("state", "disabled")
        );
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g is { Vmid: 106, HaState: not null })
        );

        await rig.RunAsync("migrate_guest", new { guest = 106, target_node = "pve1" }, confirmed: true);

        Assert.StartsWith("pve1 stopped ", (await rig.GetGuestStatesAsync())[106], StringComparison.Ordinal);
    }
}
