using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ModelRouterTests
{
    private static readonly ProviderChainEntry[] Models =
    [
        Create("Talker", 128_000, Price.Free, callsTools: false),
        Create("Small", 8_192, Price.Free),
        Create("Qwen", 32_768, Price.Free),
        Create("Mini", 400_000, new(1, 2, 0, 0)),
        Create("Claude", 200_000, new(3, 15, 0, 0)),
    ];

    [Theory]
    [InlineData("nobody can watch movies right now")]
    [InlineData("the wifi says no internet, is it my ad blocker?")]
    [InlineData("why is nas slow?")]
    public void An_unclear_message_goes_to_the_strongest_model(string text) =>
        Assert.Equal(["Claude", "Mini", "Qwen", "Small"], Route(text).Take(4));

    [Fact]
    public void A_follow_up_goes_to_the_model_that_answered() =>
        Assert.Equal(["Mini", "Claude", "Qwen", "Small"], Route("do plex too", followed: "Mini", used: ["Mini"]));

    [Fact]
    public void Choosing_a_free_model_never_falls_back_to_a_paid_one()
    {
        Assert.Equal(["Small", "Qwen"], Route("why is nas slow?", chosen: "Small"));
        Assert.Equal(["Mini", "Claude", "Qwen", "Small"], Route("why is nas slow?", chosen: "Mini"));
    }

    [Fact]
    public void A_conversation_with_free_models_stays_with_them_until_a_paid_one_is_chosen()
    {
        Assert.Equal(["Qwen", "Small"], Route("why is nas slow?", used: ["Small", "built-in"]));
        Assert.Equal("Claude", Route("why is nas slow?", chosen: "Claude", used: ["Small"])[0]);
        Assert.Equal("Claude", Route("why is nas slow?", used: ["Small", "Mini"])[0]);
        Assert.Equal("Claude", Route("why is nas slow?", used: ["built-in"])[0]);
    }

    [Fact]
    public void A_model_without_tools_is_the_last_resort_for_small_talk() =>
        Assert.Equal("Talker", Route("tell me a joke")[^1]);

    [Fact]
    public void An_action_request_never_goes_to_a_model_without_tools()
    {
        var wishes = PhraseFile.Read("wishes.tsv").Where(row => row[1] == "request");
        var offers = PhraseFile
            .Read("builtin.tsv")
            .Where(row => row[1].StartsWith('~') && row[1].Contains("\"guest\"", StringComparison.Ordinal));

        Assert.All(wishes.Concat(offers).Select(row => row[0]).Append("you'd better restart plex"), text =>
            Assert.DoesNotContain("Talker", Route(text))
        );
    }

    [Theory]
    [InlineData("do nextcloud too", true)]
    [InlineData("restart nextcloud too", true)]
    [InlineData("same for nextcloud", true)]
    [InlineData("and hermes?", true)]
    [InlineData("nextcloud", true)]
    [InlineData("how is gitea >> restart it", true)]
    [InlineData("how is gitea >> any snapshots?", true)]
    [InlineData("move it to hermes", true)]
    [InlineData("restart nextcloud, it hangs", false)]
    [InlineData("is nextcloud running?", false)]
    [InlineData("undo that", false)]
    public async Task A_follow_up_is_a_message_that_does_not_stand_alone(string conversation, bool expected)
    {
        var message = new Utterance(conversation.Split(" >> ")[^1], DemoLab.Clusters);

        Assert.Equal(
            expected,
            FollowUpDetector.IsFollowUp(message, await MatchLab.ResolveAsync(conversation), "Done.")
        );
    }

    private static List<string> Route(
        string text,
        string? chosen = null,
        string? followed = null,
        string[]? used = null
    )
    {
        var message = new Utterance(text, Lab.Clusters);
        var intent = IntentParser.Parse(message, DialogueContext.Empty, Lab.Now, Lab.HomeNames);
        var route = new ModelRouter(Models, used ?? []).Route(message, intent, chosen, followed);
        return [.. route.Models.Select(model => model.Name)];
    }

    private static ProviderChainEntry Create(string name, int contextTokens, Price price, bool callsTools = true) =>
        new(name, new(name, contextTokens, 1_024, price, callsTools), null, null);
}
