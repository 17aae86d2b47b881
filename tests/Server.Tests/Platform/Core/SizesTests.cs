using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class SizesTests
{
    [Theory]
    [InlineData(0L, "0 GiB")]
    [InlineData(3L << 20, "3 MiB")]
    [InlineData(200L << 20, "0.2 GiB")]
    [InlineData(null, "an unknown size")]
    public void A_small_size_is_not_rounded_to_zero(long? bytes, string expected) =>
        Assert.Equal(expected, Sizes.FormatGib(bytes));
}
