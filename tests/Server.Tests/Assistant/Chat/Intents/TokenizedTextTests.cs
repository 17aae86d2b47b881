using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class TokenizedTextTests
{
    [Theory]
    [InlineData("restart plex jarvis", "restart plex")]
    [InlineData("is plex up Jarvis?", "is plex up")]
    [InlineData("shut it down jarvis", "shut it down")]
    [InlineData("take a snapshot, Jarvis", "take a snapshot")]
    [InlineData("take a snapshot jarvis", "take a snapshot")]
    [InlineData("give plex a restart jarvis", "give plex a restart")]
    [InlineData("turn nas off and on jarvis", "turn nas off and on")]
    [InlineData("turn it on jarvis", "turn it on")]
    [InlineData("what is going on jarvis", "what is going on")]
    [InlineData("restart the plex container jarvis", "restart the plex container")]
    [InlineData("turn on jarvis", "turn on jarvis")]
    [InlineData("what changed on jarvis", "what changed on jarvis")]
    [InlineData("how full is jarvis", "how full is jarvis")]
    [InlineData("snapshot web and jarvis", "snapshot web and jarvis")]
    [InlineData("show the snapshots of jarvis", "show the snapshots of jarvis")]
    [InlineData("can you snapshot jarvis now", "can you snapshot jarvis")]
    [InlineData("restart container jarvis", "restart container jarvis")]
    [InlineData("back up jarvis, Jarvis", "back up jarvis")]
    [InlineData("how do I update Jarvis?", "how do i update jarvis")]
    public void A_final_Jarvis_is_removed_only_as_a_form_of_address(string text, string expected) =>
        Assert.Equal(expected, string.Join(' ', TokenizedText.Parse(text).Words));
}
