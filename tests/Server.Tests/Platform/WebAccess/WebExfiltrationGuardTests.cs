using Jarvis.Platform.WebAccess;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Platform.WebAccess;

public sealed class WebExfiltrationGuardTests
{
    [Fact]
    public void Only_the_least_recently_updated_conversation_is_evicted()
    {
        const string Url = "https://docs.test/";
        var guard = new WebExfiltrationGuard();
        var turns = Enumerable
            .Range(0, WebExfiltrationGuard.MaxConversations)
            .Select(i => new Turn("chat", $"conversation-{i}"))
            .ToList();
        turns.ForEach(turn => guard.AddKnownUrls(turn, [Url]));
        guard.AddKnownUrls(turns[0], ["https://docs.test/next"]);

        guard.AddKnownUrls(new Turn("chat", "newest"), [Url]);

        Assert.Same(turns[1], Assert.Single(turns, turn => !guard.IsKnown(turn, Url)));
    }
}
