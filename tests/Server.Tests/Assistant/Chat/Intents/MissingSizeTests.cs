using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class MissingSizeTests
{
    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    public void A_share_of_a_size_of_zero_is_unknown(double fraction) =>
        Assert.Equal("an unknown percentage", DisplayFormat.Percent(fraction));
}
