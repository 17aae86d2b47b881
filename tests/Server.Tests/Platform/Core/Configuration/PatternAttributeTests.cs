using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class PatternAttributeTests
{
    [Theory]
    [InlineData("admin", true)]
    [InlineData("admin!", false)]
    public void The_whole_value_must_match(string value, bool isValid) =>
        Assert.Equal(isValid, new PatternAttribute("[a-z]{1,8}").IsValid(value));

    [Fact]
    public void A_value_that_cannot_be_checked_in_time_is_invalid()
    {
        var rule = new PatternAttribute(@"(a|aa)+\1b") { MatchTimeoutInMilliseconds = 1 };

        Assert.False(rule.IsValid($"{new string('a', 200)}!b"));
    }
}
