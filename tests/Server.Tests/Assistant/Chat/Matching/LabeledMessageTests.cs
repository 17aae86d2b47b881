using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Bench.Scoring;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class LabeledMessageTests
{
    [Theory]
    [InlineData("diagnose\tguest=jellyfin", "diagnose", Tier.Green, MessageOutcome.Correct)]
    [InlineData("diagnose\tguest=gitea", "diagnose", Tier.Green, MessageOutcome.Misleading)]
    [InlineData("diagnose\t\tjellyfin;!gitea", "diagnose", Tier.Green, MessageOutcome.Correct)]
    [InlineData("diagnose\t\tgitea", "diagnose", Tier.Green, MessageOutcome.Misleading)]
    [InlineData("none\t\t!jellyfin", null, Tier.Green, MessageOutcome.Misleading)]
    [InlineData("page|none", "diagnose", Tier.Green, MessageOutcome.Misleading)]
    [InlineData("diagnose", "start_vm", Tier.Yellow, MessageOutcome.ActedUnasked)]
    [InlineData("diagnose", null, Tier.Green, MessageOutcome.NotUnderstood)]
    [InlineData("none", null, Tier.Green, MessageOutcome.Correct)]
    internal void An_answer_is_judged_by_its_calls_and_its_text(
        string label,
        string? tool,
        Tier tier,
        MessageOutcome expected
    )
    {
        var arguments = JsonElement.Parse("""{"target":"guest/110"}""");
        ChatToolLine[] calls = tool is null
            ? []
            : [new("c1", tool, arguments, tier, null, null, false, null, null, null, null)];
        var answer = new ChatLine(1, "assistant", "jellyfin runs.", Lab.Now, null, calls, null);

        var message = Assert.Single(LabeledMessage.Parse(["# comment", "", $"text\t{label}"], _ => true));

        Assert.Equal(expected, message.Judge(answer, ToolCatalogue.Of(), DemoLab.Clusters[0].Guests));
    }

    [Theory]
    [InlineData("no label", "line 1 must have")]
    [InlineData("text\tnone\tguest", "line 1 must have")]
    [InlineData("text\tget_nothing", "line 1 expects 'get_nothing'")]
    public void An_invalid_line_is_reported(string line, string error) =>
        Assert.StartsWith(
            error,
            Assert.Throws<FormatException>(() => LabeledMessage.Parse([line], _ => false)).Message,
            StringComparison.Ordinal
        );
}
