using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class AmountTests
{
    [Theory]
    [InlineData("give gitea -5 cores")]
    [InlineData("give gitea -2 GB of memory")]
    [InlineData("set the memory of gitea to −4 GB")]
    [InlineData("add -10 GB to the disk of gitea")]
    public void A_negative_amount_changes_nothing(string message) =>
        Assert.StartsWith(
            "The amount cannot be negative",
            Assert.IsType<Intent.DirectReply>(DemoLab.Resolve(message)).Text,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_hyphen_in_a_name_is_no_sign() =>
        Assert.IsType<Intent.ToolCalls>(DemoLab.Resolve("give windows-11 4 cores"));
}
