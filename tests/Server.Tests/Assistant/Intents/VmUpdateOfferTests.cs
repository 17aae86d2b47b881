using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Intents;

namespace Jarvis.Server.Tests.Assistant.Intents;

public sealed class VmUpdateOfferTests
{
    [Fact]
    public void The_update_of_a_VM_is_offered()
    {
        var offer = Assert.IsType<Intent.Suggestion>(Resolve("update db")).Offer!;

        Assert.Equal("safe_update_guest", offer.Tool);
        Assert.Equal("""{"guest":101,"cluster":"lab"}""", offer.Args.GetRawText());
    }

    [Theory]
    [InlineData("update plex")]
    [InlineData("update db?")]
    [InlineData("don't update db")]
    [InlineData("update db tomorrow")]
    [InlineData("update docker in db")]
    [InlineData("run a restore test of db")]
    public void Any_other_message_keeps_its_meaning(string text) => Assert.IsNotType<Intent.Suggestion>(Resolve(text));

    private static Intent Resolve(string text)
    {
        var message = new Utterance(text, Lab.Clusters);
        return VmUpdateOffer.Resolve(message, IntentParser.Parse(message, DialogueContext.Empty, Lab.Now));
    }
}
