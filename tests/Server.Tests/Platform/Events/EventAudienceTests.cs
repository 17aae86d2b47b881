using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Platform.Events;

public sealed class EventAudienceTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(null, false, false, "crash,withdrawn by a program")]
    [InlineData("vera", false, false, "crash,own sign-in,withdrawn by a program")]
    [InlineData("otto", true, false, "crash,caps,withdrawn by key:robot")]
    [InlineData("anna", true, true, "crash,own sign-in,caps,withdrawn by key:robot,sign-in,refused,key,terminal")]
    public async Task Pages_and_single_events_follow_the_same_rules(
        string? user,
        bool isOperator,
        bool isAdmin,
        string expected
    )
    {
        await using var fixture = await EventLogFixture.OpenAsync();
        (string Type, string? Actor, string Summary)[] events =
        [
            ("guest.crashed", null, "crash"),
            ("session.started", "vera", "own sign-in"),
            ("spend.capped", "anna", "caps"),
            ("approval.decided", null, "withdrawn by key:robot"),
            ("session.started", "anna", "sign-in"),
            ("session.refused", null, "refused"),
            ("key.added", "anna", "key"),
            ("terminal.opened", "anna", "terminal"),
        ];
        foreach (var (type, actor, summary) in events)
        {
            await fixture.Log.AppendAsync(
                EventLogFixture.CreateEvent(summary, type) with
                {
                    Actor = actor,
                },
                Cancellation
            );
        }

        var audience = new EventAudience(user, isOperator, isAdmin);
        var summaries = expected.Split(',');
        var page = await fixture.Log.ReadAsync(new() { Audience = audience, Limit = summaries.Length }, Cancellation);
        var all = await fixture.Log.ReadAfterAsync(0, 100, Cancellation);

        Assert.Equal(summaries, page.Items.Reverse().Select(row => row.Event.Summary));
        Assert.Null(page.Next);
        Assert.Equal(summaries, all.Select(audience.Filter).OfType<EventRow>().Select(row => row.Event.Summary));
    }
}
