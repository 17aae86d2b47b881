using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class PluralTests
{
    [Theory]
    [InlineData(0.0, "0 days")]
    [InlineData(1.0, "1 day")]
    [InlineData(1.4, "1 day")]
    [InlineData(1.6, "2 days")]
    public void The_noun_agrees_with_the_rounded_count(double count, string expected) =>
        Assert.Equal(expected, Plural.Format(count, "day"));
}
