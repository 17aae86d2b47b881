using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class GuestIdChangeTests
{
    [Theory]
    [InlineData("VM 105 already exists", "is in use")]
    [InlineData("ID 105 was used before", "is forbidden by the datacenter's options (ID 105 was used before)")]
    [InlineData(null, "goes to another guest of this restore")]
    public void A_new_ID_has_one_reason(string? obstacle, string reason) =>
        Assert.Equal(
            $"The ID 105 {reason}, so the guest gets the ID 120.",
            GuestIds.DescribeChange(105, obstacle, 120)
        );
}
