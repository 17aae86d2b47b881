using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ResourceRefTests
{
    [Theory]
    [InlineData("guest/100", "Guest", 100, null, null)]
    [InlineData("guest/web", "Guest", null, null, null)]
    [InlineData("guest/-1", "Guest", null, null, null)]
    [InlineData("node/pve1", "Node", null, "pve1", null)]
    [InlineData("storage/pve1/local", "Storage", null, null, "pve1/local")]
    [InlineData("cluster", "Cluster", null, null, null)]
    [InlineData("pbs/main/datastore/a", "Other", null, null, null)]
    [InlineData("", "Other", null, null, null)]
    public void A_target_is_parsed_and_keeps_its_text(
        string text,
        string kind,
        int? vmid,
        string? node,
        string? storage
    )
    {
        var resource = ResourceRef.Parse(text);

        Assert.Equal(
            (kind, vmid, node, storage),
            (resource.Kind.ToString(), resource.Vmid, resource.NodeName, resource.StorageId)
        );
        Assert.Equal(text, resource.ToString());
    }

    [Fact]
    public void A_built_reference_equals_its_parsed_text()
    {
        Assert.Equal(ResourceRef.Parse("guest/100"), ResourceRef.Guest(100));
        Assert.Equal(ResourceRef.Parse("node/pve1"), ResourceRef.Node("pve1"));
        Assert.Equal(("pve1", "local"), ResourceRef.Storage("pve1/local").StorageParts);
        Assert.Equal((null, "nas"), ResourceRef.Storage("nas").StorageParts);
    }
}
