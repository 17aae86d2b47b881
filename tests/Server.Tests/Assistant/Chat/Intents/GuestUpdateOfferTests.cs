using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class GuestUpdateOfferTests
{
    [Theory]
    [InlineData("update db")]
    [InlineData("update vm 101")]
    [InlineData("update the vm db")]
    [InlineData("update guest db")]
    [InlineData("can you update db?")]
    public void The_update_of_a_VM_is_offered(string text)
    {
        var offer = Assert.IsType<Intent.Suggestion>(Resolve(text)).Offer!;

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

    [Fact]
    public void A_template_gets_no_offer()
    {
        var lab = Lab.Clusters[0];
        var templates = lab with { Guests = [.. lab.Guests.Select(guest => guest with { Template = true })] };

        Assert.IsNotType<Intent.Suggestion>(Resolve("update db", [templates]));
    }

    private static Intent Resolve(string text, IReadOnlyList<ClusterView>? clusters = null)
    {
        var message = new Utterance(text, clusters ?? Lab.Clusters);
        return GuestUpdateOffer.Resolve(message, IntentParser.Parse(message, DialogueContext.Empty, Lab.Now));
    }
}
